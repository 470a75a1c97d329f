package io.supervised.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.SupervisedException;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@SupervisedCluster(nodes = 1, discovery = false, beans = RateLimits.class)
@Tag("proves:rate-limits")
class RateLimitsTest {

  private static final Rate THREE_A_DAY = new Rate(3, Duration.ofDays(1));
  private static final Duration LONG = Duration.ofMinutes(1);

  @Test
  void the_nodes_share_a_limit_that_survives_its_host(TestCluster cluster) {
    cluster.start();
    cluster.start();
    for (TestNode node : cluster.nodes()) {
      assertThat(node.get(RateLimits.class).tryAcquire("mail", THREE_A_DAY)).isZero();
    }
    TestNode host = cluster.nodeOf(RateLimitChild.BEAN + "-mail");
    RateLimits limits = cluster.another(host).get(RateLimits.class);
    host.kill();
    Duration wait = await()
        .atMost(LONG)
        .ignoreExceptionsInstanceOf(SupervisedException.class)
        .until(() -> limits.tryAcquire("mail", THREE_A_DAY), answered -> true);
    assertThat(wait).isGreaterThan(Duration.ofHours(23));
    assertThat(limits.tryAcquire("x".repeat(480), THREE_A_DAY)).isZero();
  }

  @Test
  void a_thread_waits_only_for_a_permit_that_is_free_in_time(TestCluster cluster)
      throws InterruptedException {
    RateLimits limits = cluster.node(0).get(RateLimits.class);
    for (int permit = 0; permit < 3; permit++) {
      assertThat(limits.tryAcquire("fast", new Rate(1, Duration.ofMillis(100)), LONG))
          .isTrue();
      assertThat(limits.tryAcquire("slow", THREE_A_DAY, Duration.ZERO)).isTrue();
    }
    assertThat(limits.tryAcquire("slow", THREE_A_DAY, Duration.ofHours(1))).isFalse();
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> limits.tryAcquire("slow", THREE_A_DAY, LONG))
        .isInstanceOf(InterruptedException.class);
  }

  @Test
  void invalid_arguments_are_refused(TestCluster cluster) {
    RateLimits limits = cluster.node(0).get(RateLimits.class);
    assertThatThrownBy(() -> Rate.perSecond(0)).hasMessageStartingWith("SUPV01440");
    assertThatThrownBy(() -> new Rate(1, Duration.ZERO)).hasMessageStartingWith("SUPV01440");
    assertThatThrownBy(() -> limits.tryAcquire("", THREE_A_DAY))
        .hasMessageStartingWith("SUPV01441");
    assertThatThrownBy(() -> limits.tryAcquire("a", THREE_A_DAY, null))
        .hasMessageStartingWith("SUPV01442");
  }
}
