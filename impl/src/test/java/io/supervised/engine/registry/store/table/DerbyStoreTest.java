package io.supervised.engine.registry.store.table;

import io.supervised.engine.cluster.arbiter.TestDatabase;

/** Runs the same tests with the standard dialect. */
class DerbyStoreTest extends DatabaseStoreTest {

  @Override
  TestDatabase createDatabase() {
    return TestDatabase.derby();
  }
}
