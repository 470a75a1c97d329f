package io.supervised.engine.child.state;

import static io.supervised.engine.child.state.Release.load;
import static io.supervised.engine.child.state.Release.save;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.FormerNames;
import io.supervised.Keep;
import io.supervised.Removed;
import io.supervised.engine.child.ledger.StoredValues;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A rename without {@code @FormerNames} is refused, and the changes that resemble one are not. */
@Tag("proves:lost-changes")
@SuppressWarnings("SameNameButDifferent") // as in two releases
class RenamedFieldsTest {

  static class Summed {
    @Keep
    long sum = 100;
  }

  static class Renamed {
    @Keep
    long balance;
  }

  static class Retyped {
    @Keep
    BigDecimal euros = BigDecimal.ZERO;
  }

  static class Inheriting extends Renamed {}

  static class Listing {
    @Keep
    List<Long> sums = List.of();
  }

  static class Wrapping {
    record Money(long cents) {}

    @Keep
    Money money = new Money(0);
  }

  static class Nesting {
    record Totals(long sum, int count) {}

    @Keep
    Totals totals = new Totals(0, 0);
  }

  @Test
  void a_renamed_field_does_not_begin_with_its_initial_value() throws Exception {
    Snapshot saved = save(new Summed());
    for (Object next : List.of(
        new Renamed(),
        new Retyped(),
        new Inheriting(),
        new Listing(),
        new Wrapping(),
        new Nesting())) {
      assertThatThrownBy(() -> load(saved, next), "%s", next.getClass())
          .hasMessageContainingAll(
              "SUPV02000",
              "@FormerNames(\"sum\")",
              "@Removed(\"sum\") to " + next.getClass().getName());
    }
  }

  static class TwoFields {
    @Keep
    long sum = 1;

    @Keep
    String note = "first";
  }

  static class BothRenamed {
    @Keep
    long total;

    @Keep
    String remark;
  }

  @Test
  void one_refusal_names_all_renamed_fields() throws Exception {
    Snapshot saved = save(new TwoFields());
    assertThatThrownBy(() -> load(saved, new BothRenamed()))
        .hasMessageContainingAll("@FormerNames(\"sum\")", "@FormerNames(\"note\")");
  }

  static class Cart {
    record Line(String article, int count) {}

    @Keep
    List<Line> lines = List.of(new Line("book", 2));
  }

  static class RenamedComponent {
    record Line(String article, int quantity) {}

    @Keep
    List<Line> lines = List.of();
  }

  static class MovedComponent {
    record Line(String article) {}

    @Keep
    List<Line> lines = List.of();

    @Keep
    int count;
  }

  static class RenamedList {
    @Keep
    List<Cart.Line> items = List.of();
  }

  @Test
  void a_rename_is_found_at_any_depth() throws Exception {
    Snapshot saved = save(new Cart());
    assertThatThrownBy(() -> load(saved, new RenamedComponent()))
        .hasMessageContainingAll(
            "'lines[0].count'", "'lines[0].quantity'", "RenamedComponent$Line");
    assertThatThrownBy(() -> load(saved, new MovedComponent()))
        .hasMessageContainingAll("'lines[0].count'", "'count'");
    assertThatThrownBy(() -> load(saved, new RenamedList()))
        .hasMessageContainingAll("'lines'", "'items'");
  }

  static class Labelled {
    @Keep
    String label = "new";
  }

  @Test
  void a_new_field_that_cannot_hold_the_removed_value_is_no_rename() throws Exception {
    Release<Labelled> next = new Release<>(new Labelled()).restore(save(new Summed()));

    assertThat(next.bean.label).isEqualTo("new");
    assertThat(StateJson.show(next.take())).contains("\"sum\":100");
  }

  static class LabelledAndCounted extends Labelled {
    @Keep
    long visits = 1;
  }

  @Test
  void a_field_can_be_added_once_a_release_has_saved_the_state_without_the_removed_one()
      throws Exception {
    Snapshot between = new Release<>(new Labelled()).restore(save(new Summed())).take();

    assertThat(load(between, new LabelledAndCounted()).visits).isOne();
  }

