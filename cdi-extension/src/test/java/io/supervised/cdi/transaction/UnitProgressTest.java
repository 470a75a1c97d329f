package io.supervised.cdi.transaction;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.CallCycleException;
import io.supervised.ChildContext;
import io.supervised.Creates;
import io.supervised.DeliveryPolicy;
import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.cdi.Application;
import io.supervised.cdi.NamedCode;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.feature.unique.Claim;
import io.supervised.engine.feature.unit.NodeUnits;
import io.supervised.engine.feature.unit.UnitScope;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Units of work neither starve nor wait for themselves. No deadline ends a wait here. */
@Tag("nodes")
@Tag("gate")
@Tag("proves:units")
class UnitProgressTest {

  private static final Map<String, Runnable> CODE = new ConcurrentHashMap<>();
  private static final Map<String, ChildContext> ACTIVATIONS = new ConcurrentHashMap<>();
  private static final ExecutorService THREADS = Executors.newCachedThreadPool();
  private static List<Application> applications;
  private static ClusterSupervisor node;
  private static Units units;

  private final String left = existingOn("a");
  private final String right = existingOn("b");
  private final CountDownLatch arrivals = new CountDownLatch(2);

  record Due(String code) {}

  record Opening(String code) {}

  /** Counts its committed calls, which run the code that a test has registered. */
  @SupervisedEntity
  @DeliveryPolicy(maxKeyBytes = 65_536)
  static class Cell {
    @Inject
    ChildContext self;

    @Keep
    int calls;

    @PostConstruct
    void start() {
      ACTIVATIONS.put(self.id(), self);
      CODE.getOrDefault(self.id(), () -> {}).run();
    }

    @Creates
    void open() {}

    @Creates
    void touch() {
      calls++;
    }

    int calls() {
      return calls;
    }

    void run(String code) {
      calls++;
      CODE.get(code).run();
    }

    @Creates
    @UnitOfWork
    int coordinate(String code) {
      calls++;
      CODE.get(code).run();
      return calls;
    }

    void remind(String code) {
      self.remind("due", Duration.ZERO, new Due(code));
    }

    void send(String to, String code) {
      self.sendReliably(cells().child(to), new Due(code));
    }

    void sendAndEnd(String to, String code) {
      send(to, code);
      cells().delete(self.id());
    }

    @Receive
    @UnitOfWork
    void on(Due due) {
      calls++;
      CODE.get(due.code()).run();
    }

    void sendOpening(String to, String code) {
      self.sendReliably(cells().child(to), new Opening(code));
    }

    @Creates
    @Receive
    void on(Opening opening) {
      CODE.get(opening.code()).run();
    }

    String receipt(@IdempotencyKey String key) {
      return ++calls + " receipt".repeat(500);
    }
  }

  @ApplicationScoped
  static class Units {
    @Inject
    Units self;

    public void run(Runnable body) {
      NamedCode.pass(body, self::repeat);
    }

    @UnitOfWork
    public void repeat(Runnable body) {
      body.run();
    }
  }

  /** The ways in which a unit begins. */
  enum Origin {
    BEAN,
    ENTITY,
    CREATION,
    REMINDER,
    MESSAGE;

    /** Returns when the unit has committed. */
    void run(Runnable body) {
      String id = this == CREATION ? idOn("b") : existingOn("b");
      switch (this) {
        case BEAN -> units.run(body);
        case ENTITY, CREATION -> cell(id).coordinate(code(body));
        case REMINDER -> cell(id).remind(code(body));
        case MESSAGE -> cell(existingOn("a")).send(id, code(body));
      }
      until(() -> this == BEAN || cell(id).calls() == 1);
    }
  }

  @BeforeAll
  static void start() {
    int port = TestPorts.draw();
    applications = Stream.of("a", "b")
        .map(name -> Application.start(
            port,
            Map.of(
                "supervised.node.name",
                name,
                "supervised.segments",
                "8",
                "supervised.node.child-stop-timeout",
                "10m",
                "supervised.call.deadline",
                "10m"),
            Cell.class,
            Units.class))
        .toList();
    node = applications.get(0).supervisor();
    units = applications.get(0).get(Units.class);
    awaitBalance();
  }

  private static void awaitBalance() {
    await()
        .atMost(SOON)
        .until(() -> TestNodes.areBalanced(
            applications.stream().map(Application::supervisor).toList()));
  }

  @AfterAll
  static void stop() {
    THREADS.shutdownNow();
    applications.forEach(Application::close);
  }

  /** The entities as the node sees them on which this thread runs. */
  private static Entities<Cell> cells() {
    boolean onSecond = Thread.currentThread().getName().startsWith("supervised-b-");
    return applications.get(onSecond ? 1 : 0).supervisor().entities(Cell.class);
  }

