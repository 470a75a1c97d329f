package io.supervised.engine.child.work;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.ChildSpec;
import io.supervised.Cron.Missed;
import io.supervised.Durability;
import io.supervised.StopReason;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.CronMethod;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.bean.TimedMethod;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.child.work.Cell.Conduct;
import io.supervised.engine.child.work.Cell.Kind;
import io.supervised.engine.node.Node;
import io.supervised.engine.node.event.SupervisorEvent;
import io.supervised.engine.testing.TestNodes;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Crosses each kind of background work with each way in which it can end, and with how it reacts. All children of one end run on node b,
 * and the same rules judge each of them.
 */
@Tag("proves:background-work")
@Tag("nodes")
@Tag("gate")
class WorkEndTableTest {

  /** The ways in which work can end. */
  enum End {
    OWN_EXCEPTION(StopReason.CRASH),
    SIBLING_CRASH(StopReason.CRASH),
    RESTART(StopReason.RESTART),
    MOVE(StopReason.MOVE),
    DRAIN(StopReason.MOVE),
    SHUTDOWN(StopReason.SHUTDOWN),
    PASSIVATION(StopReason.PASSIVATION),
    TERMINATION(StopReason.TERMINATION),
    LOST_LEASE(StopReason.QUORUM_LOSS),
    /** The grace period has begun when the node is cut off. */
    LOST_LEASE_IN_DRAIN(StopReason.QUORUM_LOSS),
    KILLED_NODE(null);

    final StopReason reason;

    End(StopReason reason) {
      this.reason = reason;
    }

    boolean continuesPeriods() {
      return this == OWN_EXCEPTION || this == SIBLING_CRASH || this == RESTART;
    }

    boolean losesNode() {
      return this == LOST_LEASE || this == LOST_LEASE_IN_DRAIN || this == KILLED_NODE;
    }
  }

  private static final Duration WORK_DUE = Duration.ofHours(2);
  private static final Duration TICK_DUE = Duration.ofMinutes(150);
  private static final Duration SLOW_PERIOD = Duration.ofHours(3);

  /** Each node needs at most this long to start its children. */
  private static final Duration LATER = Duration.ofMinutes(15);

  private static final Duration SHORT_GRACE = Duration.ofMillis(300);
  private static final String SENDER = "-sender";

  private final TestNodes nodes = new TestNodes("work-end-table");
  private final ExecutorService operator = Executors.newCachedThreadPool();
  private final Map<String, Cell> cells = new LinkedHashMap<>();
  private final List<ClusterSupervisor> members = new ArrayList<>();
  private final Instant begin = Instant.now();
  private volatile Duration skipped = Duration.ZERO;
  private final InstantSource clock = () -> Instant.now().plus(skipped);
  private End end;
  private ClusterSupervisor a;
  private ClusterSupervisor b;

  @AfterEach
  void stop_all() {
    cells.values().forEach(cell -> cell.release.countDown());
    members.forEach(FaultInjection::crash);
    nodes.close();
    operator.shutdownNow();
  }

  @ParameterizedTest
  @EnumSource
  void all_kinds_of_work_follow_the_same_rules(End way) {
    end = way;
    startCluster();
    startWork();
    makeTicksDue();

    endWork();

    awaitSuccessors();
    checkOverlap();
    awaitAll("stopped", this::hasStopped);
    awaitRest();
    SoftAssertions.assertSoftly(all -> {
      cells.values().forEach(cell -> check(cell, all));
      if (end != End.TERMINATION) {
        checkPeriods(all);
      }
    });
  }

  // ---- the rules

  /** The threads of a node that is killed within this JVM outlive it for a moment. */
  private void checkOverlap() {
    assertThat(cells.values().stream()
            .filter(cell -> cell.overlapped
                && cell.conduct != Conduct.IGNORES_INTERRUPT
                && end != End.KILLED_NODE)
            .map(Cell::name))
        .as("the work that has run beside its successor")
        .isEmpty();
  }

