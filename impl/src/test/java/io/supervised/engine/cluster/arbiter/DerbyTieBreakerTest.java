package io.supervised.engine.cluster.arbiter;

/** Runs the same tests with the standard dialect. */
class DerbyTieBreakerTest extends JdbcTieBreakerTest {

  @Override
  TestDatabase createDatabase() {
    return TestDatabase.derby();
  }
}
