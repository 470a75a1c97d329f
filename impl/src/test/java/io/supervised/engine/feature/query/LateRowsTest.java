package io.supervised.engine.feature.query;

import static io.supervised.engine.feature.query.QueryCluster.isCalledBy;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.SoftAssertions.assertSoftly;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.EntityQuery;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.SupervisedEntity;
import io.supervised.Token;
import io.supervised.engine.ArchiveProbe;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.jdbc.table.EntryTable;
import io.supervised.engine.node.Node;
import io.supervised.engine.node.NodePartition;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DeletionMark;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.Version;
import io.supervised.engine.registry.store.Intercepted;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.TestNodes;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A previous holder stores a write that no other member has. Queries show it only if the successor keeps it. */
@Tag("nodes")
@Tag("proves:queries")
class LateRowsTest {
  private static final String CLUSTER = "late-rows";

  private final LogCapture log = new LogCapture();
  private final TestDatabase database = new TestDatabase();
  private volatile BeforeWrite beforeWrite = (isClaim, rowId) -> {};
  private final QueryCluster cluster =
      QueryCluster.strict(CLUSTER, observed()).withoutPassivation();
  private ClusterSupervisor holder;
  private ClusterSupervisor successor;
  private Iterator<String> idsOfHolder;

  private interface BeforeWrite {
    void run(boolean isClaim, String rowId) throws Exception;
  }

  @SupervisedEntity
  static class Item {
    @Keep
    @Indexed
    int total;

    int add(int amount) {
      total += amount;
      return total;
    }
  }

  record Total(String id, int total) {}

  /** A late write, and the total of its entity if that write is kept or refused. An absent entity has 0. */
  private enum Late {
    STATE(2, 1),
    FIRST_STATE(2, 0),
    TOMBSTONE(0, 1),
    MARK(0, 1);

    final int kept;
    final int refused;

    Late(int kept, int refused) {
      this.kept = kept;
      this.refused = refused;
    }
  }

