package io.supervised.tck;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.UnaryOperator;

/** Units of work and unique values, seen from two nodes. Each argument runs {@code SavingsOffice.perform} on one of them. No scenario leaves an entity behind. */
public final class UnitScenario {

  private UnitScenario() {}

  /** The method of an entity begins the units. */
  public static void ofEntity(UnaryOperator<String> a, UnaryOperator<String> b) {
    transfers("byEntity", a, b);
  }

  /** The method of an ordinary bean begins the units. */
  public static void ofBean(UnaryOperator<String> a, UnaryOperator<String> b) {
    transfers("byBean", a, b);
  }

  private static void transfers(String kind, UnaryOperator<String> a, UnaryOperator<String> b) {
    String payer = kind + "-payer";
    String payee = kind + "-payee";
    String both = payer + "/" + payee;
    assertThat(a.apply("open/" + payer + "/100")).isEqualTo("done");
    assertThat(b.apply("open/" + payee + "/0")).isEqualTo("done");

    for (UnaryOperator<String> node : List.of(a, b)) {
      assertThat(node.apply(kind + "/" + both + "/30")).isEqualTo("done");
      assertThat(node.apply(kind + "/" + both + "/71")).isEqualTo("overdrawn");
      assertThat(node.apply(kind + "/" + payer + "/nobody/1")).isEqualTo("absent");
      assertThat(node.apply("nested/" + payee + "/0")).isEqualTo("caught");
      assertThat(node.apply("nested/" + payee + "/5")).isEqualTo("overdrawn");
    }

    for (UnaryOperator<String> node : List.of(a, b)) {
      assertThat(node.apply("balances/" + both)).isEqualTo("[40, 60]");
    }
    assertThat(a.apply("delete/" + payer)).isEqualTo("true");
    assertThat(b.apply("delete/" + payee)).isEqualTo("true");
  }

  /** A value has one owner, until that changes it or is deleted. */
  public static void uniqueValues(UnaryOperator<String> a, UnaryOperator<String> b) {
    assertThat(a.apply("open/first/0")).isEqualTo("done");
    assertThat(b.apply("open/second/0")).isEqualTo("done");
    assertThat(a.apply("rename/first/holiday")).isEqualTo("done");
    for (UnaryOperator<String> node : List.of(a, b)) {
      assertThat(node.apply("rename/second/holiday")).isEqualTo("duplicate alias");
      assertThat(node.apply("alias/second")).as("after the rollback").isEqualTo("null");
    }

    assertThat(b.apply("rename/first/pension")).isEqualTo("done");
    assertThat(a.apply("rename/second/holiday")).as("after a change").isEqualTo("done");
    assertThat(a.apply("delete/first")).isEqualTo("true");
    assertThat(b.apply("rename/second/pension")).as("after a deletion").isEqualTo("done");
    assertThat(b.apply("delete/second")).isEqualTo("true");
  }
}
