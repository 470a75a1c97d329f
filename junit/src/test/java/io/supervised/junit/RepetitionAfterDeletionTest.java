package io.supervised.junit;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.OutcomeUnknownException;
import io.supervised.SupervisedEntity;
import io.supervised.spi.ValueAdapter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node repeats a keyed call after a failover, but a deletion may have taken the receipt of its first attempt. */
@Tag("nodes")
@Tag("gate")
@SupervisedCluster(
    discovery = false,
    beans = {RepetitionAfterDeletionTest.Till.class, RepetitionAfterDeletionTest.LostReply.class},
    settings = "supervised.segments=16")
class RepetitionAfterDeletionTest {
  private static final AtomicBoolean HOLDING = new AtomicBoolean(true);
  private static final Semaphore HELD = new Semaphore(0);
  private static final Semaphore KILLED = new Semaphore(0);
  private static volatile BooleanSupplier deleted;

  @SupervisedEntity
  static class Till {
    @Inject
    ChildContext self;

    @Inject
    Entities<Till> tills;

    @Keep
    private int cash;

    void add(int amount) {
      cash += amount;
    }

    int addSlowly(@IdempotencyKey String key, int amount) {
      holdUntilKilled();
      return cash += amount;
    }

    Total close(@IdempotencyKey String key) {
      tills.delete(self.id());
      return new Total(cash);
    }
  }

  record Total(int cash) {}

  /** The holder serializes the result for the receipt, and after the commit for the reply. */
  @ApplicationScoped
  static class LostReply implements ValueAdapter<Total, Integer> {
    @Override
    public Integer toStored(Total total) {
      if (HOLDING.get() && deleted.getAsBoolean()) {
        holdUntilKilled();
      }
      return total.cash();
    }

    @Override
    public Total fromStored(Integer cash) {
      return new Total(cash);
    }
  }

  private static void holdUntilKilled() {
    if (HOLDING.get()) {
      HELD.release();
      KILLED.acquireUninterruptibly();
    }
  }

  @Test
  void a_repetition_runs_only_on_an_entity_that_is_older_than_its_call(TestCluster cluster)
      throws Exception {
    Entities<Till> tills = cluster.node(0).supervisor().entities(Till.class);
    TestNode holder = cluster.node(2);
    int living = createOn(holder, cluster, tills, 0);
    int closed = createOn(holder, cluster, tills, living + 1);
    deleted = () -> tills.ifExists(closed).isEmpty();
    CompletableFuture<Integer> addition =
        tills.child(living).callAsync(till -> till.addSlowly("key", 1)).toCompletableFuture();
    CompletableFuture<Total> closing =
        tills.child(closed).callAsync(till -> till.close("key")).toCompletableFuture();
    assertThat(HELD.tryAcquire(2, 1, MINUTES)).isTrue();

    HOLDING.set(false);
    holder.kill();
    KILLED.release(2);

    assertThat(addition.get(2 * SOON.toSeconds(), SECONDS)).isEqualTo(6);
    assertThat(closing)
        .failsWithin(2 * SOON.toSeconds(), SECONDS)
        .withThrowableThat()
        .havingCause()
        .isInstanceOf(OutcomeUnknownException.class)
        .withMessageContaining("SUPV01649");
  }

  private static int createOn(
      TestNode node, TestCluster cluster, Entities<Till> tills, int firstId) {
    for (int id = firstId; ; id++) {
      tills.get(id).add(5);
      if (cluster.nodeOf(tills.child(id).name()).equals(node)) {
        return id;
      }
    }
  }
}
