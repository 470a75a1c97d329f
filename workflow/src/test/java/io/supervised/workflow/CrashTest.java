package io.supervised.workflow;

import static io.supervised.workflow.ScriptedRuns.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.SupervisedException;
import io.supervised.UnitOfWork;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import io.supervised.workflow.Payments.Order;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Holds one checkout just before each of its writes and one just after it, and then kills the node of them all. */
@Tag("nodes")
@Isolated // the tests share static fields and ports
@SupervisedCluster(settings = "supervised.lease.duration=20s")
@Tag("proves:workflow-steps")
class CrashTest {

  /** A checkout passes two for each write: 14 if it is shipped, and 20 if it is cancelled. */
  private static final int POINTS = 24;

  private static final Map<String, AtomicInteger> POINTS_LEFT = new ConcurrentHashMap<>();
  private static final Set<String> HELD = ConcurrentHashMap.newKeySet();

  private final ExecutorService clients = Executors.newCachedThreadPool();

  @SupervisedEntity(name = "held")
  public static class HeldCheckout extends Checkout {
    @Inject
    ChildContext self;

    @Override
    public boolean startRun(Object input) {
      point();
      boolean created = super.startRun(input);
      point();
      return created;
    }

    @Override
    @Receive
    public void continueRun(Protocol.ContinueRun reminder) throws Exception {
      point();
      super.continueRun(reminder);
      point();
    }

    @Override
    @Receive
    @UnitOfWork
    public void continueRunInUnit(Protocol.ContinueRunInUnit reminder) throws Exception {
      point();
      super.continueRunInUnit(reminder);
      point();
    }

    @Override
    public void receiveRunMail(Protocol.RunMail mail) {
      point();
      super.receiveRunMail(mail);
      point();
    }

    private void point() {
      if (POINTS_LEFT.get(self.id()).getAndDecrement() == 0) {
        HELD.add(self.id());
        await()
            .pollInSameThread()
            .dontCatchUncaughtExceptions()
            .atMost(PATIENCE.multipliedBy(2))
            .until(() -> !self.isActive());
      }
    }
  }

  @AfterEach
  void stopClients() {
    clients.shutdownNow();
  }

  @Test
  void a_checkout_survives_a_crash_at_every_write(TestCluster cluster) throws Exception {
    TestNode victim = cluster.node(2);
    TestNode client = cluster.node(0);
    await().atMost(PATIENCE).until(client.get(ClusterSupervisor.class)::isBalanced);
    List<String> ids = idsOn(victim, "held").limit(2 * POINTS).toList();
    Map<String, Future<?>> checkouts = new LinkedHashMap<>();
    for (int at = 0; at < ids.size(); at++) {
      String id = ids.get(at);
      boolean ships = at % 2 == 0;
      POINTS_LEFT.put(id, new AtomicInteger(at / 2));
      checkouts.put(id, clients.submit(() -> checkOut(client, id, ships)));
    }
    List<String> effects = new CopyOnWriteArrayList<>();
    WorkflowRun<String, Object> cancelled = cancelDuringCall(client, victim, effects);
    await()
        .atMost(PATIENCE)
        .until(() ->
            ids.stream().allMatch(id -> HELD.contains(id) || checkouts.get(id).isDone()));
    assertThat(HELD).hasSizeGreaterThanOrEqualTo(14 + 20);

    victim.kill();

    for (Future<?> checkout : checkouts.values()) {
      checkout.get();
    }
    assertThatThrownBy(() -> ScriptedRuns.resultOf(cancelled)).hasMessageContaining("SUPV08709");
    assertThat(effects).containsExactly("book", "book", "unbook");
  }

  private static Stream<String> idsOn(TestNode node, String type) {
    return Stream.iterate(0, number -> number + 1)
        .map(number -> "crash" + number)
        .filter(id -> node.supervisor().isMine(type + "/" + id));
  }

  /** The call may have had its effect, so the next node must finish it in order to compensate it. */
  private static WorkflowRun<String, Object> cancelDuringCall(
      TestNode client, TestNode victim, List<String> effects) {
    String id = idsOn(victim, "scripted").findFirst().orElseThrow();
    Scripted.SCRIPTS.put(id, steps -> {
      steps.run("book", Retry.NEVER, key -> {
        effects.add("book");
        await()
            .dontCatchUncaughtExceptions()
            .atMost(PATIENCE.multipliedBy(2))
            .until(() -> client.supervisor().nodes().size() < 3);
      });
      steps.onFailure(() -> steps.run("unbook", key -> effects.add("unbook")));
      return null;
    });
    WorkflowRun<String, Object> run = client.get(Workflows.class).of(Scripted.class, id);
    run.start("");
    await().atMost(PATIENCE).until(() -> !effects.isEmpty());
    run.cancel();
    return run;
  }

  private static void checkOut(TestNode node, String id, boolean ships) {
    WorkflowRun<Order, String> run = node.get(Workflows.class).of(HeldCheckout.class, id);
    repeat(() -> run.start(new Order(id, id, 200_000)));
    repeat(() -> assertThat(ScriptedRuns.hasReached(run, "approval")).isTrue());
    repeat(() -> run.signal(Checkout.APPROVED, "manager", true));
    repeat(() -> assertThat(ScriptedRuns.hasReached(run, "shipment")).isTrue());
    repeat(ships ? () -> run.signal(Checkout.SHIPPED, "parcel", "sent") : run::cancel);
    repeat(() -> assertThat(run.history().orElseThrow().status())
        .isEqualTo(ships ? WorkflowStatus.COMPLETED : WorkflowStatus.CANCELLED));

    assertThat(Payments.CHARGES.get(id)).hasSize(1);
    assertThat(Payments.REFUNDS.getOrDefault(id, Set.of())).hasSize(ships ? 0 : 1);
    repeat(() -> assertThat(node.supervisor().entities(Stock.class).get(id).available())
        .isEqualTo(ships ? 9 : 10));
  }

  private static void repeat(Runnable request) {
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(300))
        .dontCatchUncaughtExceptions()
        .ignoreExceptionsInstanceOf(SupervisedException.class)
        .atMost(PATIENCE.multipliedBy(3))
        .untilAsserted(request::run);
  }
}
