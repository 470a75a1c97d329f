package io.supervised.engine.jdbc.arbiter;

import io.supervised.engine.jdbc.TestDatabase;

/** Runs the same tests with the standard dialect. */
class DerbyTieBreakerTest extends JdbcTieBreakerTest {

  @Override
  TestDatabase createDatabase() {
    return TestDatabase.derby();
  }
}
