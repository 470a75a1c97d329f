package io.supervised.cdi.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.cdi.Application;
import io.supervised.cdi.NamedCode;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.entity.EntityRecord;
import io.supervised.engine.testing.TestPorts;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lookups of a unit take no lock, and the unit runs again unless their answers still hold at its end. */
@Tag("proves:units")
class OptimisticReadsTest {

  private static final Map<String, LiveChild> ACTIVE = new ConcurrentHashMap<>();

  private static Application application;

  private final String id = UUID.randomUUID().toString();
  private final Entities<Cell> cells = application.supervisor().entities(Cell.class);
  private final Units units = application.get(Units.class);
  private final Cell cell = cells.get(id);
  private final Cell other = cells.get(id + " other");

  record Content(int value) {}

  @SupervisedEntity
  static class Cell {
    @Inject
    Entities<Cell> cells;

    @Keep
    int value;

    @Inject
    ChildContext self;

    @PostConstruct
    void register() {
      ACTIVE.put(self.id(), (LiveChild) self);
    }

    int add(int amount) {
      value += amount;
      return value;
    }

    void close() {
      cells.delete(self.id());
    }

    int read(String id) {
      if (id.endsWith("invalid")) {
        throw new IllegalArgumentException(id);
      }
      return cells.read(id, Content.class).map(Content::value).orElse(-1);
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

  @BeforeAll
  static void start() {
    application = Application.start(
        TestPorts.draw(),
        Map.of("supervised.segments", "4", "supervised.call.deadline", "2m"),
        Cell.class,
        Units.class);
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  private int read() {
    return cells.read(id, Content.class).map(Content::value).orElse(-1);
  }

  private static void elsewhere(Runnable work) {
    CompletableFuture.runAsync(work, task -> new Thread(task).start()).join();
  }

  /** The answers of all attempts, if another thread works after the first answer. */
  private <V> List<V> answers(Supplier<V> lookup, Runnable meanwhile, Consumer<V> rest) {
    List<V> seen = new ArrayList<>();
    units.run(() -> {
      V answer = lookup.get();
      seen.add(answer);
      if (seen.size() == 1) {
        elsewhere(meanwhile);
      }
      rest.accept(answer);
    });
    return seen;
  }

  private <V> List<V> answers(Supplier<V> lookup, Runnable meanwhile) {
    return answers(lookup, meanwhile, any -> {});
  }

  @Test
  void a_creation_change_or_deletion_repeats_the_unit() {
    assertThat(answers(this::read, () -> cell.add(1))).containsExactly(-1, 1);
    assertThat(answers(this::read, () -> cell.add(1), cell::add)).containsExactly(1, 2);
    assertThat(answers(() -> other.read(id), () -> cell.add(1))).containsExactly(4, 5);
    assertThat(answers(this::read, () -> cells.delete(id))).containsExactly(5, -1);
  }

  @Test
  void so_does_a_change_that_is_reverted() {
    assertThat(answers(this::read, () -> {
          cell.add(1);
          cells.delete(id);
        }))
        .startsWith(-1, -1);
    cell.add(1);
    assertThat(answers(this::read, () -> Stream.of(1, -1).forEach(cell::add)))
        .containsExactly(1, 1);
  }

  @Test
  void other_calls_and_its_own_changes_do_not() {
    assertThat(answers(this::read, () -> {}, any -> cell.add(1))).containsExactly(-1);
    assertThat(answers(
            this::read, () -> units.run(() -> Stream.of(other, cell).forEach(each -> each.add(0)))))
        .containsExactly(1);
    assertThat(answers(() -> cells.ifExists(id).isPresent(), () -> cell.add(1)))
        .containsExactly(true);
  }

  @Test
  void an_exception_that_follows_from_an_outdated_answer_is_not_the_outcome() {
    assertThat(answers(this::read, () -> cell.add(1), value -> assertThat(value).isPositive()))
        .containsExactly(-1, 1);
    assertThat(answers(
            this::read, () -> cell.add(1), value -> other.read(value == 1 ? "invalid" : id)))
        .containsExactly(1, 2);
  }

  @Test
  void a_refused_creation_after_a_lookup_is_the_outcome() {
    assertThatThrownBy(() -> answers(this::read, () -> {}, any -> cell.read("invalid")))
        .hasMessage("invalid");
  }

  @Test
  void an_entity_that_the_unit_deletes_exists_until_the_commit() {
    units.run(() -> cell.add(1));

    assertThat(answers(this::read, () -> {}, any -> {
          cell.close();
          assertThat(ACTIVE.get(id).life().record()).isEqualTo(EntityRecord.RETAINED);
          elsewhere(() -> assertThat(cells.ifExists(id)).isPresent());
        }))
        .containsExactly(1);

    assertThat(cells.ifExists(id)).isEmpty();
  }

  @Test
  void a_participant_sees_the_changes_of_its_unit() {
    units.run(() -> assertThat(cell.add(1)).isEqualTo(other.read(id)));
    units.run(() -> {
      other.add(0);
      assertThat(cell.add(1)).isEqualTo(other.read(id));
    });
  }

  @Test
  void after_two_failed_checks_the_lookups_of_participants_lock_too() {
    cell.add(0);
    List<Integer> seen = new ArrayList<>();

    units.run(() -> {
      seen.add(other.read(id));
      if (!ACTIVE.get(id).commitContext().isLocked()) {
        elsewhere(() -> cell.add(1));
      }
    });

    assertThat(seen).containsExactly(0, 1, 2);
  }
}
