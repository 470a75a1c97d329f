package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.Durable;
import io.supervised.event.EntityEnded;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An entity stops before its deletion has had its turn. The holder knows that nothing has happened. */
@Tag("nodes")
@Tag("gate")
class PostponedDeletionTest {

  /** More than an entry remembers. */
  private static final int DELETIONS = 10;

  private static final AtomicInteger ENDS = new AtomicInteger();
  private static volatile LiveChild called;

  @SupervisedEntity
  static class Printer {
    @Inject
    ChildContext self;

    @Keep
    int pages;

    int print() {
      called = (LiveChild) self;
      return ++pages;
    }
  }

  @ApplicationScoped
  static class Observer {
    void onEnded(@Observes @Durable EntityEnded event) {
      ENDS.incrementAndGet();
    }
  }

  @Test
  void the_deletion_succeeds_however_often_the_id_was_deleted_before() {
    try (Application application = Application.start(
        TestPorts.draw(),
        Map.of("supervised.call.deadline", SOON.toString()),
        Printer.class,
        Observer.class)) {
      Entities<Printer> printers = application.supervisor().entities(Printer.class);
      for (int round = 0; round < DELETIONS; round++) {
        assertThat(printers.get(1).print()).isOne();
        assertThat(called.holdForStop()).succeedsWithin(SOON);
        FutureTask<Boolean> deletion = new FutureTask<>(() -> printers.delete(1));
        new Thread(deletion).start();
        await().atMost(SOON).until(() -> called.calls().waiting() > 0);

        application.supervisor().restartChild(called.name());

        assertThat(deletion).succeedsWithin(SOON).isEqualTo(true);
      }
      await().atMost(SOON).until(() -> ENDS.get() >= DELETIONS);
    }
  }
}
