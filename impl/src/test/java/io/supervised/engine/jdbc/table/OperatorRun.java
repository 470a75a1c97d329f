package io.supervised.engine.jdbc.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.StateUnavailableException;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TestEntries;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.Version;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.Origin;
import io.supervised.engine.testing.TestTimeouts;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * A seeded sequence of calls, evictions and restarts of one node, and of an operator's actions on its table. A child that starts has its last
 * acknowledged state. One that does not start says why, and an action of the operator must explain that.
 */
final class OperatorRun implements AutoCloseable {

  private static final int STEPS = 30;
  private static final UUID START = UUID.randomUUID();
  private static final List<String> CHILDREN = List.of("cart/0", "cart/1", "cart/2", "cart/3");
  private static final EntryTable ROWS =
      new EntryTable(new Origin("shop", StoredRegistry.SEGMENTS));
  private static final String OF_CLUSTER =
      "DELETE FROM supervised_entry WHERE cluster_name = 'shop'";

  enum Step {
    EVICT,
    RESTART,
    DUMP,
    RESTORE_DUMP,
    DELETE_STATE_OR_ENTRY,
    DELETE_MARKER,
    DELETE_CLUSTER,
    DELETE_CLUSTER_WHILE_STOPPED,
    DELETE_ALL,
    LONG_READ,
    OTHER_SETTINGS,
    ACCEPT_LOSS
  }

  private final TestDatabase database = new TestDatabase();
  private final SplittableRandom random;
  private final List<String> history = new ArrayList<>();
  private final Map<String, ChildEntry> acknowledged = new HashMap<>();

  /** By child, the key of the row that the operator has deleted at some time. */
  private final Map<String, String> damaged = new HashMap<>();

  private StoredRegistry node = new StoredRegistry(database.source());
  private boolean tableDamaged;
  private boolean dumped;
  private long grant;

  OperatorRun(long seed) {
    this.random = new SplittableRandom(seed);
  }

  void play() throws Exception {
    node.index();
    CHILDREN.forEach(this::call);
    for (int count = 0; count < STEPS; count++) {
      // evictions and acceptances are more frequent, so that most actions meet archived children of
      // an available table
      Step step = switch (random.nextInt(5)) {
        case 0 -> Step.EVICT;
        case 1 -> Step.ACCEPT_LOSS;
        default -> Step.values()[random.nextInt(Step.values().length)];
      };
      history.add(step.name());
      take(step);
      if (random.nextBoolean()) { // or the next step comes before the node has noticed this one
        CHILDREN.forEach(this::start);
        call(anyChild());
      }
    }
    take(Step.RESTART);
    CHILDREN.forEach(this::start);
  }

  private String anyChild() {
    return CHILDREN.get(random.nextInt(CHILDREN.size()));
  }

  private void take(Step step) throws Exception {
    switch (step) {
      case EVICT -> evict();
      case RESTART -> {
        node.close();
        node = new StoredRegistry(database.source());
      }
      case DUMP -> {
        database.execute(
            "DROP TABLE IF EXISTS dump; CREATE TABLE dump AS SELECT * FROM supervised_entry");
        dumped = true;
      }
      case RESTORE_DUMP -> {
        if (dumped) {
          damage(
              "SET AUTOCOMMIT OFF; DELETE FROM supervised_entry; MERGE INTO supervised_entry SELECT * FROM dump; COMMIT");
        }
      }
      case DELETE_STATE_OR_ENTRY -> deleteRowOf(anyChild());
      case DELETE_MARKER -> damage(OF_CLUSTER + " AND newness = 'indexed'");
      case DELETE_CLUSTER -> damage(OF_CLUSTER);
      case DELETE_CLUSTER_WHILE_STOPPED -> {
        take(Step.RESTART);
        node.migrate(); // as a leader does within seconds, if the marker was deleted before
        node.close();
        damage(OF_CLUSTER);
        node = new StoredRegistry(database.source());
      }
      case DELETE_ALL -> damage("DELETE FROM supervised_entry");
      case LONG_READ -> callDuringLongRead();
      case OTHER_SETTINGS -> startOtherNodes();
      case ACCEPT_LOSS -> acceptLoss();
    }
  }

