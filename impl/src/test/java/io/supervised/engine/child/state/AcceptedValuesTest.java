package io.supervised.engine.child.state;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Keep;
import io.supervised.Migration;
import io.supervised.SerializationException;
import io.supervised.engine.codec.RecordCheck;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;

/** What is accepted can be read again, and saving it changes no object of the application. */
@SuppressWarnings({
  "serial",
  "unchecked",
  "UnusedVariable",
  "UnusedMethod",
  "SameNameButDifferent",
  "ArrayRecordComponent"
})
class AcceptedValuesTest {

  static class Line {
    long price;
  }

  record Price(long total) {
    Price {
      total = total * 120 / 100;
    }
  }

  record Invoice(List<?> lines, long total) {
    Invoice {
      total = total * 120 / 100;
    }
  }

  record Stamped(List<Object> log) {
    Stamped {
      log.add("created");
    }
  }

  record Sealed(long total) implements Serializable {
    Sealed {
      total++;
    }
  }

  record Careful(String name, List<Line> lines, byte[] data, Line best, Set<String> tags) {
    Careful {
      name = name.strip();
      lines = new ArrayList<>(lines);
      data = data.clone();
      Line copy = new Line();
      copy.price = best.price;
      best = copy;
      tags = new TreeSet<>(tags);
    }
  }

  record Filled(List<Line> lines) {
    Filled {
      if (lines.isEmpty()) {
        throw new IllegalArgumentException();
      }
    }
  }

  record Ordinary(long id, double weight, String name, List<Line> lines, Line best) {
    Ordinary {
      requireNonNull(name, "name");
      requireNonNull(best);
      lines = List.copyOf(lines);
    }
  }

  record Swapped(int low, int high) {
    Swapped(int low, int high) {
      this.low = high;
      this.high = low;
    }
  }

  abstract static class Amount implements Serializable {
    abstract long cents();

    Object writeReplace() {
      return new Form(cents());
    }
  }

  static final class Small extends Amount {
    private final long cents;

    Small(long cents) {
      this.cents = cents;
    }

    @Override
    long cents() {
      return cents;
    }
  }

  record Form(long cents) implements Serializable {
    Object readResolve() {
      return cents < 0 ? new Stranger() : new Small(cents);
    }
  }

  static final class Stranger implements Serializable {
    Object readResolve() {
      return this;
    }
  }

