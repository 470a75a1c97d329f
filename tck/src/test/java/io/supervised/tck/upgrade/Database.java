package io.supervised.tck.upgrade;

import com.zaxxer.hikari.HikariDataSource;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import javax.sql.DataSource;

/** Provides the PostgreSQL database that a system property names to a {@link BuildNode}. */
@Dependent
public class Database {

  static final String NAME = "upgrade";
  static final String URL = "upgrade.jdbc-url";

  @Produces
  @Named(NAME)
  @Singleton
  DataSource source() {
    HikariDataSource source = new HikariDataSource();
    source.setJdbcUrl(System.getProperty(URL));
    source.setMinimumIdle(1);
    return source;
  }
}
