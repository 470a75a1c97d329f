package io.supervised.cdi.transaction;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Deadline;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.OutcomeUnknownException;
import io.supervised.OverloadedException;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.UnitAbortedException;
import io.supervised.UnitOfWork;
import io.supervised.cdi.Application;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A unit that runs once waits for its locks, and fails without effect if it must be rolled back. It has two nodes. */
@Tag("nodes")
@Tag("gate")
@Tag("proves:units")
class WaitingUnitsTest {

  private static final Map<String, Consumer<Entities<Cell>>> CODE = new ConcurrentHashMap<>();
  private static final ExecutorService THREADS = Executors.newCachedThreadPool();
  private static List<Application> nodes;

  private final String left = idOn("a");
  private final String right = idOn("b");
  private final AtomicInteger runs = new AtomicInteger();

  /** Counts its committed calls, which run the code that a test has registered. */
  @SupervisedEntity
  public static class Cell {
    @Inject
    Entities<Cell> cells;

    @Keep
    int calls;

    public void touch() {
      calls++;
    }

    @ReadOnly
    public int calls() {
      return calls;
    }

    public void run(String code) {
      CODE.get(code).accept(cells);
    }

    @ReadOnly
    public void runReadOnly(String code) {
      run(code);
    }

    @UnitOfWork(repeat = false)
    public void once(String code) {
      run(code);
    }
  }

  @ApplicationScoped
  public static class Units {
    @Inject
    Entities<Cell> cells;

    @UnitOfWork
    public void repeatable(String code) {
      CODE.get(code).accept(cells);
    }

    @UnitOfWork(repeat = false)
    public void once(String code) {
      CODE.get(code).accept(cells);
    }

    @UnitOfWork
    public void with(Consumer<Entities<Cell>> work) {
      work.accept(cells);
    }

    @UnitOfWork
    public void consuming(Queue<String> codes) {
      CODE.get(codes.remove()).accept(cells);
    }

    @UnitOfWork
    @Deadline("300ms")
    public void briefly(Consumer<Entities<Cell>> work) {
      work.accept(cells);
    }
  }

  /** Why a unit runs once, and how its failure says that. */
  enum Reason {
    ANNOTATION("once() has repeat = false"),
    ANNOTATION_OF_ENTITY("once() has repeat = false"),
    LAMBDA("parameter 1 (Consumer"),
    CHANGED_ARGUMENT("parameter 1 (Queue"),
    NESTED_UNIT("once() has repeat = false");

    final String text;

    Reason(String text) {
      this.text = text;
    }

    void run(Consumer<Entities<Cell>> body) {
      Units units = nodes.get(0).get(Units.class);
      switch (this) {
        case ANNOTATION -> units.once(code(body));
        case ANNOTATION_OF_ENTITY -> cell(idOn("b")).once(code(body));
        case LAMBDA -> units.with(body);
        case CHANGED_ARGUMENT -> units.consuming(new ArrayDeque<>(List.of(code(body))));
        case NESTED_UNIT -> units.repeatable(code(cells -> units.once(code(body))));
      }
    }
  }

  private static Application start(int port, String name, Map<String, String> further) {
    Map<String, String> settings = new HashMap<>(further);
    settings.putAll(Map.of(
        "supervised.node.name",
        name,
        "supervised.segments",
        "8",
        "supervised.call.deadline",
        "10m"));
    return Application.start(port, settings, Cell.class, Units.class);
  }

  @BeforeAll
  static void start() {
    int port = TestPorts.draw();
    nodes = Stream.of("a", "b").map(name -> start(port, name, Map.of())).toList();
    until(() -> TestNodes.areBalanced(supervisors()));
  }

  @AfterAll
  static void stop() {
    THREADS.shutdownNow();
    nodes.forEach(Application::close);
  }

  private static List<ClusterSupervisor> supervisors() {
    return nodes.stream().map(Application::supervisor).toList();
  }

  private static Cell cell(String id) {
    return nodes.get(0).supervisor().entities(Cell.class).get(id);
  }

  private static Units unitsOnSecondNode() {
    return nodes.get(1).get(Units.class);
  }

  private static String idOn(String host) {
    return Stream.generate(() -> UUID.randomUUID().toString())
        .filter(id -> supervisors()
            .get(0)
            .nodeFor("cell/" + id)
            .filter(at -> at.name().equals(host))
            .isPresent())
        .findFirst()
        .orElseThrow();
  }

