package io.supervised.tck.upgrade;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Named;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Provides the PostgreSQL database that a system property names to a {@link BuildNode}. */
@Dependent
public class Database {

  static final String NAME = "upgrade";
  static final String URL = "upgrade.jdbc-url";

  @Produces
  @Named(NAME)
  DataSource source() {
    PGSimpleDataSource source = new PGSimpleDataSource();
    source.setURL(System.getProperty(URL));
    return source;
  }
}
