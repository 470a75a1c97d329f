package io.supervised.engine.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Receive;
import io.supervised.engine.base.stub.StubClass;
import io.supervised.engine.child.ledger.Receivers;
import java.io.Serializable;
import org.junit.jupiter.api.Test;

class ReceiversTest {

  static class Taking {

    @Receive
    void number(int number) {}

    @Receive
    void flag(boolean flag) {}

    @Receive
    void comparable(Comparable<?> one) {}

    @Receive
    void serializable(Serializable other) {}
  }

  private final Receivers receivers = Receivers.of(
      Taking.class,
      StubClass.of(Taking.class).methods(),
      method -> CallPlan.of(Taking.class, Taking.class, method).receives());

  @Test
  void a_method_with_a_primitive_parameter_takes_its_box() {
    assertThat(receivers.find(5).getName()).isEqualTo("number");
    assertThat(receivers.find(true).getName()).isEqualTo("flag");
  }

  @Test
  void a_message_that_matches_two_equally_specific_methods_is_refused() {
    assertThatThrownBy(() -> receivers.find("text"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("SUPV00193")
        .hasMessageContaining("Comparable")
        .hasMessageContaining("Serializable");
  }
}