  private void check(Cell cell, SoftAssertions all) {
    String name = cell.name();
    boolean ownFailure = end == End.OWN_EXCEPTION;
    boolean stops = endsInstance(cell);
    if (!end.losesNode() && cell.kind != Kind.LOOP) {
      all.assertThat(cell.interrupted)
          .as("%s is interrupted", name)
          .isEqualTo(needsInterrupt(cell));
    }
    all.assertThat(cell.destroyed)
        .as("the @PreDestroy of %s", name)
        .isEqualTo(stops && end.reason != null ? List.of(end.reason) : List.of());
    all.assertThat(cell.crashes)
        .as("the crashes of %s", name)
        .hasValue(stops && end.reason == StopReason.CRASH ? 1 : 0);
    all.assertThat(cell.runs).as("the runs of %s", name).hasValue(isRepeated(cell) ? 2 : 1);
    if (end == End.TERMINATION) {
      return;
    }
    all.assertThat(cell.undeliverable)
        .as("the used-up attempts of %s", name)
        .hasValue(ownFailure && cell.kind.isDelivery() ? 1 : 0);
    all.assertThat(cell.waitingTicks).as("the waiting tick of %s", name).hasValue(1);
    all.assertThat(child(cell).call(Worker::prepared))
        .as("the state of %s", name)
        .isEqualTo(1);
    if (cell.kind.isDelivery()) {
      all.assertThat(child(cell).call(Worker::kept))
          .as("the commits of %s", name)
          .isEqualTo(ownFailure ? 0 : 1);
    }
  }

  /** A failed delivery is only rolled back. */
  private boolean endsInstance(Cell cell) {
    return end != End.OWN_EXCEPTION || !cell.kind.isDelivery();
  }

  private static boolean needsInterrupt(Cell cell) {
    return switch (cell.conduct) {
      case OBEYS_INTERRUPT, WRAPS_INTERRUPT, SWALLOWS_INTERRUPT, IGNORES_INTERRUPT -> true;
      case THROWS, FINISHES_WHEN_INACTIVE, THROWS_WHEN_INACTIVE -> false;
    };
  }

  /** Whether the next instance runs the work without waiting for a further period. */
  private boolean isRepeated(Cell cell) {
    boolean committed = cell.conduct == Conduct.FINISHES_WHEN_INACTIVE
        && end != End.SIBLING_CRASH
        && !end.losesNode();
    boolean isOver = committed || end == End.OWN_EXCEPTION;
    return end != End.TERMINATION
        && switch (cell.kind) {
          case LOOP, GRACEFUL_LOOP -> true;
          case EVERY -> !isOver && end.continuesPeriods();
          case CRON, TASK -> false;
          case REMINDER, MESSAGE -> !isOver;
        };
  }

  /** On the same node, the period of another method ends when it would have without the restart. */
  private void checkPeriods(SoftAssertions all) {
    advanceTo(SLOW_PERIOD.plus(LATER));
    awaitRest();
    for (Cell cell : cells.values()) {
      all.assertThat(cell.slowRuns)
          .as("the runs of the slow timer of %s", cell.name())
          .hasValue(end.continuesPeriods() ? 1 : 0);
    }
  }

  // ---- the steps

  private void startCluster() {
    for (Kind kind : Kind.values()) {
      Stream.of(Conduct.values())
          .filter(conduct -> (conduct == Conduct.THROWS) == (end == End.OWN_EXCEPTION))
          .map(conduct -> new Cell(kind, conduct))
          // The others would have ended before the partition.
          .filter(cell -> end != End.LOST_LEASE_IN_DRAIN
              || (kind != Kind.LOOP
                  && needsInterrupt(cell)
                  && cell.conduct != Conduct.IGNORES_INTERRUPT))
          .forEach(cell -> cells.put(cell.name(), cell));
    }
    a = startNode("a");
    b = startNode("b");
    if (end.losesNode()) {
      startNode("c");
    }
    await().atMost(SOON).until(() -> TestNodes.areBalanced(members));
    for (Cell cell : cells.values()) {
      a.startChild(ChildSpec.of(cell.kind.bean)
          .named(cell.name())
          .onNode("b")
          .shutdownTimeout(graceOf(cell))
          .build());
    }
    awaitAll("on b", cell -> live(b, cell).isPresent());
    cells.values().forEach(cell -> child(cell).call(Worker::prepare));
  }

  /** Only work that must outlast its grace period has a short one, so that the result does not depend on the machine's speed. */
  private Duration graceOf(Cell cell) {
    boolean outlasts = cell.conduct == Conduct.IGNORES_INTERRUPT
        || (needsInterrupt(cell) && !end.losesNode() && cell.kind != Kind.LOOP);
    return outlasts ? SHORT_GRACE : SOON.multipliedBy(2);
  }

