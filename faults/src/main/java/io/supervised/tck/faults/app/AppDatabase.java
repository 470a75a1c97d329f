package io.supervised.tck.faults.app;

import com.zaxxer.hikari.HikariDataSource;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import javax.sql.DataSource;

/** Provides the application's connection pool, which stays open until the process exits. */
@Singleton
class AppDatabase {

  /** Ten nodes fit into PostgreSQL's default of 100 connections. */
  private static final int CONNECTIONS = 8;

  @Produces
  @Singleton
  @Named(AppNode.DATA_SOURCE)
  DataSource pool() {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(System.getProperty(AppNode.JDBC_URL));
    pool.setMinimumIdle(1);
    pool.setMaximumPoolSize(CONNECTIONS);
    return pool;
  }
}