  static class Custom implements Serializable {
    Object content;

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
      in.defaultReadObject();
      requireNonNull(content);
    }
  }

  static class Key {
    int id;

    @Override
    public int hashCode() {
      return id;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Key key && key.id == id;
    }
  }

  static class Guarded {
    Guarded() {
      throw new UnsupportedOperationException();
    }

    Guarded(int id) {}
  }

  static class Box {
    @Keep
    Object value;

    Box(Object value) {
      this.value = value;
    }

    void records(Price a, Invoice b, Stamped c, Sealed d, Careful e, Filled f) {}

    void others(Amount a, LongAdder b, Custom c, Key d, Guarded e) {}
  }

  private static <T> T stored(T value) throws Exception {
    return (T) Release.load(Release.save(new Box(value)), new Box("")).value;
  }

  private static void assertRefused(Object value, String message) {
    assertThatThrownBy(() -> Release.save(new Box(value)))
        .isInstanceOf(SerializationException.class)
        .hasMessageContaining(message);
  }

  private static Custom custom(Object content) {
    Custom custom = new Custom();
    custom.content = content;
    return custom;
  }

  @Test
  void every_record_is_checked_whatever_its_components() {
    assertRefused(List.of(new Price(0), new Price(100)), "SUPV04006: value[1]");
    assertRefused(new Invoice(List.of("tea"), 100), "SUPV04006: value");
    assertRefused(List.of(new Invoice(List.of(new Line()), 100)), "SUPV04006: value[0]");
    assertRefused(custom(new Price(100)), "SUPV04006: value -> content");
    assertRefused(custom(new Sealed(1)), "SUPV04006: value -> content");
  }

  @Test
  void a_constructor_never_runs_on_the_objects_of_the_application() {
    for (Object element : List.of("text", new Line())) {
      Stamped stamped = new Stamped(new ArrayList<>(List.of(element)));
      assertRefused(stamped, "SUPV04006");
      assertThat(stamped.log()).containsExactly(element, "created");
    }
  }

  @Test
  void a_record_that_its_constructor_would_now_reject_is_refused() {
    Filled filled = new Filled(new ArrayList<>(List.of(new Line())));
    filled.lines().clear();
    assertRefused(filled, "SUPV04006");
  }

  @Test
  void defensive_copies_and_normalization_are_accepted() throws Exception {
    Careful careful =
        new Careful(" a ", List.of(new Line()), new byte[] {1}, new Line(), Set.of("x", "y"));
    assertThat(stored(careful)).usingRecursiveComparison().isEqualTo(careful);
  }

  @Test
  void only_a_constructor_that_could_change_a_value_needs_the_check() {
    assertThat(List.of(Form.class, Ordinary.class))
        .noneMatch(type -> RecordCheck.of(type).isNeeded());
    assertThat(List.of(Price.class, Swapped.class, Filled.class, Stamped.class))
        .allMatch(type -> RecordCheck.of(type).isNeeded());
  }

  static class Before {
    record Total(List<String> lines, long cents, String currency) {}

    @Keep
    Total total = new Total(List.of(), 100, null);
  }

  static class After {
    record Total(List<String> lines, long cents, String currency) {
      Total {
        cents = Math.min(cents, 50);
        currency = currency == null ? "EUR" : currency;
      }
    }

    @Keep
    Total total;

    @Migration
    static void acceptLimit(int version, Map<String, Object> state) {}
  }

  @Test
  void a_restore_detects_a_changed_component_unless_a_migration_accepts_it() throws Exception {
    Before before = new Before();
    Snapshot saved = Release.save(before);
    assertThatThrownBy(() -> Release.load(saved, new After()))
        .hasMessageContainingAll("SUPV02000", "SUPV07302", "cents");
    assertThat(new Release<>(new After(), 1, Release.CURRENT)
            .restore(saved)
            .bean
            .total
            .cents())
        .isEqualTo(50);
    before.total = new Before.Total(List.of(), 20, null);
    assertThat(Release.load(Release.save(before), new After()).total.currency()).isEqualTo("EUR");
  }

  @Test
  void a_named_class_may_use_its_own_serial_proxy_from_level_4() throws Exception {
    assertThat(stored((Amount) new Small(5)).cents()).isEqualTo(5);
    LongAdder adder = new LongAdder();
    adder.add(3);
    assertThat(stored(adder).sum()).isEqualTo(3);
    assertThatThrownBy(new Release<>(new Box(adder), 0, () -> 3)::take)
        .hasMessageContaining("SUPV00335");
    assertRefused(new Stranger(), "SUPV00335");
  }

  @Test
  void what_reading_would_refuse_is_refused_when_it_is_written() {
    assertRefused(new Small(-1), "SUPV00335");
    assertRefused(custom(null), "SUPV00334");
    assertRefused(List.of(new Guarded(1)), "SUPV07301: value[0]");
    assertRefused(EnumSet.noneOf(Thread.State.class), "SUPV00335");
    Key changed = new Key();
    changed.id = 1;
    Set<Key> keys = new HashSet<>(Set.of(new Key(), changed));
    changed.id = 0;
    assertRefused(List.of(keys), "SUPV07301: value[0]");
  }

  @Test
  void saving_a_sublist_does_not_write_to_its_list() throws Exception {
    List<String> catalog = new CopyOnWriteArrayList<>(List.of("tea", "milk", "rice"));
    List<String> unrelated = catalog.subList(1, 3);
    List<Object> value = List.of(catalog.subList(0, 2), new CopyOnWriteArrayList<>(List.of("tea")));
    assertThat(stored(value)).isEqualTo(value);
    assertRefused(List.of(catalog.subList(0, 2), catalog), "SUPV04003: value[0]");
    assertThat(unrelated).containsExactly("milk", "rice"); // any write would have invalidated it
  }
}