  private static String code(Consumer<Entities<Cell>> body) {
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

  private static void awaitCallerOf(String id) {
    until(() -> supervisors().stream()
        .flatMap(node ->
            DeliveryControl.node(node)
                .orElseThrow()
                .parts()
                .children
                .host
                .activationOf("cell/" + id)
                .stream())
        .anyMatch(child -> child.mailbox().hasWaitingCall()));
  }

  /** A repeatable unit that holds an entity, and is older than all that follow. */
  private static final class Holder {
    private final CompletableFuture<Consumer<Entities<Cell>>> rest = new CompletableFuture<>();
    private final Future<?> unit;

    Holder(Units units, String id) {
      CompletableFuture<Long> held = new CompletableFuture<>();
      unit = THREADS.submit(() -> units.repeatable(code(cells -> {
        cells.get(id).touch();
        held.complete(System.currentTimeMillis());
        rest.join().accept(cells);
      })));
      assertThat(held).succeedsWithin(SOON);
      until(() -> System.currentTimeMillis() > held.join());
    }

    void commitAfter(Consumer<Entities<Cell>> calls) {
      rest.complete(calls);
      assertThat(unit).succeedsWithin(SOON);
    }

    void commit() {
      commitAfter(cells -> {});
    }
  }

  private void touchBoth(Entities<Cell> cells) {
    runs.incrementAndGet();
    cells.get(left).touch();
    cells.get(right).touch();
  }

  private void assertCalls(int ofLeft, int ofRight) {
    assertThat(List.of(cell(left).calls(), cell(right).calls())).containsExactly(ofLeft, ofRight);
  }

  private void assertAborted(Future<?> unit, String text) {
    assertThat(unit)
        .failsWithin(SOON)
        .withThrowableThat()
        .havingCause()
        .isExactlyInstanceOf(UnitAbortedException.class)
        .withMessageContainingAll("SUPV08610", text);
    assertThat(runs).hasValue(1);
  }

  @ParameterizedTest
  @EnumSource
  void it_waits_for_an_older_unit(Reason reason) {
    Holder older = new Holder(unitsOnSecondNode(), right);
    Future<?> unit = THREADS.submit(() -> reason.run(this::touchBoth));
    awaitCallerOf(right);

    older.commit();

    assertThat(unit).succeedsWithin(SOON);
    assertThat(runs).hasValue(1);
    assertCalls(1, 2);
  }

  @ParameterizedTest
  @EnumSource
  void the_younger_unit_of_a_deadlock_fails_without_effect(Reason reason) {
    Holder older = new Holder(unitsOnSecondNode(), right);
    Future<?> unit = THREADS.submit(() -> reason.run(this::touchBoth));
    awaitCallerOf(right);

    older.commitAfter(cells -> cells.get(left).touch());

    assertAborted(unit, reason.text);
    assertCalls(1, 1);
  }

  @Test
  void only_the_youngest_of_three_units_fails_although_their_participants_wait() {
    List<String> ring = List.of(left, right, idOn("b"));
    CountDownLatch locked = new CountDownLatch(ring.size());
    List<Future<?>> units = IntStream.range(0, ring.size())
        .<Future<?>>mapToObj(at -> {
          String next = ring.get((at + 1) % ring.size());
          Future<?> unit =
              THREADS.submit(() -> nodes.get(at % 2).get(Units.class).with(cells -> {
                cells.get(ring.get(at)).touch();
                locked.countDown();
                until(() -> locked.getCount() == 0);
                cells.get(idOn("a")).run(code(inner -> inner.get(next).touch()));
              }));
          until(() -> locked.getCount() < ring.size() - at);
          long begun = System.currentTimeMillis();
          until(() -> System.currentTimeMillis() > begun);
          return unit;
        })
        .toList();

    assertThat(units.getLast())
        .failsWithin(SOON)
        .withThrowableThat()
        .withCauseInstanceOf(UnitAbortedException.class);
    assertThat(units.subList(0, 2)).allSatisfy(unit -> assertThat(unit).succeedsWithin(SOON));
    assertCalls(1, 2);
  }

  @Test
  void it_waits_behind_an_ordinary_call_until_that_closes_a_cycle() {
    String held = idOn("a");
    Holder older = new Holder(unitsOnSecondNode(), held);
    Future<?> call = THREADS.submit(() -> cell(right).run(code(cells -> {
      cells.get(held).touch();
      cells.get(left).touch();
    })));
    awaitCallerOf(held);
    Future<?> unit = THREADS.submit(() -> Reason.LAMBDA.run(this::touchBoth));
    awaitCallerOf(right);
    // Several probes find that the unit waits for an older one, which is no deadlock.
    await().during(Duration.ofMillis(500)).atMost(SOON).until(() -> !unit.isDone());

    older.commit();

    assertAborted(unit, Reason.LAMBDA.text);
    assertThat(call).succeedsWithin(SOON);
    assertCalls(1, 0);
  }

  @ParameterizedTest
  @EnumSource
  void it_fails_without_effect_if_it_loses_a_participant(Reason reason) {
    cell(left).calls();
    assertAborted(
        THREADS.submit(() -> reason.run(cells -> {
          touchBoth(cells);
          assertThat(THREADS.submit(() -> supervisors().get(0).restartChild("cell/" + left)))
              .succeedsWithin(SOON);
          cells.get(left).touch();
        })),
        reason.text);
    assertCalls(0, 0);
  }

  @Test
  void neither_its_deadline_nor_an_overload_invites_a_blind_retry() {
    Holder older = new Holder(unitsOnSecondNode(), right);
    assertAborted(
        THREADS.submit(() -> unitsOnSecondNode().briefly(this::touchBoth)), Reason.LAMBDA.text);
    older.commit();
    Consumer<Entities<Cell>> overloaded = cells -> {
      throw new OverloadedException("full");
    };

    assertThatThrownBy(() -> Reason.CHANGED_ARGUMENT.run(overloaded))
        .isInstanceOf(UnitAbortedException.class)
        .hasCauseInstanceOf(OverloadedException.class);
    assertThatThrownBy(() -> unitsOnSecondNode().repeatable(code(overloaded)))
        .isInstanceOf(OverloadedException.class);
    assertCalls(0, 1);
  }

  @Test
  void its_lookups_lock_even_an_absent_entity() {
    List<Future<?>> units = IntStream.range(0, 8)
        .<Future<?>>mapToObj(at ->
            THREADS.submit(() -> nodes.get(at % 2).get(Units.class).with(cells -> {
              if (cells.ifExists(left).isEmpty()) {
                cells.get(left).touch();
              }
              cells.get(right).touch();
            })))
        .toList();

    assertThat(units).allSatisfy(unit -> assertThat(unit).succeedsWithin(SOON));
    assertCalls(1, 8);
  }

  @Test
  void a_participant_that_must_run_once_needs_a_unit_that_does() {
    Consumer<Entities<Cell>> body = cells -> cells.get(idOn("b")).once(code(this::touchBoth));

    assertThatThrownBy(() -> unitsOnSecondNode().repeatable(code(body)))
        .hasMessageStartingWith("SUPV08257");
    Reason.ANNOTATION.run(body);

    assertThat(runs).hasValue(1);
    assertCalls(1, 1);
  }

  @Test
  void below_the_format_level_a_conflict_ends_it_and_a_read_counts_as_an_effect() {
    try (Application pinned =
        start(TestPorts.draw(), "old", Map.of("supervised.cluster.format-level", "8"))) {
      Holder older = new Holder(pinned.get(Units.class), right);
      assertAborted(
          THREADS.submit(() -> pinned.get(Units.class).with(this::touchBoth)), "SUPV08200");
      older.commit();

      assertThatThrownBy(() -> pinned
              .supervisor()
              .entities(Cell.class)
              .get(left)
              .run(code(cells -> {
                cells.get(right).calls();
                throw new OverloadedException("full");
              })))
          .isInstanceOf(OutcomeUnknownException.class);
    }
  }

  @Test
  void a_read_only_method_on_another_node_reports_its_change_of_a_third_entity() {
    String third = idOn("a");
    Consumer<Consumer<Entities<Cell>>> readThenRefuse = read -> cell(left).run(code(cells -> {
      cells.get(right).runReadOnly(code(read));
      throw new OverloadedException("full");
    }));

    assertThatThrownBy(() -> readThenRefuse.accept(cells -> cells.get(third).calls()))
        .isInstanceOf(OverloadedException.class);
    assertThatThrownBy(() -> readThenRefuse.accept(cells -> cells.get(third).touch()))
        .isInstanceOf(OutcomeUnknownException.class);
  }
}
