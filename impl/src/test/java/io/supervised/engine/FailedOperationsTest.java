package io.supervised.engine;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildInfo;
import io.supervised.ChildSpec;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.OverloadedException;
import io.supervised.QuorumLostException;
import io.supervised.Responsibility;
import io.supervised.StartResult;
import io.supervised.Supervisor;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.call.CallOptions;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.tree.CarriedFields;
import io.supervised.engine.node.Node;
import io.supervised.engine.node.NodePlan;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.options.Configurations;
import io.supervised.engine.node.options.OwnershipOptions;
import io.supervised.engine.segment.directory.SupervisorScope;
import io.supervised.engine.segment.placement.PlacementOptions;
import io.supervised.engine.testing.Desk;
import io.supervised.engine.testing.TestNodes;
import io.supervised.launcher.TimeFactor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Failed operations complete by their deadline, and report whether they were not executed or have an unknown outcome. */
@Tag("proves:operations")
@Tag("nodes")
class FailedOperationsTest {

  private static final Duration LEASE = TimeFactor.seconds(4);
  private static final Duration DEADLINE = LEASE.dividedBy(4);

  /** Options of a node that executes no operation. */
  private static final PlacementOptions NOT_ELIGIBLE =
      new PlacementOptions(Set.of(), Set.of("somebody-else"));

  private final TestNodes nodes = new TestNodes("orders-test");
  private final List<NodePorts> places = FreeEndpoints.draw(2);
  private final List<Node> pair = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop_all() {
    nodes.close();
    pair.forEach(Node::abortJoin);
  }

  private static ChildSpec<Desk> desk(String name) {
    return ChildSpec.of(Desk.class).named(name).argument("EUR").build();
  }

  @Test
  void an_operation_that_no_node_accepts_is_not_executed() {
    ClusterSupervisor a = nodes.start(
        Configurations.with(nodes.configuration(), NOT_ELIGIBLE)
            .with(CallOptions.defaults())
            .named("a"),
        Desk.BEAN);
    assertThatThrownBy(() -> a.startChild(desk("desk")))
        .isInstanceOf(NotExecutedException.class)
        .hasMessageContaining("SUPV00033")
        .hasMessageContaining("The start of child 'desk'");
  }

  @Test
  void an_interrupted_caller_gets_an_unknown_outcome() {
    ClusterSupervisor a = nodes.start("a", NOT_ELIGIBLE, Desk.BEAN);
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> a.startChild(desk("desk")))
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("SUPV00034");
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void operations_beyond_the_queue_limit_are_refused() {
    ClusterSupervisor a =
        nodes.create("a", new CallOptions(SOON, 1, 4 << 20, List.of()), Desk.BEAN);
    a.start();
    List<CompletableFuture<Object>> starts = IntStream.range(0, 1_000)
        .mapToObj(number -> startOutcome(a, "desk-" + number))
        .toList();
    List<Object> outcomes = starts.stream().map(CompletableFuture::join).toList();
    assertThat(outcomes)
        .anyMatch(end -> end.equals("started"))
        .filteredOn(OverloadedException.class::isInstance)
        .isNotEmpty()
        .allSatisfy(end -> assertThat(((Throwable) end).getMessage()).contains("SUPV00045"));
  }

  private static CompletableFuture<Object> startOutcome(Supervisor node, String name) {
    CompletionStage<Object> end;
    try {
      end = node.startChildAsync(desk(name))
          .handle((child, failure) -> failure == null ? "started" : cause(failure));
    } catch (OverloadedException atOnce) {
      end = CompletableFuture.completedStage(atOnce);
    }
    return end.toCompletableFuture();
  }

