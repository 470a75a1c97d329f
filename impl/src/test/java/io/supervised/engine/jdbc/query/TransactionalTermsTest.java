package io.supervised.engine.jdbc.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Token;
import io.supervised.engine.codec.index.IndexSchema;
import io.supervised.engine.codec.index.IndexedField;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.Shape;
import io.supervised.engine.codec.tree.StateDocument;
import io.supervised.engine.codec.tree.TreeNode;
import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.jdbc.Statements;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.jdbc.index.IndexKeys;
import io.supervised.engine.jdbc.index.IndexedValues;
import io.supervised.engine.jdbc.index.StoredFields;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.jdbc.table.StateTerms;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.Version;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.registry.store.backend.TransactionalRows;
import io.supervised.engine.testing.TestTimeouts;
import io.supervised.launcher.DatabaseKind;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A state that is written in the application's transaction takes its indexed values along. */
class TransactionalTermsTest {
  private static final String KEY = RegistryKey.stateOf("order/1");
  private static final IndexSchema SCHEMA =
      new IndexSchema(List.of(new IndexedField("total", List.of(), "Integer", false, Map.of())), 0);
  private static final IndexedType ORDER =
      new IndexedType("shop", "order/", SCHEMA, new IndexedType.Reader() {
        @Override
        public IndexedValues values(String name, Snapshot state) {
          return StoredFields.valuesIn(SCHEMA, state).orElseThrow();
        }

        @Override
        public String id(String name) {
          return "1";
        }

        @Override
        public List<String> beans() {
          return List.of("order");
        }

        @Override
        public Snapshot visibleState(ChildEntry entry, ChildEntry state) {
          return state.stateOf(entry.desired().startId());
        }
      });

  private volatile Connection transaction;

  @Test
  void on_h2() throws SQLException {
    try (TestDatabase database = new TestDatabase()) {
      check(database.source());
    }
  }

  @Test
  @Tag("processes")
  void on_mariadb_which_has_statements_of_its_own() throws Exception {
    try (DatabaseServer server = new DatabaseServer(DatabaseKind.MARIADB)) {
      check(server.source());
    }
  }

  private void check(DataSource database) throws SQLException {
    DataSource source = TestDatabase.sourceOf(() -> transaction == null
        ? database.getConnection()
        : TestDatabase.overriding(transaction, "close", open -> {}));
    Store store = DatabaseStore.in(() -> source, "shop", 4, Clock.systemUTC(), true)
        .with(new FailurePolicy(true, TestTimeouts.SOON));
    IndexTable.addTo(store, List.of(ORDER), type -> false);
    store.open("a", key -> 0);
    TransactionalRows rows = store.transactionalRows().orElseThrow();
    assertThat(rows.replace(KEY, null, state(1))).isTrue();

    try (Connection connection = database.getConnection()) {
      connection.setAutoCommit(false);
      transaction = connection;
      assertThat(rows.updateInTransaction(KEY, state(2))).isTrue();
      connection.rollback();
      assertIndexed(database, 1);
      assertThat(rows.updateInTransaction(KEY, state(3))).isTrue();
      connection.commit();
      assertIndexed(database, 3);
    } finally {
      store.close();
    }
  }

  private static byte[] state(int total) {
    byte[] state = new StateDocument(
            new TreeNode(Shape.of(NodeKind.OBJECT, "@Keep", "total"), total), Map.of())
        .write(1_000);
    Version version = new Version(new Token(1, "", 1, 0), total);
    return EntryCodec.of(new ChildEntry(
        new DesiredState.SavedState(new UUID(1, 1), new Snapshot(0, state)),
        version,
        version,
        null));
  }

  /** Only the terms of a state that names a definition count. */
  private static void assertIndexed(DataSource database, int total) throws SQLException {
    List<String> terms = new ArrayList<>();
    try (Connection connection = database.getConnection()) {
      Statements.query(
          connection,
          "SELECT term FROM supervised_index JOIN supervised_entry ON id = state_id WHERE supervisor_hash <> '0'",
          List.of(),
          row -> terms.add(StateTerms.key(row.getBytes(1))));
    }
    assertThat(terms)
        .containsExactlyInAnyOrder(
            ORDER.term(Selection.BY_ID, IndexKeys.NULL), ORDER.term(0, IndexKeys.of(total)));
  }
}