  private void startWork() {
    advanceTo(WORK_DUE.plus(LATER));
    for (Cell cell : cells.values()) {
      switch (cell.kind) {
        case LOOP, GRACEFUL_LOOP -> cell.go.countDown();
        case EVERY, CRON -> {}
        case TASK -> child(cell).run(Worker::scheduleTask);
        case REMINDER -> child(cell).run(Worker::remind);
        case MESSAGE -> {
          String sender = cell.name() + SENDER;
          a.startChild(
              ChildSpec.of(Worker.Plain.class).named(sender).onlyOn("a").build());
          Child<?> receiver = child(cell);
          a.child(Worker.Plain.class, sender).run(worker -> worker.sendTo(receiver));
        }
      }
    }
    awaitAll("running", cell -> cell.running);
  }

  private void makeTicksDue() {
    advanceTo(TICK_DUE.plus(Duration.ofMinutes(1)));
    awaitAll(
        "with a due tick",
        cell -> cell.kind.isLoop()
            ? cell.waitingTicks.get() == 1
            : live(b, cell).orElseThrow().mailbox().waiting() > 0);
    // The reply follows the replication of all that the entry has gained so far.
    cells
        .values()
        .forEach(cell -> live(b, cell)
            .orElseThrow()
            .recordTick("barrier", clock.instant())
            .toCompletableFuture()
            .join());
  }

  private void endWork() {
    switch (end) {
      case OWN_EXCEPTION -> cells.values().forEach(cell -> cell.release.countDown());
      case SIBLING_CRASH ->
        forAll(cell -> assertThatThrownBy(() -> child(cell).run(Worker::crash))
            .hasMessage("a sibling's failure"));
      case RESTART -> forAll(cell -> a.restartChild(cell.name()));
      case MOVE -> forAll(cell -> a.move(cell.name(), "a"));
      case DRAIN -> b.drain().toCompletableFuture().join();
      case SHUTDOWN -> leave(ClusterSupervisor::close);
      case PASSIVATION -> forAll(this::passivateAndWake);
      case TERMINATION -> forAll(cell -> a.terminateChild(cell.name()));
      case LOST_LEASE -> leave(FaultInjection::cutOff);
      case LOST_LEASE_IN_DRAIN -> {
        // The loops get their stop request at once, whereas the drain only announces it to the
        // others.
        List<Cell> loops =
            cells.values().stream().filter(cell -> cell.kind.isLoop()).toList();
        loops.forEach(cell -> node(b).host().stop(cell.name(), cell.first, StopReason.RESTART));
        var _ = b.drain();
        awaitAll("stopping", cell -> live(b, cell).filter(LiveChild::isActive).isEmpty());
        leave(FaultInjection::cutOff);
      }
      case KILLED_NODE -> leave(FaultInjection::kill);
    }
  }

  /** The node decides so when a child is idle, and its work may begin at that moment. */
  private void passivateAndWake(Cell cell) {
    var reply = node(b)
        .segments()
        .change(cell.name(), segment -> segment.stopUnused(cell.name(), cell.first, true));
    assertThat(reply.join().isDone()).isTrue();
    child(cell).call(Worker::prepared);
  }

  private void leave(Consumer<ClusterSupervisor> how) {
    members.remove(b);
    how.accept(b);
    await().atMost(SOON).until(() -> a.nodes().size() == members.size());
  }

  private void awaitSuccessors() {
    awaitAll(
        "replaced",
        cell -> end == End.TERMINATION
            || !endsInstance(cell)
            || members.stream()
                .flatMap(member -> live(member, cell).stream())
                .anyMatch(child -> !child.token().equals(cell.first)));
  }

  private boolean hasStopped(Cell cell) {
    return !endsInstance(cell)
        || node(b) == null
        || node(b).host().find(cell.name(), cell.first).isEmpty();
  }

  /** Waits until nothing is due. */
  private void awaitRest() {
    if (end != End.TERMINATION) {
      awaitAll("looping", cell -> !cell.kind.isLoop() || cell.runs.get() > 1);
      awaitAll("at rest", this::isAtRest);
    }
  }

  private boolean isAtRest(Cell cell) {
    return !(cell.conduct == Conduct.THROWS && cell.running)
        && members.stream().anyMatch(member -> live(member, cell).isPresent())
        && members.stream()
            .map(WorkEndTableTest::node)
            .allMatch(node -> node.probe().scan().isIdle()
                && node.host()
                    .allRunning()
                    .allMatch(child -> child.currentLedger().backlog().size() == 0)
                && node.probe().waits().values().stream().allMatch(wait -> wait.toMinutes() > 0));
  }