  private static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }

  @Test
  void without_quorum_no_operation_is_executed_and_no_answer_is_authoritative() throws Exception {
    Supervisor a = pair();
    // A name that is not the first node's yet may belong to a segment that it is still opening.
    Supervisor b =
        new ScopedSupervisor(SupervisorScope.unnamed(Set.of()), slot(1), Optional.empty());
    await().atMost(SOON).until(() -> !names(b::isMine).isEmpty());
    String there = names(b::isMine).get(0);
    String here = names(a::isMine).get(0);
    await().atMost(SOON).ignoreExceptionsMatching(FailedOperationsTest::isLate).until(() -> {
      a.startChild(desk(here));
      a.terminateChild(
          there); // a request is sent only once its route and the clock of its node are known
      return true;
    });
    assertThat(a.responsibleFor(here)).map(Responsibility::authoritative).contains(true);
    other().faults().closeSockets();
    assertThatThrownBy(() -> a.startChild(desk(there)))
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("SUPV00031");
    await().atMost(SOON).until(() -> !a.hasQuorum());
    for (String name : List.of(here, there)) {
      assertThatThrownBy(() -> a.startChild(desk(name)))
          .isInstanceOf(QuorumLostException.class)
          .hasMessageContaining("SUPV00032");
      assertThatThrownBy(() -> a.terminateChild(name)).isInstanceOf(QuorumLostException.class);
      assertThatThrownBy(() -> a.restartChild(name)).isInstanceOf(QuorumLostException.class);
      await() // a child that has not stopped yet may still be called on its own node
          .atMost(SOON)
          .untilAsserted(() -> assertThatThrownBy(
                  () -> a.child(Desk.class, name).call(Desk::name))
              .isInstanceOf(QuorumLostException.class));
      assertThat(a.responsibleFor(name)).map(Responsibility::authoritative).contains(false);
    }
    assertThat(a.startChildren(List.of(desk(here))))
        .singleElement()
        .hasFieldOrPropertyWithValue("name", here);
  }

  private static boolean isLate(Throwable failure) {
    return failure instanceof NotExecutedException || failure instanceof OutcomeUnknownException;
  }

  @Test
  void children_are_streamed_across_several_pages() throws Exception {
    pair();
    Supervisor paging =
        new ScopedSupervisor(SupervisorScope.unnamed(Set.of()), slot(0), Optional.empty(), 3);
    List<ChildSpec<?>> desks = IntStream.range(0, 20)
        .<ChildSpec<?>>mapToObj(number -> desk("desk-" + number))
        .toList();
    await() // two nodes that start together may need some seconds until both accept
        // operations
        .atMost(SOON)
        .until(() ->
            paging.startChildren(desks).stream().noneMatch(StartResult.Rejected.class::isInstance));
    assertThat(paging.streamChildren())
        .extracting(ChildInfo::name)
        .hasSize(20)
        .doesNotHaveDuplicates()
        .contains("desk-0", "desk-19");
  }

  private static List<String> names(Predicate<String> wanted) {
    return IntStream.range(0, 100)
        .mapToObj(number -> "desk-" + number)
        .filter(wanted)
        .toList();
  }

  private Node other() {
    return node(1);
  }

  /** Starts two nodes that lose all contact once one is cut off, and returns the supervisor of the first. */
  private Supervisor pair() throws InterruptedException {
    List<Thread> starters = List.of(new Thread(() -> start(0)), new Thread(() -> start(1)));
    starters.forEach(Thread::start);
    for (Thread starter : starters) {
      starter.join();
    }
    Supervisor a =
        new ScopedSupervisor(SupervisorScope.unnamed(Set.of()), slot(0), Optional.of(DEADLINE));
    await()
        .atMost(SOON)
        .until(() -> a.hasQuorum()
            && a.nodes().size() == 2
            && IntStream.range(0, 100).anyMatch(number -> a.isMine("desk-" + number))
            && IntStream.range(0, 100)
                .allMatch(number -> a.nodeFor("desk-" + number).isPresent()));
    return a;
  }

  private NodeSlot slot(int number) {
    NodeSlot slot = new NodeSlot(List.of(), Configuration.defaults());
    slot.set(node(number));
    return slot;
  }

  private Node node(int number) {
    return pair.stream()
        .filter(node -> node.directory().localNode().name().equals("node-" + number))
        .findFirst()
        .orElseThrow();
  }

  private void start(int number) {
    ClusterOptions options = new ClusterOptions(
        "pair-test",
        new HostsDiscovery(places.get(number), places),
        64,
        false,
        Duration.ofSeconds(60));
    OwnershipOptions ownership = new OwnershipOptions(
        LEASE,
        OptionalInt.empty(),
        false,
        false,
        Optional.empty(),
        OwnershipOptions.DEFAULT_WAIT_FOR_SILENT,
        FormatGate.CURRENT);
    Node node = Node.connect(new NodePlan(
        Configuration.defaults().in(options).with(ownership).named("node-" + number),
        List.of(Desk.BEAN),
        SupervisorListener.NONE,
        FailedOperationsTest.class.getClassLoader(),
        NoReferences.INSTANCE,
        Subscriptions.NONE,
        new CarriedFields()));
    pair.add(node);
    node.join();
  }
}
