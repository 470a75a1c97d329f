package io.supervised.engine.jdbc.arbiter;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.tree.CarriedFields;
import io.supervised.engine.core.TieBreakerVote;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.message.Proposal;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.node.Node;
import io.supervised.engine.node.NodePlan;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.options.OwnershipOptions;
import io.supervised.engine.testing.LogCapture;
import io.supervised.launcher.TimeFactor;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A network partition between two nodes: all messages are dropped, and no connection is refused. */
@Tag("proves:quorum-loss")
@Tag("nodes")
class EvenSplitTest {

  private static final Duration LEASE = Duration.ofSeconds(2);
  /** Shortly after the lease expires, and before the data grid's 15 s timeout could have ended anything. */
  private static final Duration AFTER_LEASE_EXPIRY = LEASE.plus(TimeFactor.seconds(10));

  private static final int CHILDREN = 12;
  private static final SupervisedBean CARTS = BeanBuilder.from(
          SupervisedBean.of("cart", Object.class, InstanceFactory.of(Object::new)))
      .withInstances(CHILDREN)
      .build();

  private final List<NodePorts> places = FreeEndpoints.draw(2);
  private final List<Node> nodes = new CopyOnWriteArrayList<>();
  private final TestDatabase database = new TestDatabase();
  private final LogCapture log = new LogCapture();
  private boolean unreachable;

  @AfterEach
  void close() throws SQLException {
    nodes.forEach(Node::abortJoin);
    log.close();
    database.close();
  }

  @Test
  void one_half_runs_all_children_and_the_other_none() throws Exception {
    startCluster();
    assertThat(log.with("SUPV00016")).isEmpty();
    nodes.get(0).faults().closeSockets();
    await()
        .atMost(AFTER_LEASE_EXPIRY)
        .untilAsserted(() -> assertThat(nodes).anySatisfy(loser -> {
          assertThat(hasQuorum(loser)).isFalse();
          assertThat(running(loser)).isZero();
        }));
    await().atMost(SOON).untilAsserted(() -> {
      assertThat(nodes).filteredOn(EvenSplitTest::hasQuorum).hasSize(1);
      assertThat(nodes.stream().map(EvenSplitTest::running)).containsExactlyInAnyOrder(0, CHILDREN);
    });
    Node winner = hasQuorum(nodes.get(0)) ? nodes.get(0) : nodes.get(1);
    assertThat(running(winner)).isEqualTo(CHILDREN);
    assertThat(winner.directory().nodes()).containsExactly(winner.directory().localNode());
    assertThat(decided().members())
        .extracting(Member::name)
        .containsExactly(winner.directory().localNode().name());
  }

  @Test
  void without_the_tie_breaker_both_halves_lose_quorum_and_log_it() throws Exception {
    unreachable = true;
    startCluster();
    await().atMost(SOON).untilAsserted(() -> assertThat(log.with("SUPV00016")).hasSize(2));
    nodes.get(0).faults().closeSockets();
    await().atMost(AFTER_LEASE_EXPIRY).untilAsserted(() -> {
      assertThat(nodes).noneMatch(EvenSplitTest::hasQuorum);
      assertThat(nodes.stream().map(EvenSplitTest::running)).containsExactly(0, 0);
    });
    await().atMost(SOON).untilAsserted(() -> assertThat(log.with("SUPV00014")).hasSize(2));
  }

  private void startCluster() throws InterruptedException {
    List<Thread> starters =
        List.of(new Thread(() -> start(0), "starter-0"), new Thread(() -> start(1), "starter-1"));
    starters.forEach(Thread::start);
    for (Thread starter : starters) {
      starter.join();
    }
    await().atMost(SOON).untilAsserted(() -> {
      assertThat(nodes).hasSize(2).allMatch(EvenSplitTest::hasQuorum);
      assertThat(running(nodes.get(0)) + running(nodes.get(1))).isEqualTo(CHILDREN);
      assertThat(nodes).allMatch(node -> running(node) > 0);
    });
  }

  private void start(int number) {
    ClusterOptions options = new ClusterOptions(
        "halves-test",
        new HostsDiscovery(places.get(number), places),
        64,
        false,
        Duration.ofSeconds(60));
    OwnershipOptions ownership = new OwnershipOptions(
        LEASE,
        OptionalInt.empty(),
        false,
        false,
        Optional.of(new JdbcTieBreaker(this::source, options.name(), SOON, true)),
        OwnershipOptions.DEFAULT_WAIT_FOR_SILENT,
        FormatGate.CURRENT);
    Node node = Node.connect(new NodePlan(
        Configuration.defaults().in(options).with(ownership).named("half-" + number),
        List.of(CARTS),
        SupervisorListener.NONE,
        EvenSplitTest.class.getClassLoader(),
        NoReferences.INSTANCE,
        Subscriptions.NONE,
        new CarriedFields()));
    nodes.add(node);
    node.join();
  }

  private DataSource source() {
    if (unreachable) {
      throw new IllegalStateException("the database is not there");
    }
    return database.source();
  }

  private EpochRecord decided() throws Exception {
    return Optional.ofNullable(new JdbcTieBreaker(database::source, "halves-test", SOON, true)
            .ask(row -> new TieBreakerVote(row, null))
            .row()
            .accepted())
        .map(Proposal::epoch)
        .orElseThrow();
  }

  private static boolean hasQuorum(Node node) {
    return node.directory().hasQuorum();
  }

  private static int running(Node node) {
    return node.directory().localChildren().size();
  }
}
