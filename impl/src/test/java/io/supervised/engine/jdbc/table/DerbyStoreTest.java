package io.supervised.engine.jdbc.table;

import io.supervised.engine.jdbc.TestDatabase;

/** Runs the same tests with the standard dialect. */
class DerbyStoreTest extends DatabaseStoreTest {

  @Override
  TestDatabase createDatabase() {
    return TestDatabase.derby();
  }
}
