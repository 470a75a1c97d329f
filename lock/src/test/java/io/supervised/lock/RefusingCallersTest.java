package io.supervised.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Keep;
import io.supervised.OutcomeUnknownException;
import io.supervised.OverloadedException;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import jakarta.inject.Inject;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A refusal reaches the caller of an entity unchanged, unless the entity has got a permit or still holds a lock. */
@Tag("nodes")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {RateLimits.class, FencedLocks.class, RefusingCallersTest.Mailer.class})
class RefusingCallersTest {

  @SupervisedEntity
  public static class Mailer {
    @Inject
    RateLimits limits;

    @Inject
    FencedLocks locks;

    @Keep
    int sent;

    public void askAndRefuse() {
      sent++;
      throw new OverloadedException(
          "wait " + limits.tryAcquire("mail", new Rate(1, Duration.ofDays(1))));
    }

    public void lockAndRefuse(boolean release) throws InterruptedException {
      sent++;
      locks.tryLock("printer", Duration.ZERO).filter(hold -> release).ifPresent(Hold::close);
      throw new OverloadedException("busy");
    }
  }

  private static Mailer mailer(TestCluster cluster) {
    return cluster.node(0).get(Supervisor.class).entities(Mailer.class).get("one");
  }

  @Test
  void only_a_granted_permit_is_an_effect(TestCluster cluster) {
    assertThatThrownBy(mailer(cluster)::askAndRefuse)
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageStartingWith("SUPV01620");
    assertThatThrownBy(mailer(cluster)::askAndRefuse)
        .isInstanceOfSatisfying(
            OverloadedException.class,
            refusal -> assertThat(refusal.getSuppressed()).isEmpty());
  }

  @Test
  void only_a_lock_that_is_still_held_is_an_effect(TestCluster cluster) {
    Mailer mailer = mailer(cluster);
    assertThatThrownBy(() -> mailer.lockAndRefuse(true)).isInstanceOf(OverloadedException.class);
    assertThatThrownBy(() -> mailer.lockAndRefuse(false)).hasMessageStartingWith("SUPV01620");
    // The lock is denied now.
    assertThatThrownBy(() -> mailer.lockAndRefuse(false)).isInstanceOf(OverloadedException.class);
  }
}
