package io.supervised.engine.admin;

import static io.supervised.engine.admin.ChildCounter.isUnavailable;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.Token;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ChildCounterTest {

  @Test
  void a_starting_child_is_unavailable_only_after_a_failure_or_a_long_time() {
    Instant now = Instant.EPOCH;
    ClusterNode node = new ClusterNode("north", new UUID(0, 1));
    ChildInfo cart =
        new ChildInfo("cart", "cart", ChildState.STARTING, node, new Token(1, "p", 1, 0), 0, now);

    assertThat(isUnavailable(cart, now.plusSeconds(1))).isFalse();
    assertThat(isUnavailable(cart, now.plusSeconds(11))).isTrue();
    assertThat(isUnavailable(cart.because("no connection"), now)).isTrue();
    assertThat(isUnavailable(cart.in(ChildState.GIVEN_UP), now)).isTrue();
    assertThat(isUnavailable(cart.in(ChildState.ACTIVE).because("crashed"), now.plusSeconds(11)))
        .isFalse();
  }
}
