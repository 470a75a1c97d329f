package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.Creates;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.Durable;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Another caller deletes an entity while a call runs in which the entity deletes itself. Only one of them can end it. */
@Tag("nodes")
@Tag("gate")
class RacingDeletionsTest {

  private static final Semaphore ENTERED = new Semaphore(0);
  private static final Semaphore PROCEED = new Semaphore(0);
  private static final Semaphore OBSERVE = new Semaphore(0);
  private static Application application;
  private static Entities<Cart> carts;

  enum Outbox {
    EMPTY,
    EMPTIED_DURING_THE_CALL,
    WITH_AN_EVENT
  }

  record Filled() {}

  @ApplicationScoped
  static class Observer {
    void on(@Observes @Durable Filled event) {
      OBSERVE.acquireUninterruptibly();
    }
  }

  @SupervisedEntity
  static class Cart {
    @Inject
    ChildContext self;

    @Inject
    Entities<Cart> carts;

    @Inject
    @Durable
    Event<Filled> events;

    @Keep
    int items;

    @Creates
    void fill(boolean announced) {
      items++;
      if (announced) {
        events.fire(new Filled());
      }
    }

    boolean close(boolean commit) {
      ENTERED.release();
      PROCEED.acquireUninterruptibly();
      boolean deleted = carts.delete(self.id());
      if (!commit) {
        throw new IllegalStateException("declined");
      }
      return deleted;
    }
  }

  @SupervisedEntity(name = "stuck")
  static class Stuck {
    @Keep
    int calls;

    void hang() throws InterruptedException {
      ENTERED.release();
      new Semaphore(0).acquire();
    }
  }

  @BeforeAll
  static void start() {
    application = Application.start(
        TestPorts.draw(),
        Map.of(
            "supervised.call.deadline",
            SOON.toString(),
            "supervised.bean.stuck.shutdown-timeout",
            "100ms"),
        Stuck.class,
        Cart.class,
        Observer.class);
    carts = application.supervisor().entities(Cart.class);
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  @ParameterizedTest
  @EnumSource
  void the_other_caller_finds_no_entity_if_the_call_commits(Outbox outbox) throws Exception {
    assertThat(race("committed-" + outbox, outbox, true)).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void the_other_caller_deletes_it_if_the_call_rolls_back(Outbox outbox) throws Exception {
    assertThat(race("declined-" + outbox, outbox, false)).isTrue();
  }

  @Test
  void a_stuck_call_does_not_prevent_a_deletion() throws Exception {
    Entities<Stuck> entities = application.supervisor().entities(Stuck.class);
    var call = entities.child(1).runAsync(Stuck::hang);
    ENTERED.acquire();

    assertThat(entities.delete(1)).isTrue();
    assertThat(call).failsWithin(SOON).withThrowableOfType(ExecutionException.class);
  }

  /** Returns the result of the other caller's deletion. */
  private static boolean race(String id, Outbox outbox, boolean commit) throws Exception {
    carts.get(id).fill(outbox != Outbox.EMPTY);
    FutureTask<Boolean> call = new FutureTask<>(() -> {
      try {
        return carts.get(id).close(commit);
      } catch (IllegalStateException declined) {
        return false;
      }
    });
    new Thread(call).start();
    ENTERED.acquire();
    FutureTask<Boolean> deletion = new FutureTask<>(() -> carts.delete(id));
    Thread deleter = new Thread(deletion);
    deleter.start();
    await().atMost(SOON).until(() -> deleter.getState() == Thread.State.TIMED_WAITING);
    // The holder answers after it has received the deletion, which must not precede the call.
    boolean outlivedRequest = carts.ifExists(id).isPresent();
    if (outbox == Outbox.EMPTIED_DURING_THE_CALL) {
      OBSERVE.release();
    }
    PROCEED.release();

    assertThat(call.get(SOON.toSeconds(), SECONDS)).isEqualTo(commit);
    boolean deleted = deletion.get(SOON.toSeconds(), SECONDS);
    assertThat(carts.ifExists(id)).isEmpty();
    if (outbox == Outbox.WITH_AN_EVENT) {
      OBSERVE.release();
    }
    await().atMost(SOON).until(() -> OBSERVE.availablePermits() == 0);
    assertThat(outlivedRequest).isTrue();
    return deleted;
  }
}