  private static Cell cell(String id) {
    return cells().get(id);
  }

  private static String idOn(String host) {
    return Stream.generate(() -> UUID.randomUUID().toString())
        .filter(id ->
            node.nodeFor("cell/" + id).filter(at -> at.name().equals(host)).isPresent())
        .findFirst()
        .orElseThrow();
  }

  private static String existingOn(String host) {
    String id = idOn(host);
    cell(id).open();
    return id;
  }

  private static String code(Runnable body) {
    String name = UUID.randomUUID().toString();
    CODE.put(name, body);
    return name;
  }

  private static void until(BooleanSupplier condition) {
    await()
        .atMost(SOON)
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(2))
        .until(condition::getAsBoolean);
  }

  /** A unit that begins afterwards is younger than all that have begun. */
  private static void awaitNextMillisecond() {
    long now = System.currentTimeMillis();
    until(() -> System.currentTimeMillis() > now);
  }

  private void meetAndTouch(String id) {
    meetAndTouch(arrivals, id);
  }

  private static void meetAndTouch(CountDownLatch parties, String id) {
    parties.countDown();
    until(() -> parties.getCount() == 0);
    cell(id).touch();
  }

  private static void assertAllSucceed(Runnable... calls) {
    assertThat(Stream.of(calls).map(THREADS::submit).toList())
        .allSatisfy(call -> assertThat(call).succeedsWithin(SOON));
  }

  private void assertCalls(int ofLeft, int ofRight) {
    assertThat(List.of(cell(left).calls(), cell(right).calls())).containsExactly(ofLeft, ofRight);
  }

  /** Begins a unit that holds an entity, and returns once it does. The result ends the unit. */
  private static Runnable lock(String id) {
    CompletableFuture<Void> held = new CompletableFuture<>();
    CompletableFuture<Void> released = new CompletableFuture<>();
    Future<?> unit = THREADS.submit(() -> units.run(() -> {
      cell(id).calls();
      held.complete(null);
      released.join();
    }));
    assertThat(held).succeedsWithin(SOON);
    awaitNextMillisecond();
    return () -> {
      released.complete(null);
      assertThat(unit).succeedsWithin(SOON);
    };
  }

  @ParameterizedTest
  @EnumSource
  void a_repeated_unit_stays_older_than_one_that_began_after_its_first_attempt(Origin origin) {
    Runnable unlock = lock(left);
    AtomicInteger attempts = new AtomicInteger();
    AtomicInteger rivalAttempts = new AtomicInteger();
    AtomicBoolean holdsLeft = new AtomicBoolean();
    Future<?> unit = THREADS.submit(() -> origin.run(() -> {
      attempts.incrementAndGet();
      cell(left).touch();
      holdsLeft.set(true);
      until(() -> rivalAttempts.get() > 1);
    }));
    until(() -> attempts.get() > 0);
    awaitNextMillisecond();
    Future<?> rival = THREADS.submit(() -> units.run(() -> {
      rivalAttempts.incrementAndGet();
      until(holdsLeft::get);
      cell(left).touch();
    }));
    until(() -> rivalAttempts.get() > 0);
    int before = attempts.get();
    until(() -> attempts.get() > before + 1);

    unlock.run();

    assertThat(unit).succeedsWithin(SOON);
    assertThat(rival).succeedsWithin(SOON);
    assertCalls(2, 0);
  }

  @ParameterizedTest
  @EnumSource
  void a_unit_makes_way_for_a_call_that_it_awaits(Origin origin) {
    assertAllSucceed(
        () -> cell(right).run(code(() -> meetAndTouch(left))),
        () -> origin.run(() -> {
          cell(left).touch();
          meetAndTouch(right);
        }));
    assertCalls(2, 2);
  }

  @Test
  void a_running_participant_makes_way() {
    assertAllSucceed(
        () -> cell(right).run(code(() -> meetAndTouch(left))),
        () -> units.run(() -> cell(left).run(code(() -> meetAndTouch(right)))));
    assertCalls(2, 2);
  }

  @Test
  void a_coordinator_makes_way() {
    assertAllSucceed(
        () -> cell(right).run(code(() -> meetAndTouch(left))),
        () -> cell(left).coordinate(code(() -> meetAndTouch(right))));
    assertCalls(2, 2);
  }

  @Test
  void a_unit_makes_way_at_an_entity_whose_own_unit_is_being_repeated() {
    String held = existingOn("b");
    Runnable unlock = lock(held);
    AtomicInteger attempts = new AtomicInteger();
    Future<?> lender = THREADS.submit(() -> cell(left).coordinate(code(() -> {
      attempts.incrementAndGet();
      cell(held).touch();
    })));
    until(() -> attempts.get() > 1);

    assertAllSucceed(
        () -> cell(right).run(code(() -> meetAndTouch(left))),
        () -> units.run(() -> {
          cell(left).touch();
          meetAndTouch(right);
        }));

    unlock.run();
    assertThat(lender).succeedsWithin(SOON);
    assertCalls(3, 2);
  }

  @Test
  void a_call_is_refused_rather_than_overtake_an_asynchronous_one_of_its_caller() {
    String body = code(() -> cell(right).touch());
    Future<?> caller = THREADS.submit(() -> cell(right).run(code(() -> {
      var _ = cells().child(left).callAsync(cell -> cell.coordinate(body));
      cell(left).touch();
    })));

    assertThat(caller)
        .failsWithin(SOON)
        .withThrowableThat()
        .withCauseInstanceOf(CallCycleException.class);
    assertCalls(1, 1);
  }

  @Test
  void a_cycle_through_the_locks_of_two_units_ends() {
    String first = existingOn("b");
    String second = existingOn("a");
    CountDownLatch all = new CountDownLatch(4);
    assertAllSucceed(
        () -> units.run(() -> {
          cell(left).touch();
          meetAndTouch(all, first);
        }),
        () -> cell(first).run(code(() -> meetAndTouch(all, right))),
        () -> units.run(() -> {
          cell(right).touch();
          meetAndTouch(all, second);
        }),
        () -> cell(second).run(code(() -> meetAndTouch(all, left))));
    assertCalls(2, 2);
  }

  @Test
  void an_older_unit_makes_way_for_a_younger_one_whose_caller_it_awaits() {
    String coordinator = existingOn("a");
    String between = existingOn("b");
    assertAllSucceed(
        () -> units.run(() -> {
          cell(left).touch();
          awaitNextMillisecond();
          meetAndTouch(right);
        }),
        () -> cell(right).run(code(() -> {
          meetAndTouch(coordinator);
          cell(coordinator)
              .coordinate(code(() -> cell(between).run(code(() -> cell(left).touch()))));
        })));
    assertCalls(2, 2);
  }

  @Test
  void a_unit_makes_way_for_an_activation_that_it_awaits() {
    String cold = idOn("b");
    CODE.put(cold, () -> cell(left).calls());
    assertAllSucceed(
        () -> units.run(() -> Stream.of(left, cold).forEach(id -> cell(id).touch())));
    assertThat(cell(cold).calls()).isOne();
    assertCalls(1, 0);
  }

  @Test
  void a_unit_makes_way_for_the_last_message_of_an_entity_that_it_creates_again() {
    assertAllSucceed(
        () -> units.run(() -> {
          cell(left).touch();
          meetAndTouch(right);
        }),
        () -> {
          until(() -> arrivals.getCount() == 1);
          cell(right).sendAndEnd(left, code(() -> {}));
          arrivals.countDown();
        });
    assertCalls(2, 1);
  }

  @Test
  void opposite_units_commit_while_a_coordinator_stops() {
    CountDownLatch all = new CountDownLatch(3);
    ChildContext stopping = ACTIVATIONS.get(left);
    assertAllSucceed(
        () -> cell(left).coordinate(code(() -> meetAndTouch(all, right))),
        () -> {
          until(() -> all.getCount() == 2);
          awaitNextMillisecond();
          cell(right).coordinate(code(() -> meetAndTouch(all, left)));
        },
        () -> {
          until(() -> all.getCount() == 1);
          node.restartChild("cell/" + left);
        },
        () -> {
          until(() -> !stopping.isActive());
          all.countDown();
        });
    assertCalls(2, 2);
  }

  @Test
  void a_unit_keeps_its_age_when_its_coordinator_stops() {
    Runnable unlock = lock(left);
    Map<ChildContext, Long> ages = new ConcurrentHashMap<>();
    Future<?> unit = THREADS.submit(() -> cell(right).coordinate(code(() -> {
      ages.put(ACTIVATIONS.get(right), UnitScope.current().id().began());
      cell(left).touch();
    })));
    until(() -> ages.size() == 1);
    awaitNextMillisecond();
    long stopped = System.currentTimeMillis();

    node.restartChild("cell/" + right);
    until(() -> ages.size() == 2);
    unlock.run();

    assertThat(unit).succeedsWithin(SOON);
    assertThat(ages.values()).allMatch(began -> began <= stopped);
  }

  @Test
  void an_entity_that_is_being_created_again_tells_the_outcome_of_a_lost_attempt() {
    Runnable unlock = lock(left);
    cell(right).sendAndEnd(left, code(() -> {}));
    NodeUnits asking = DeliveryControl.units(node).orElseThrow();
    Claim lost =
        new Claim(0, "cell/" + right, new UnitId("cell/" + right, 1, UUID.randomUUID(), 1));
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    CompletableFuture<Void> creating = new CompletableFuture<>();
    cell(existingOn("a")).sendOpening(right, code(() -> {
      creating.complete(null);
      ended.join();
    }));
    assertThat(creating).succeedsWithin(SOON);

    ended.complete(asking.hasEnded(lost).toCompletableFuture().join());
    unlock.run();

    assertThat(ended).isCompletedWithValue(true);
    until(() -> cell(left).calls() == 1);
  }

  @Test
  void a_drain_lets_a_unit_finish_that_has_borrowed_the_turn_of_another() {
    var directory = DeliveryControl.node(node).orElseThrow().directory();
    String neighbour = Stream.generate(() -> idOn("b"))
        .filter(id -> directory.segmentOf("cell/" + id) == directory.segmentOf("cell/" + right))
        .findFirst()
        .orElseThrow();
    cell(neighbour).open();
    ChildContext lending = ACTIVATIONS.get(right);
    ClusterSupervisor draining = applications.get(1).supervisor();
    AtomicInteger attempts = new AtomicInteger();
    assertAllSucceed(
        () -> units.run(() -> {
          cell(left).touch();
          awaitNextMillisecond();
          arrivals.countDown();
          until(() -> attempts.get() > 0);
          cell(right).touch();
          arrivals.countDown();
          until(() -> !lending.isActive());
          cell(neighbour).touch();
        }),
        () -> {
          until(() -> arrivals.getCount() < 2);
          cell(right).coordinate(code(() -> {
            attempts.incrementAndGet();
            cell(left).touch();
          }));
        },
        () -> {
          until(() -> arrivals.getCount() == 0);
          draining.drain().toCompletableFuture().join();
        });
    draining.resume();
    awaitBalance();

    assertCalls(2, 2);
  }

  @Test
  void a_unit_makes_way_for_a_call_that_keeps_its_coordinator_from_stopping() {
    AtomicBoolean first = new AtomicBoolean(true);
    AtomicBoolean lockedLeft = new AtomicBoolean();
    assertAllSucceed(
        () -> units.run(() -> {
          cell(right).touch();
          if (first.getAndSet(false)) {
            arrivals.countDown();
            until(() -> arrivals.getCount() == 0);
          }
          cell(left).touch();
          lockedLeft.set(true);
        }),
        () -> {
          until(() -> arrivals.getCount() == 1);
          node.restartChild("cell/" + right);
          cell(right).run(code(() -> {
            ChildContext stopping = ACTIVATIONS.get(right);
            THREADS.execute(() -> node.restartChild("cell/" + right));
            until(() -> !stopping.isActive());
            arrivals.countDown();
            until(lockedLeft::get);
            cell(left).touch();
          }));
        });

    assertCalls(2, 2);
  }

  @Test
  void old_outcomes_are_evicted_although_each_unit_reads_first() {
    cell(left).receipt("first");
    for (int number = 0; number < 60; number++) {
      String key = "key " + number;
      units.run(() -> {
        cell(left).calls();
        cell(left).receipt(key);
      });
    }
    assertThatThrownBy(() -> units.run(() -> {
          cell(left).calls();
          cell(left).receipt("first");
        }))
        .hasMessageContaining("SUPV03509");
  }

  @Test
  void an_exception_of_an_attempt_that_has_lost_its_locks_does_not_reach_the_caller() {
    AtomicInteger attempts = new AtomicInteger();

    units.run(() -> {
      int ofRight = cell(right).calls();
      if (attempts.incrementAndGet() == 1) {
        assertAllSucceed(() -> {
          node.restartChild("cell/" + right);
          units.run(() -> Stream.of(right, left).forEach(id -> cell(id).touch()));
        });
      }
      if (cell(left).calls() != ofRight) {
        throw new IllegalStateException("the cells differ, although one unit changes both");
      }
    });

    assertThat(attempts).hasValue(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "method",
        "creating method",
        "coordinator",
        "participant",
        "coordinator within a participant"
      })
  void an_exception_of_an_attempt_that_has_its_locks_ends_the_unit(String thrower) {
    AtomicInteger attempts = new AtomicInteger();
    String first = thrower.equals("creating method") ? idOn("b") : right;
    Runnable refusal = () -> {
      throw new IllegalStateException("refused");
    };

    assertThatThrownBy(() -> units.run(() -> {
          assertThat(attempts.incrementAndGet()).isOne();
          cell(first).touch();
          cell(left).touch();
          switch (thrower) {
            case "coordinator" -> cell(first).run(code(refusal));
            case "participant" -> cell(left).run(code(refusal));
            case "coordinator within a participant" ->
              cell(left).run(code(() -> cell(first).run(code(refusal))));
            default -> refusal.run();
          }
        }))
        .hasMessage("refused");
    assertCalls(0, 0);
  }
}