  @Removed("sum")
  static class Replaced {
    @Keep
    long visits = 1;
  }

  /** A state of {@link Replaced}. */
  private static final String WITH_REMOVAL =
      "2dn3ggKC2BhWhABlQEtlZXCBZnZpc2l0c4E6f/5BtBsAAAAAAAAAAQ==";

  @Test
  void a_declared_removal_allows_a_new_field_and_a_rollback() throws Exception {
    Summed old = new Summed();
    old.sum = 7;
    Release<Replaced> next = new Release<>(new Replaced()).restore(save(old));
    next.bean.visits++;
    Release<Summed> back = new Release<>(new Summed()).restore(next.take());

    assertThat(back.bean.sum).isEqualTo(7);
    assertThat(load(back.take(), new Replaced()).visits).isEqualTo(2);
    assertThat(Base64.getEncoder().encodeToString(save(new Replaced()).bytes()))
        .isEqualTo(WITH_REMOVAL);
    assertThat(load(new Snapshot(0, Base64.getDecoder().decode(WITH_REMOVAL)), new Summed()).sum)
        .as("a child that the later release has created")
        .isEqualTo(100);
  }

  static class ReplacedComponent {
    @Removed("count")
    @FormerNames("Line")
    record Item(String article, int discount) {}

    @Keep
    List<Item> lines = List.of();
  }

  @Test
  void a_declared_removal_loses_no_field_of_a_delivery() {
    byte[] stored = values(new Cart()).write(new Cart.Line("book", 2));
    List<String> lost = new ArrayList<>();

    assertThat(values(new ReplacedComponent())
            .readValue(renamed(stored, "$Cart$", "$Gone$"), lost::addAll))
        .isEqualTo(new ReplacedComponent.Item("book", 0));
    assertThat(lost).isEmpty();
  }

  private static StoredValues values(Object bean) {
    return new StoredValues(bean.getClass(), new Release<>(bean).codec);
  }

  private static byte[] renamed(byte[] stored, String name, String other) {
    return new String(stored, ISO_8859_1).replace(name, other).getBytes(ISO_8859_1);
  }

  static class Charging {
    sealed interface Entry {}

    record Charge(int cents) implements Entry {}

    @Keep
    Entry entry = new Charge(5);
  }

  static class Refunding {
    sealed interface Entry {}

    record Refund(int cents) implements Entry {}

    @Keep
    Entry entry = new Refund(0);
  }

  @Test
  void equal_fields_do_not_make_a_new_subclass_the_successor_of_a_removed_one() {
    assertThatThrownBy(() -> load(save(new Charging()), new Refunding()))
        .hasMessageContainingAll("SUPV02000", "$Charge", "@FormerNames");
  }

  static class OwnForms {
    static class Plain implements Serializable {
      private static final long serialVersionUID = 1;
      long cents = 5;

      private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
      }
    }

    static class Converting implements Serializable {
      private static final long serialVersionUID = 1;
      long total = 6;

      private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        ObjectInputStream.GetField fields = in.readFields();
        total = fields.get(fields.defaulted("total") ? "tally" : "total", 0L);
      }
    }

    @Removed("notes")
    static class Replacing implements Serializable {
      private static final long serialVersionUID = 1;
      long views = 7;

      private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
      }
    }

    @Keep
    Plain plain = new Plain();

    @Keep
    Converting converting = new Converting();

    @Keep
    Replacing replacing = new Replacing();
  }

  @Test
  void a_class_with_its_own_serial_form_must_convert_or_declare_a_replaced_field()
      throws Exception {
    byte[] saved = save(new OwnForms()).bytes();

    assertThatThrownBy(
            () -> load(new Snapshot(0, renamed(saved, "cents", "pence")), new OwnForms()))
        .hasMessageContainingAll("SUPV02000", "Plain.pence");
    OwnForms next = load(
        new Snapshot(0, renamed(renamed(saved, "total", "tally"), "views", "notes")),
        new OwnForms());
    assertThat(next.converting.total).isEqualTo(6);
    assertThat(next.replacing.views).isZero();
  }
}
