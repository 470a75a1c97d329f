package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.UnaryOperator;

/** The state of a child follows each way in which its transaction can end. */
final class RollbackScenario {

  private RollbackScenario() {}

  /** Each argument runs {@code Payments.pay} with an ending on one of two nodes. */
  static void run(UnaryOperator<String> a, UnaryOperator<String> b) {
    assertThat(a.apply("insert")).isEqualTo("returned 1");
    for (UnaryOperator<String> caller : List.of(a, b)) {
      for (String ending : List.of("insert", "rollbackOn", "keepOn", "crash")) {
        assertThat(caller.apply(ending)).as(ending).isEqualTo("threw 1");
      }
      assertThat(caller.apply("setRollbackOnly")).isEqualTo("returned 1");
    }
    assertThat(a.apply("checked")).isEqualTo("threw 2");
    assertThat(b.apply("dontRollbackOn")).isEqualTo("threw 3");
    assertThat(a.apply("own")).isEqualTo("returned 4");
  }
}
