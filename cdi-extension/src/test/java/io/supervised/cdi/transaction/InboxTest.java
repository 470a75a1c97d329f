package io.supervised.cdi.transaction;

import static io.supervised.engine.testing.BackupCluster.command;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.Deadline;
import io.supervised.DeliveryPolicy;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.OutboxFullException;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.UnitOfWork;
import io.supervised.cdi.Application;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import io.supervised.spi.Inbox;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the senders and the units that use an {@link Inbox} get. */
@Tag("nodes")
class InboxTest {

  private static final Map<String, Gate> GATES = new ConcurrentHashMap<>();
  private static final Executor THREADS = task -> Thread.ofPlatform().start(task);
  private static final int PORT = TestPorts.draw();
  private static Application node;

  private final String id = UUID.randomUUID().toString();
  private final Gate gate = GATES.computeIfAbsent(id, first -> new Gate());

  private static final class Gate {
    final CompletableFuture<Void> entered = new CompletableFuture<>();
    final CompletableFuture<Void> open = new CompletableFuture<>();

    /** If it is set, the first node that runs the reminder completes it, and fails each attempt. */
    volatile CompletableFuture<String> failingNode;
  }

  @Inbox
  @SupervisedEntity
  @DeliveryPolicy(maxAttempts = 10_000, maxBackoff = "1s")
  public static class Carrier {
    @Inject
    ChildContext self;

    @Inject
    Supervisor supervisor;

    @Keep
    int taken;

    public String take(String work) {
      taken++;
      self.remind("pass", Duration.ZERO, work);
      return supervisor.libraryNode().unitOfWork().orElseThrow();
    }

    @Receive
    void pass(String work) {
      Gate gate = GATES.get(work);
      String here = supervisor.localNode().name();
      if (gate.failingNode != null
          && (gate.failingNode.complete(here) || gate.failingNode.join().equals(here))) {
        throw new IllegalStateException("not on this node");
      }
      gate.entered.complete(null);
      gate.open.join();
      supervisor.terminateChild(self.name());
    }

    @Receive
    void note(Integer number) {
      taken++;
    }
  }

  @SupervisedEntity
  @DeliveryPolicy(outboxCapacity = 2)
  public static class Order {
    @Inject
    ChildContext self;

    @Inject
    Supervisor supervisor;

    @Keep
    int calls;

    public int touch() {
      return ++calls;
    }

    @UnitOfWork
    public String place(String id) {
      calls++;
      return supervisor.entities(Carrier.class).get(id).take(id);
    }

    public void send(String id, boolean toInbox) {
      for (int number = 0; number < 3; number++) {
        self.sendReliably(
            toInbox
                ? supervisor.entities(Carrier.class).child(id)
                : supervisor.entities(Order.class).child(id + "-other"),
            number);
      }
    }

    @Receive
    void note(Integer number) {
      calls++;
    }
  }

  @ApplicationScoped
  public static class Units {
    @Inject
    Entities<Carrier> carriers;

    @Inject
    Entities<Order> orders;

    @Inject
    Supervisor supervisor;

    @UnitOfWork
    public String inboxFirst(String id) {
      String unit = carriers.get(id).take(id);
      orders.get(id).touch();
      return unit;
    }

    @UnitOfWork
    public String inboxLast(String id) {
      orders.get(id).touch();
      return carriers.get(id).take(id);
    }

    @UnitOfWork
    @Deadline("4s")
    public List<String> briefly(String id) {
      String before = supervisor.libraryNode().unitOfWork().orElseThrow();
      return List.of(
          before,
          carriers.get(id).take(id),
          supervisor.libraryNode().unitOfWork().orElseThrow());
    }
  }

  /** Who decides the unit. */
  enum Coordinator {
    INBOX,
    OTHER_ENTITY,
    CALLED_ENTITY
  }

  @BeforeAll
  static void start() {
    node = startNode("a");
  }

  private static Application startNode(String name) {
    return Application.start(
        PORT,
        Map.of(
            "supervised.call.deadline",
            "10m",
            "supervised.node.name",
            name,
            "supervised.admin.port",
            Integer.toString(TestPorts.draw()),
            "supervised.admin.token",
            BackupCluster.TOKEN),
        Carrier.class,
        Order.class,
        Units.class);
  }

  @AfterEach
  void open() {
    gate.open.complete(null);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private Order order() {
    return node.supervisor().entities(Order.class).get(id);
  }

  private CompletableFuture<String> startUnit(Coordinator coordinator) {
    return CompletableFuture.supplyAsync(
        () -> switch (coordinator) {
          case INBOX -> node.get(Units.class).inboxFirst(id);
          case OTHER_ENTITY -> node.get(Units.class).inboxLast(id);
          case CALLED_ENTITY -> order().place(id);
        },
        THREADS);
  }

  @ParameterizedTest
  @EnumSource
  void the_caller_of_a_unit_waits_for_the_reminder_and_the_other_entities_do_not(
      Coordinator coordinator) {
    CompletableFuture<String> result = startUnit(coordinator);

    assertThat(gate.entered).succeedsWithin(SOON);
    assertThat(order().touch()).isEqualTo(2);
    assertThat(result).isNotDone();

    gate.open.complete(null);
    assertThat(result).succeedsWithin(SOON);
    await().atMost(SOON).until(() -> !node.supervisor().exists("carrier/" + id));
  }

  @ParameterizedTest
  @EnumSource
  void the_caller_of_a_unit_waits_for_an_inbox_that_moves(Coordinator coordinator) {
    gate.failingNode = new CompletableFuture<>();
    try (Application other = startNode("b")) {
      await()
          .atMost(SOON)
          .until(() -> TestNodes.areBalanced(List.of(node.supervisor(), other.supervisor())));
      CompletableFuture<Boolean> handled =
          startUnit(coordinator).thenApply(_ -> gate.open.isDone());
      assertThat(gate.failingNode).succeedsWithin(SOON);
      Application host = gate.failingNode.join().equals("a") ? node : other;

      assertThat(host.supervisor().drain()).succeedsWithin(SOON);
      assertThat(gate.entered).succeedsWithin(SOON);
      gate.open.complete(null);

      assertThat(handled).succeedsWithin(SOON).isEqualTo(true);
      host.supervisor().resume();
    }
  }

  @Test
  void an_operator_ends_a_unit_without_waiting_for_the_reminder() {
    CompletableFuture<String> result = startUnit(Coordinator.OTHER_ENTITY);
    assertThat(gate.entered).succeedsWithin(SOON);
    Matcher unit = Pattern.compile("\"unit\":\"([^\"]+)\"")
        .matcher(command(node.supervisor(), 0, "units", "--json"));
    assertThat(unit.find()).isTrue();

    command(node.supervisor(), 0, "resolve-unit", unit.group(1), "commit", "--yes");

    assertThat(result).succeedsWithin(SOON);
  }

  @Test
  void a_reminder_that_hangs_does_not_fail_the_unit_whose_methods_all_have_one_id() {
    List<String> units = node.get(Units.class).briefly(id);

    assertThat(units).containsOnly(units.getFirst());
    assertThat(units.getFirst()).hasSizeLessThanOrEqualTo(60);
  }

  @Test
  void only_the_messages_to_an_inbox_may_exceed_the_capacity() {
    record Taken(int taken) {}
    assertThatThrownBy(() -> order().send(id, false)).isInstanceOf(OutboxFullException.class);

    order().send(id, true);
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(node.supervisor().entities(Carrier.class).read(id, Taken.class))
                .contains(new Taken(3)));
  }
}