  // ---- the cluster

  private ClusterSupervisor startNode(String name) {
    ClusterSupervisor node = new ClusterSupervisor(
        nodes.configuration().named(name),
        Stream.of(Kind.values())
            .map(kind -> kind.bean)
            .distinct()
            .map(this::bean)
            .toList(),
        Subscriptions.NONE,
        this::countCrash,
        getClass().getClassLoader());
    nodes.register(node);
    DeliveryControl.useClocks(node, clock, clock);
    node.start();
    members.add(node);
    return node;
  }

  private void countCrash(SupervisorEvent event) {
    if (event instanceof SupervisorEvent.ChildCrashed crashed) {
      cells.get(crashed.crash().child().name()).crashes.incrementAndGet();
    }
  }

  private SupervisedBean bean(Class<? extends Worker> type) {
    List<TimedMethod> timers =
        new ArrayList<>(List.of(new TimedMethod(method("slow"), SLOW_PERIOD, SLOW_PERIOD)));
    List<CronMethod> crons = new ArrayList<>(List.of(once("waitingTick", TICK_DUE, Missed.SKIP)));
    if (type == Kind.EVERY.bean) {
      timers.add(new TimedMethod(method("work"), WORK_DUE, WORK_DUE));
    } else if (type == Kind.CRON.bean) {
      crons.add(once("work", WORK_DUE, Missed.RUN_ONCE));
    }
    OnDemand passivating = new OnDemand(
        Pattern.compile(".*"),
        Optional.of(Duration.ofDays(1)),
        true,
        Integer.MAX_VALUE,
        Optional.empty(),
        Optional.empty());
    return BeanBuilder.from(
            new SupervisedBean(type.getSimpleName(), type, 1, false, false, factory(type)))
        .withPolicy(
            end == End.PASSIVATION
                ? BeanPolicy.DEFAULT.withOnDemand(passivating)
                : BeanPolicy.DEFAULT)
        .withSchedules(timers, crons)
        .withState(StateRules.of(type, Durability.EACH_CALL, Duration.ofSeconds(1), 0, List.of())
            .orElseThrow())
        .build();
  }

  private CronMethod once(String method, Duration after, Missed missed) {
    Instant tick = begin.plus(after);
    return new CronMethod(
        method(method), last -> Optional.of(tick).filter(last::isBefore), missed, "once");
  }

  private static Method method(String name) {
    try {
      Method method = Worker.class.getDeclaredMethod(name);
      method.setAccessible(true);
      return method;
    } catch (NoSuchMethodException misspelt) {
      throw new LinkageError(name, misspelt);
    }
  }

  private InstanceFactory factory(Class<? extends Worker> type) {
    return self -> {
      Cell cell = cells.get(self.name().replace(SENDER, ""));
      Worker worker = type.getConstructor().newInstance().init(self, cell);
      return new Instance() {
        @Override
        public Object invoke(Method method, Object[] arguments)
            throws IllegalAccessException, InvocationTargetException {
          return method.invoke(worker, arguments);
        }

        @Override
        public Object target() {
          return worker;
        }

        @Override
        public void destroy() {
          worker.destroy();
        }
      };
    };
  }

  private void advanceTo(Duration time) {
    skipped = time;
    members.stream().map(WorkEndTableTest::node).map(Node::probe).forEach(probe -> {
      probe.clockChanged();
      probe.timerClockChanged();
    });
  }

  private Child<? extends Worker> child(Cell cell) {
    return a.child(cell.kind.bean, cell.name());
  }

  private static Node node(ClusterSupervisor member) {
    return DeliveryControl.node(member).orElse(null);
  }

  private static Optional<LiveChild> live(ClusterSupervisor member, Cell cell) {
    return node(member).host().find(cell.name());
  }

  /** Runs an operation for all children at once, because it waits for the end of each. */
  private void forAll(Consumer<Cell> operation) {
    cells.values().stream()
        .map(cell -> CompletableFuture.runAsync(() -> operation.accept(cell), operator))
        .toList()
        .forEach(CompletableFuture::join);
  }

  private void awaitAll(String state, Predicate<Cell> condition) {
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(cells.values().stream().filter(condition.negate()).map(Cell::name))
                .as("the children that are not %s", state)
                .isEmpty());
  }
}
