package io.supervised.junit;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.ChildSpec;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@SupervisedCluster(nodes = 2, discovery = false, beans = AdvanceTimeTest.Relay.class)
class AdvanceTimeTest {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final int HOPS = 20;

  /** Passes a countdown on until it reaches "relay-0". */
  @Supervised(onDemand = true, names = "relay-.+", passivateAfter = "1s")
  static class Relay {
    @Inject
    ChildContext self;

    @Inject
    Supervisor supervisor;

    @Keep
    private int received;

    void startAfter(Duration delay) {
      self.remind("start", delay, HOPS);
    }

    @Receive
    void pass(Integer hops) {
      received++;
      if (hops > 0) {
        self.sendReliably(supervisor.child(Relay.class, "relay-" + (hops - 1)), hops - 1);
      }
    }

    int received() {
      return received;
    }

    Instant now() {
      return self.now();
    }
  }

  @Test
  void it_returns_when_a_passivated_childs_reminder_has_had_all_its_effects(TestCluster cluster) {
    TestNode node = cluster.node(0);
    relay(node, "first").startAfter(HOUR.multipliedBy(2));
    await().atMost(SOON).until(() -> node.supervisor().isPassivated("relay-first"));

    cluster.advanceTime(HOUR);
    assertThat(relay(node, "0").received()).isZero();
    cluster.advanceTime(HOUR);
    assertThat(relay(node, "0").received()).isOne();

    assertThatThrownBy(() -> cluster.advanceTime(HOUR.negated()))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> cluster.advanceTime(Duration.ofSeconds(Long.MAX_VALUE)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void it_waits_for_a_failover_and_applies_to_later_nodes(TestCluster cluster) {
    Instant before = Instant.now();
    cluster.advanceTime(HOUR);
    TestNode late = cluster.start();
    late.supervisor()
        .startChild(
            ChildSpec.of(Relay.class).named("relay-late").onNode(late.name()).build());
    assertThat(relay(late, "late").now()).isAfter(before.plus(HOUR));
    relay(late, "late").startAfter(HOUR);

    late.cutOff();
    cluster.advanceTime(HOUR);

    assertThat(relay(cluster.node(0), "0").received()).isOne();
  }

  private static Relay relay(TestNode node, String id) {
    return node.supervisor().child(Relay.class, "relay-" + id).proxy();
  }
}
