package io.supervised.cdi.config;

import javax.sql.DataSource;

/** Looks up a data source of the application. */
@FunctionalInterface
public interface DataSourceLookup {

  /**
   * Returns the data source of that name, or the only one if the name is empty.
   *
   * @throws IllegalStateException if there is none; the message names the places searched
   */
  DataSource find(String name);
}