  /** Never both rows of a child, which would leave no trace of it. */
  private void deleteRowOf(String child) throws SQLException {
    String key = damaged.computeIfAbsent(
        child, same -> random.nextBoolean() ? child : RegistryKey.stateOf(child));
    history.add(key);
    database.execute("DELETE FROM supervised_entry WHERE id = '" + ROWS.id(key) + "'");
  }

  private void damage(String sql) throws SQLException {
    tableDamaged = true;
    database.execute(sql);
  }

  private void evict() {
    try {
      if (node.archive().isIndexed()) {
        node.dropStored();
      }
    } catch (IllegalStateException unavailable) {
      assertReportedLoss(unavailable);
    }
  }

  /** Reads a child as its holder does. Returns whether it starts. */
  private boolean start(String child) {
    try {
      assertThat(stateOf(child))
          .as(child)
          .isEqualTo(Optional.ofNullable(acknowledged.get(child)).map(ChildEntry::written));
      return true;
    } catch (StateUnavailableException unavailable) {
      if (!damaged.containsKey(child)
          || !String.valueOf(unavailable.getMessage()).matches("SUPV0710[03].*")) {
        assertReportedLoss(unavailable);
      }
      return false;
    }
  }

  private Optional<Version> stateOf(String child) {
    ChildEntry found =
        node.registry.forHolder().current(List.of(child), TombstoneHorizon.NONE).get(child);
    node.registry.forHolder().lostEntry(child).ifPresent(lost -> {
      throw lost;
    });
    return Optional.ofNullable(found)
        .flatMap(entry -> node.registry
            .forHolder()
            .currentState(child, entry.history().entity().hasState())
            .entry())
        .map(ChildEntry::written);
  }

  private void assertReportedLoss(RuntimeException unavailable) {
    assertThat(unavailable).hasMessageContaining("SUPV04610");
    assertThat(tableDamaged).isTrue();
    assertThat(node.store.problems()).extracting(Problem::kind).contains("store-lost-rows");
  }

  private void call(String child) {
    if (start(child)) {
      write(child);
    }
  }

  private void write(String child) {
    history.add("write " + child);
    Version now = TestEntries.written(++grant, 1);
    ChildEntry state = new ChildEntry(
        new DesiredState.SavedState(START, new Snapshot(0, new byte[1])), now, now, null);
    ChildEntry entry = TestEntries.passivated(grant, grant);
    node.put(RegistryKey.stateOf(child), state);
    node.put(
        child,
        new ChildEntry(
            entry.desired(),
            entry.decided(),
            entry.written(),
            null,
            entry.history().withState()));
    acknowledged.put(child, state);
  }

  private void callDuringLongRead() throws SQLException {
    try (Connection dump = database.source().getConnection();
        Statement query = dump.createStatement()) {
      dump.setAutoCommit(false);
      dump.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      query.executeQuery("SELECT * FROM supervised_entry").close();
      CHILDREN.forEach(this::call);
    }
  }

  /** One has another number of segments, one another policy and one another cluster name; one that has no database would be refused. */
  private void startOtherNodes() throws Exception {
    Store lenient = DatabaseStore.in(
        database::source, "shop", StoredRegistry.SEGMENTS, Clock.systemUTC(), true);
    Store foreign = DatabaseStore.in(
        database::source, "Shop", StoredRegistry.SEGMENTS, Clock.systemUTC(), true);
    for (Store other : List.of(lenient, foreign)) {
      other.open("b");
      other.start(none -> {}, _ -> null);
      other.catchUp();
      other.close();
    }
    if (!tableDamaged) {
      assertThatThrownBy(
              () -> DatabaseStore.in(database::source, "shop", 8, Clock.systemUTC(), true)
                  .open("b"))
          .hasMessageContaining("SUPV00422");
      assertThat(node.store.database().orElseThrow().isSoleCopy(TestTimeouts.SOON))
          .isTrue();
    }
  }

  /** The operator gives up what is lost, and every child gets a new state. */
  private void acceptLoss() throws SQLException {
    if (node.store.acceptLoss()) {
      history.add("accepted");
      node.index();
      CHILDREN.forEach(this::write);
      tableDamaged = false;
    }
  }

  @Override
  public void close() throws SQLException {
    node.close();
    database.close();
  }

  @Override
  public String toString() {
    return String.join(", ", history);
  }
}
