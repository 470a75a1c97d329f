package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.AcceptUnsafe;
import io.supervised.AfterRestore;
import io.supervised.Atomic;
import io.supervised.BeforeLastSnapshot;
import io.supervised.ChildContext;
import io.supervised.ChildSpec;
import io.supervised.Concurrent;
import io.supervised.Durability;
import io.supervised.Every;
import io.supervised.Keep;
import io.supervised.OutcomeUnknownException;
import io.supervised.ReadOnly;
import io.supervised.Stateful;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.Token;
import io.supervised.TransactionalState;
import io.supervised.engine.testing.TestPorts;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a failed call, a pending stage and a state that cannot be serialized cost. */
@Tag("proves:rollback")
class CheckpointTest {
  private static final int PORT = TestPorts.draw();
  private static final AtomicInteger SNAPSHOTS = new AtomicInteger();
  private static volatile CompletableFuture<Boolean> gate;
  private static List<String> warnings;
  private static Application application;
  private static Supervisor supervisor;

  @BeforeAll
  static void start() {
    LogBook log = new LogBook();
    application = Application.start(
        PORT,
        Map.of(
            "supervised.defaults.durability",
            "handoff",
            "supervised.bean.large.checkpoints",
            "false"),
        Account.class,
        Large.class,
        Durable.class,
        Counted.class,
        NeverSaved.class,
        Doubtful.class);
    log.close();
    warnings = log.lines();
    supervisor = application.supervisor();
  }

