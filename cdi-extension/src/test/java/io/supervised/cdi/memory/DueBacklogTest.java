package io.supervised.cdi.memory;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.DeliveryPolicy;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.cdi.Application;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.testing.TestPorts;
import jakarta.inject.Inject;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** More reminders are due than their bean may run, and than the index of their segment holds. */
@Tag("nodes")
@Tag("gate")
@Tag("proves:heap")
class DueBacklogTest {

  private static final int LETTERS = 700;
  private static final CompletableFuture<Void> PROVIDER = new CompletableFuture<>();
  private static final Queue<String> SENT = new ConcurrentLinkedQueue<>();
  private static final CompletableFuture<Void> RANG = new CompletableFuture<>();

  public record Due() {}

  @SupervisedEntity(maxActive = 10)
  @DeliveryPolicy(maxConcurrent = 2)
  public static class Letter {
    @Inject
    ChildContext self;

    @Keep
    boolean sent;

    public void post() {
      self.remind("send", Duration.ZERO, new Due());
    }

    @Receive
    public void send(Due due) {
      PROVIDER.join();
      sent = SENT.add(self.id());
    }
  }

  @SupervisedEntity(passivateAfter = "1s")
  public static class Alarm {
    @Inject
    ChildContext self;

    @Keep
    boolean rang;

    public void set() {
      self.remind("ring", Duration.ofSeconds(3), new Due());
    }

    @Receive
    public void ring(Due due) {
      rang = RANG.complete(null);
    }
  }

  @Test
  void they_wait_in_their_passivated_children_and_hold_up_no_other_bean(@TempDir Path store) {
    try (Application app = Application.start(
        TestPorts.draw(),
        Map.of("supervised.segments", "1", "supervised.store.path", store.toString()),
        Letter.class,
        Alarm.class)) {
      Supervisor node = app.supervisor();
      try {
        IntStream.range(0, LETTERS)
            .forEach(id -> node.entities(Letter.class).get(id).post());
        await().atMost(SOON).until(() -> node.countChildren() < 50);
        node.entities(Alarm.class).get(0).set();
        assertThat(RANG).succeedsWithin(SOON);
        assertThat(node.countChildren()).isLessThan(50);
      } finally {
        PROVIDER.complete(null);
      }
      await().atMost(SOON).until(() -> SENT.size() >= LETTERS);
      assertThat(SENT).hasSize(LETTERS).doesNotHaveDuplicates();
    }
  }

  @SupervisedEntity(maxActive = 10, passivateAfter = "1s")
  public static class Download {
    static final CountDownLatch ALL_RUNNING = new CountDownLatch(150);

    @Inject
    ChildContext self;

    @Keep
    boolean done;

    public void plan() {
      self.remind("fetch", Duration.ofHours(1), new Due());
    }

    @Receive
    public void fetch(Due due) throws InterruptedException {
      ALL_RUNNING.countDown();
      ALL_RUNNING.await();
      done = true;
    }
  }

  @Test
  void a_burst_of_slow_reminders_that_fits_runs_at_once_beyond_max_active() {
    try (Application app = Application.start(TestPorts.draw(), Map.of(), Download.class)) {
      ClusterSupervisor node = app.supervisor();
      LongStream.range(0, Download.ALL_RUNNING.getCount())
          .forEach(id -> node.entities(Download.class).get(id).plan());
      await().atMost(SOON).until(() -> node.countChildren() == 0);

      DeliveryControl.probe(node)
          .orElseThrow()
          .useClock(Clock.offset(Clock.systemUTC(), Duration.ofHours(1)));

      await().atMost(SOON).until(() -> {
        System.gc(); // the garbage of earlier and concurrent tests would count as a full heap
        return Download.ALL_RUNNING.await(1, TimeUnit.SECONDS);
      });
    }
  }
}