  @BeforeEach
  void start() {
    successor = cluster.start("successor", Item.class, context -> new Item());
    holder = cluster.start("holder", Item.class, context -> new Item());
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(holder, successor)));
    QueryCluster.awaitArchive(successor);
    idsOfHolder = Stream.iterate(0, number -> number + 1)
        .map(String::valueOf)
        .filter(id -> holder.nodeFor(name(id)).orElseThrow().name().equals("holder"))
        .iterator();
  }

  @AfterEach
  void stop() throws SQLException {
    cluster.close();
    database.close();
    log.close();
  }

  @Test
  void a_statement_of_a_partitioned_holder_has_no_effect_once_the_successor_runs()
      throws Exception {
    String id = create(1);
    Semaphore held = new Semaphore(0);
    Semaphore released = new Semaphore(0);
    beforeWrite = (isClaim, rowId) -> {
      if (rowId.equals(rowId(stateKey(id)))) {
        beforeWrite = (any, row) -> {};
        held.release();
        released.acquireUninterruptibly();
      }
    };
    Node node = DeliveryControl.node(holder).orElseThrow();
    try {
      var _ = new NodePartition(node);
      await().atMost(SOON).until(() -> registry().view().members().size() == 1);
      var _ = holder.entities(Item.class).child(id).callAsync(item -> item.add(1));
      assertThat(held.tryAcquire(SOON.toSeconds(), SECONDS)).isTrue();
      NodePartition.dieWithOpenGridPorts(node); // saves the wait for the lease
      awaitFailover(id);
    } finally {
      released.release();
    }
    FaultInjection.crash(holder); // waits for the statement

    assertThat(queried(id)).isEqualTo(1);
    assertThat(add(id, 10)).isEqualTo(11);
    assertThat(queried(id)).isEqualTo(11);
  }

  /** A store without a node writes for the previous holder, so that the test chooses when each row arrives. */
  @Test
  void a_row_is_kept_if_it_overtakes_the_claim_and_is_refused_afterwards() {
    Map<Late, LateRow> overtaking = lateRows();
    Map<Late, LateRow> following = lateRows();
    Map<String, LateRow> pending = new ConcurrentHashMap<>();
    overtaking.values().forEach(row -> pending.put(rowId(row.key()), row));
    Store previous = storeWithoutNode();
    try {
      beforeWrite = (isClaim, rowId) -> {
        if (isClaim && pending.containsKey(rowId)) {
          pending.remove(rowId).writeTo(previous);
        }
      };
      FaultInjection.crash(holder);
      overtaking.values().forEach(row -> awaitFailover(row.id()));
      following.values().forEach(row -> awaitFailover(row.id()));
      following.values().forEach(row -> row.writeTo(previous));
    } finally {
      previous.close();
    }

    assertSoftly(softly -> {
      for (Late late : Late.values()) {
        softly
            .assertThat(totals(overtaking.get(late).id()))
            .as("%s before the claim", late)
            .containsOnly(late.kept);
        softly
            .assertThat(totals(following.get(late).id()))
            .as("%s after the claim", late)
            .containsOnly(late.refused);
      }
    });
  }

  @Test
  void an_entity_whose_claim_fails_says_why_and_stops_no_other() {
    String blocked = create(1);
    List<String> others = Stream.generate(() -> create(1)).limit(8).toList();
    beforeWrite = (isClaim, rowId) -> {
      if (isClaim && rowId.equals(rowId(stateKey(blocked)))) {
        throw new SQLException("the row is locked");
      }
    };
    FaultInjection.crash(holder);
    others.forEach(this::awaitFailover);

    assertThat(others).map(id -> add(id, 1)).containsOnly(2);
    Child<Item> waiting = successor.entities(Item.class).child(blocked);
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThatThrownBy(
                () -> waiting.within(Duration.ofMillis(300)).call(item -> item.add(1)))
            .isInstanceOf(NotExecutedException.class)
            .hasMessageContaining("SUPV04611"));

    beforeWrite = (isClaim, rowId) -> {};
    assertThat(add(blocked, 1)).isEqualTo(2);
  }

  /** A successor that is drained directly after its claim does not replicate the rows. */
  @Test
  void a_write_that_loses_against_a_claim_of_this_cluster_reports_no_second_cluster() {
    assertThat(errorsOfWriteAfterClaim(
            own -> new Token(own.round(), own.proposer(), own.grant() + QueryCluster.SEGMENTS, 0)))
        .isEmpty();
  }

  @Test
  void a_write_that_loses_against_a_claim_of_an_unknown_epoch_reports_a_second_cluster() {
    assertThat(errorsOfWriteAfterClaim(
            own -> new Token(own.round() + 1, UUID.randomUUID().toString(), 1, 0)))
        .anyMatch(error -> error.contains("SUPV01004"))
        .anyMatch(error -> error.contains("SUPV01002"));
  }

  /** Claims the state of an entity in the table alone, calls the entity, and stops its holder. */
  private List<String> errorsOfWriteAfterClaim(UnaryOperator<Token> laterGrant) {
    String id = create(1);
    ChildEntry state = registry().readState(name(id), Consistency.ACKNOWLEDGED).orElseThrow();
    Version fence = new Version(laterGrant.apply(state.written().grant()), 0);
    Store claimant = storeWithoutNode();
    try {
      new LateRow(id, stateKey(id), new ChildEntry(state.desired(), fence, fence, null))
          .writeTo(claimant);
    } finally {
      claimant.close();
    }

    assertThatThrownBy(() -> add(id, 1)).isInstanceOf(OutcomeUnknownException.class);
    holder.close();
    return log.with("SUPV01004", "SUPV01002");
  }

  private Store storeWithoutNode() {
    Store store = DatabaseStore.in(
            database::source, CLUSTER, QueryCluster.SEGMENTS, Clock.systemUTC(), true)
        .with(new FailurePolicy(true, SOON));
    Node node = DeliveryControl.node(successor).orElseThrow();
    store.open("other", key -> node.directory().segmentOf(RegistryKey.childOf(key)));
    store.start(none -> {}, _ -> null);
    store.catchUp();
    return store;
  }

  private record LateRow(String id, String key, ChildEntry entry) {
    void writeTo(Store store) {
      assertThat(store.write(key, EntryCodec.of(entry))).succeedsWithin(SOON);
    }
  }

  private Map<Late, LateRow> lateRows() {
    String model = name(create(2));
    Snapshot two = registry().readRecord(model, entry(model).desired().startId());
    Map<Late, LateRow> rows = new EnumMap<>(Late.class);
    for (Late late : Late.values()) {
      String id = late == Late.FIRST_STATE ? createWithoutState(entry(model)) : create(1);
      ChildEntry entry = entry(name(id));
      UUID start = entry.desired().startId();
      Version last = new Version(entry.written().grant(), Long.MAX_VALUE);
      DesiredState written = switch (late) {
        case STATE, FIRST_STATE -> new DesiredState.SavedState(start, two);
        case TOMBSTONE -> new DesiredState.Ended(UUID.randomUUID(), true);
        case MARK -> DeletionMark.of(start, last).desired();
      };
      String key = late == Late.TOMBSTONE ? name(id) : stateKey(id);
      rows.put(late, new LateRow(id, key, new ChildEntry(written, last, last, null)));
    }
    return rows;
  }

  private String create(int total) {
    String id = idsOfHolder.next();
    assertThat(add(id, total)).isEqualTo(total);
    return id;
  }

  private String createWithoutState(ChildEntry model) {
    String id = idsOfHolder.next();
    registry()
        .put(
            name(id),
            new ChildEntry(model.desired(), model.decided(), model.written(), model.report()));
    String stored = "SELECT COUNT(*) FROM supervised_entry WHERE id = '" + rowId(name(id)) + "'";
    await().atMost(SOON).until(() -> QueryCluster.number(database.source(), stored) == 1);
    return id;
  }

  /** Waits until the successor has started or ended an entity. A call would write its state. */
  private void awaitFailover(String id) {
    ChildRegistry registry = new ArchiveProbe(successor).registry();
    await()
        .atMost(SOON)
        .until(() -> registry
            .read(name(id), Consistency.CACHED)
            .flatMap(ChildEntry::child)
            .filter(report -> report.node().name().equals("holder"))
            .isEmpty());
  }

  /** What a query, a call and another query find. */
  private List<Integer> totals(String id) {
    return List.of(queried(id), add(id, 0), queried(id));
  }

  private int queried(String id) {
    EntityQuery all = successor.entities(Item.class).query();
    return !QueryCluster.idsOnceIndexed(all).contains(id)
        ? 0
        : all.page(Total.class, null, 100).rows().stream()
            .filter(row -> row.id().equals(id))
            .mapToInt(Total::total)
            .sum();
  }

  private int add(String id, int amount) {
    return successor.entities(Item.class).child(id).call(item -> item.add(amount));
  }

  private ChildRegistry registry() {
    return new ArchiveProbe(holder).registry();
  }

  private ChildEntry entry(String name) {
    return registry().read(name, Consistency.ACKNOWLEDGED).orElseThrow();
  }

  private static String name(String id) {
    return "item/" + id;
  }

  private static String stateKey(String id) {
    return RegistryKey.stateOf(name(id));
  }

  private static String rowId(String key) {
    return EntryTable.sha256(CLUSTER + '\0' + key);
  }

  /** Calls {@link #beforeWrite} while a statement that changes rows is being prepared. */
  private DataSource observed() {
    return Intercepted.of(DataSource.class, database.source(), (operation, arguments, real) -> {
      if (operation.getName().equals("setString") && isCalledBy("RowStatements")) {
        beforeWrite.run(isCalledBy("TableArchive"), String.valueOf(arguments[1]));
      }
      return real.proceed();
    });
  }
}