  @BeforeEach
  void closeGate() {
    gate = new CompletableFuture<>();
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  private static <T> T child(Class<T> type, String name) {
    return supervisor.child(type, name).proxy();
  }

  private static void awaitWaiterAtGate() {
    await().atMost(SOON).until(() -> gate.getNumberOfDependents() > 0);
  }

  private static CompletableFuture<Void> beginRestart(String name) {
    awaitWaiterAtGate();
    CompletableFuture<Void> restart = CompletableFuture.runAsync(
        () -> supervisor.restartChild(name), task -> new Thread(task).start());
    await().atMost(SOON).until(() -> !supervisor.localChildren().contains(name));
    return restart;
  }

  @ParameterizedTest
  @ValueSource(classes = {Account.class, Large.class})
  void an_atomic_call_is_rolled_back_without_a_restart(Class<? extends Account> type) {
    Account account = child(type, "atomic" + type.getSimpleName());
    account.add();
    Token token = account.token();

    assertThatThrownBy(account::failAtomically).isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(account::spoilAtomically).hasMessageContaining("SUPV01605");

    assertThat(account.balanceAndCopy()).containsExactly(1, 1);
    assertThat(account.token()).isEqualTo(token);
  }

  @Test
  void without_checkpoints_a_crash_goes_back_to_the_last_save() {
    Large large = child(Large.class, "large");
    large.add();
    supervisor.restartChild("large");
    large.add();

    assertThatThrownBy(large::fail).isInstanceOf(IllegalStateException.class);

    assertThat(large.add()).isEqualTo(2);
  }

  @Test
  void the_turn_of_an_atomic_call_lasts_until_its_stage_completes() {
    Account account = child(Account.class, "turn");
    List<CompletionStage<Integer>> calls =
        Stream.generate(account::addAtomicallyAtGate).limit(20).toList();
    awaitWaiterAtGate();

    gate.complete(true);

    assertThat(calls.get(19)).succeedsWithin(SOON).isEqualTo(20);
  }

  @Test
  void a_graceful_stop_waits_for_a_returned_stage() {
    Account account = child(Account.class, "stage");
    CompletionStage<Integer> call = account.addAtGate();
    CompletableFuture<Void> restart = beginRestart("stage");

    gate.complete(true);

    assertThat(call).succeedsWithin(SOON).isEqualTo(1);
    assertThat(restart).succeedsWithin(SOON);
    assertThat(account.add()).isEqualTo(2);
  }

  @Test
  void a_stage_that_outlasts_the_stop_is_not_acknowledged() {
    Account account = supervisor
        .startChild(ChildSpec.of(Account.class)
            .named("late")
            .shutdownTimeout(Duration.ofMillis(50))
            .build())
        .proxy();
    account.add();
    CompletionStage<Integer> call = account.addAtGate();
    awaitWaiterAtGate();
    supervisor.restartChild("late");

    gate.complete(true);

    assertThat(call)
        .failsWithin(SOON)
        .withThrowableThat()
        .withCauseInstanceOf(OutcomeUnknownException.class);
    assertThat(account.add()).isEqualTo(2);
  }

  @Test
  void a_call_that_crashes_during_a_graceful_stop_loses_its_changes() {
    Account account = child(Account.class, "stopping");
    account.add();
    CompletionStage<Integer> call =
        supervisor.child(Account.class, "stopping").callAsync(Account::failAtGate);
    CompletableFuture<Void> restart = beginRestart("stopping");

    gate.complete(true);

    assertThat(call).failsWithin(SOON);
    assertThat(restart).succeedsWithin(SOON);
    assertThat(account.add()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(classes = {Account.class, Large.class})
  void no_voluntary_stop_drops_a_state_that_cannot_be_saved(Class<? extends Account> type) {
    String name = "unsaved" + type.getSimpleName();
    Account account = child(type, name);
    account.outgrow(true);
    account.add();

    // Without checkpoints only a snapshot in the child's turn shows it, which a busy machine
    // delays.
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThatThrownBy(supervisor.drain().toCompletableFuture()::join)
            .hasMessageContaining("SUPV01700"));
    assertThatThrownBy(() -> supervisor.restartChild(name)).hasMessageContaining("SUPV01700");
    assertThatThrownBy(() -> supervisor.move(name, supervisor.localNode().name()))
        .hasMessageContaining("SUPV01700");

    account.outgrow(false);
    supervisor.restartChild(name);
    assertThat(account.add()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(classes = {Account.class, Durable.class})
  void a_call_that_leaves_an_unsupported_value_is_rolled_back(Class<? extends Account> type) {
    Account account = child(type, type == Durable.class ? "durable-unsupported" : "unsupported");
    account.add();

    assertThatThrownBy(account::spoil).hasMessageContainingAll("SUPV01605", "attachment");

    assertThat(account.add()).isEqualTo(2);
  }

  @Test
  void no_call_is_acknowledged_if_even_the_initial_state_is_unsupported() {
    assertThatThrownBy(child(NeverSaved.class, "never")::add)
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("SUPV00331");
  }

  @Test
  void a_snapshot_that_races_with_other_code_of_the_child_is_no_reason_to_refuse_a_stop() {
    Account account = child(Account.class, "racing");
    account.race(new Racing());
    account.add();

    supervisor.restartChild("racing");

    assertThat(account.add()).isEqualTo(2);
  }

  @Test
  void a_durable_call_does_not_fail_because_its_own_stage_is_changing_the_state() {
    CompletionStage<Integer> call = child(Durable.class, "durable").raceUntilGate();
    assertThat(child(Durable.class, "durable").isBetweenCalls()).isTrue();

    gate.complete(true);

    assertThat(call).succeedsWithin(SOON).isEqualTo(1);
  }

  @Test
  void a_read_only_method_takes_no_snapshot() {
    Counted counted = child(Counted.class, "read");
    counted.add();
    int before = SNAPSHOTS.get();

    assertThat(counted.count()).isEqualTo(1);

    assertThat(SNAPSHOTS).hasValue(before);
  }

  @Test
  void a_stateful_bean_whose_restore_adds_is_rolled_back_in_the_same_activation() {
    Counted counted = child(Counted.class, "additive");
    counted.add();
    Token token = counted.token();

    assertThatThrownBy(counted::fail).isInstanceOf(IllegalStateException.class);

    assertThat(counted.count()).isEqualTo(1);
    assertThat(counted.token()).isEqualTo(token);
  }

  @Test
  void the_deployment_warns_of_what_the_declarations_show() {
    assertThat(warnings)
        .filteredOn(line -> line.startsWith("SUPV018"))
        .satisfiesExactlyInAnyOrder(
            line -> assertThat(line).contains("SUPV01800", "'orders.line'"),
            line -> assertThat(line).contains("SUPV01800", "'event'"),
            line -> assertThat(line).contains("SUPV01810", "result of lines()"));
  }

  @Test
  void contradicting_declarations_fail_the_deployment() {
    assertThatThrownBy(() -> Application.start(PORT, Map.of(), Contradicting.class, Expiring.class))
        .hasMessageContainingAll("SUPV01803", "write()", "restored()")
        .hasMessageContainingAll("SUPV01801", "often()", "tooLate()")
        .hasMessageNotContainingAny("read()", "hourly()", "accepted()");
  }

  @SupervisedEntity(expireAfter = "1d")
  static class Expiring {
    @Keep
    int runs;

    @Every("1m")
    void often() {}

    @Every("1h")
    void hourly() {}

    @Every("2d")
    void tooLate() {}

    @Every("1m")
    @AcceptUnsafe("SUPV01801")
    void accepted() {}
  }

  @Supervised(onDemand = true, names = "(?!.*[lL]arge|durable|never).*", shutdownTimeout = "PT1M")
  static class Account {
    @Inject
    ChildContext self;

    @Keep
    private int balance;

    @Keep
    Object attachment;

    private int copy;

    @AfterRestore(onRollback = true)
    void copyBalance() {
      copy = balance;
    }

    int add() {
      copy++;
      return ++balance;
    }

    int fail() {
      add();
      throw new IllegalStateException();
    }

    int failAtGate() {
      gate.join();
      return fail();
    }

    @Atomic
    void failAtomically() {
      fail();
    }

    void race(Racing racing) {
      racing.changing = true;
      attachment = racing;
    }

    @BeforeLastSnapshot
    void endRace() {
      if (attachment instanceof Racing racing) {
        racing.changing = false;
      }
    }

    void spoil() {
      add();
      attachment = new Line();
    }

    void outgrow(boolean tooLarge) {
      attachment = tooLarge ? new byte[2 << 20] : null;
    }

    @Atomic
    void spoilAtomically() {
      spoil();
    }

    CompletionStage<Integer> addAtGate() {
      return gate.thenApply(open -> add());
    }

    @Atomic
    CompletionStage<Integer> addAtomicallyAtGate() {
      int before = balance;
      return gate.thenApplyAsync(open -> balance = before + 1, task -> new Thread(task).start());
    }

    List<Integer> balanceAndCopy() {
      return List.of(balance, copy);
    }

    Token token() {
      return self.token();
    }
  }

  @Supervised(onDemand = true, names = ".*[lL]arge")
  static class Large extends Account {}

  @Supervised(onDemand = true, names = "durable.*", durability = Durability.EACH_CALL)
  static class Durable extends Account {
    CompletionStage<Integer> raceUntilGate() {
      race(new Racing());
      return gate.thenApply(open -> {
        endRace();
        return add();
      });
    }

    @ReadOnly
    boolean isBetweenCalls() {
      return true;
    }
  }

  @Atomic
  @Supervised(onDemand = true)
  static class Counted implements Stateful<Integer> {
    @Inject
    ChildContext self;

    private int count;

    void add() {
      count++;
    }

    void fail() {
      add();
      throw new IllegalStateException();
    }

    @ReadOnly
    int count() {
      return count;
    }

    Token token() {
      return self.token();
    }

    @Override
    public Integer snapshot() {
      SNAPSHOTS.incrementAndGet();
      return count;
    }

    @Override
    public void restore(Integer state) {
      count += state;
    }
  }

  /** Inherits fields of the JDK, and is not serializable. */
  static class Line extends ThreadLocal<String> {}

  /** Behaves like a collection that a work loop is changing. */
  static class Racing implements Serializable {
    private static final long serialVersionUID = 1L;
    boolean changing;

    private void writeObject(ObjectOutputStream out) throws IOException {
      if (changing) {
        throw new ConcurrentModificationException();
      }
      out.defaultWriteObject();
    }
  }

  record Order(String id, Line line) {}

  interface Event {}

  @Supervised(onDemand = true, expireAfter = "PT1M")
  static class Doubtful {
    @Keep
    Map<String, List<Order>> orders;

    @Keep
    Event event;

    @Keep
    Optional<Instant> due;

    CompletionStage<Stream<String>> lines() {
      return new CompletableFuture<>();
    }
  }

  @Supervised(onDemand = true, names = "never")
  static class NeverSaved {
    @Keep
    Queue<String> jobs = new PriorityQueue<>(Comparator.comparingInt(String::length));

    void add() {
      jobs.add("job");
    }
  }

  @TransactionalState
  @Supervised
  static class Contradicting {
    @Keep
    int count;

    @Concurrent
    void write() {}

    @Concurrent
    @ReadOnly
    void read() {}

    @AfterRestore
    void restored(int version) {}
  }
}
