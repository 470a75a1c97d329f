package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.DeliveryPolicy;
import io.supervised.Every;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.TimeLimit;
import io.supervised.TimeLimitExceededException;
import io.supervised.Undeliverable;
import io.supervised.engine.testing.TestPorts;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("proves:background-work")
@Tag("slow")
@Tag("gate")
class TimeLimitTest {

  private static final Map<String, List<String>> EVENTS = new ConcurrentHashMap<>();
  private static Application application;

  /** What a run does, which never completes by itself. */
  enum Conduct {
    THROWS_INTERRUPT,
    WRAPS_INTERRUPT,
    SWALLOWS_INTERRUPT,
    IGNORES_INTERRUPT,
    RETURNS_STAGE
  }

  record Job(Conduct conduct) {}

  record Quick() {}

  private static List<String> eventsOf(String child) {
    return EVENTS.computeIfAbsent(child, first -> new CopyOnWriteArrayList<>());
  }

  abstract static class Overrunning {
    @Inject
    ChildContext self;

    private final Semaphore closed = new Semaphore(0);

    CompletionStage<Void> overrun(Conduct conduct) throws InterruptedException {
      eventsOf(self.name()).add("run");
      if (conduct == Conduct.RETURNS_STAGE) {
        return new CompletableFuture<>();
      } else if (conduct == Conduct.IGNORES_INTERRUPT) {
        closed.acquireUninterruptibly();
        return null;
      }
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException stop) {
        Thread.currentThread().interrupt();
        if (conduct == Conduct.THROWS_INTERRUPT) {
          throw stop;
        } else if (conduct == Conduct.WRAPS_INTERRUPT) {
          throw new IllegalStateException(stop);
        }
      }
      return null;
    }

    @PreDestroy
    void close() {
      eventsOf(self.name()).add(self.stopReason().orElseThrow().name());
      closed.release();
    }
  }

  @DeliveryPolicy(maxAttempts = 2, backoff = "1ms")
  abstract static class Exporter extends Overrunning {
    @Keep
    private int changes;

    @Keep
    private String failure = "";

    void remind(Object job) {
      self.remind("job", Duration.ZERO, job);
    }

    void send(Child<?> receiver, Job job) {
      self.sendReliably(receiver, job);
    }

    @Receive
    @TimeLimit("${export.limit}")
    CompletionStage<Void> on(Job job) throws InterruptedException {
      changes++;
      return overrun(job.conduct());
    }

    @Receive
    @TimeLimit("1h")
    void on(Quick job) {
      changes++;
    }

    @Undeliverable
    void givenUp(Job job, Throwable cause) {
      failure = (cause instanceof TimeLimitExceededException ? "typed " : "") + cause.getMessage();
    }

    @ReadOnly
    int changes() {
      return changes;
    }

    @ReadOnly
    String failure() {
      return failure;
    }
  }

  @Supervised(onDemand = true)
  static class PlainExporter extends Exporter {}

  /** Only this bean has to outlast its shutdown timeout. */
  @Supervised(onDemand = true, shutdownTimeout = "100ms")
  static class StuckExporter extends Exporter {}

  @TimeLimit("50ms")
  abstract static class Poller extends Overrunning {
    @Every(value = "10ms", initialDelay = "0s")
    CompletionStage<Void> poll() throws InterruptedException {
      return overrun(Conduct.valueOf(self.name().substring("poller-".length())));
    }

    void begin() {}
  }

  @Supervised(onDemand = true)
  static class PlainPoller extends Poller {}

  @Supervised(onDemand = true, shutdownTimeout = "100ms")
  static class StuckPoller extends Poller {}

  @Supervised(onDemand = true)
  @TimeLimit("1ms")
  static class Unhurried {
    @Inject
    ChildContext self;

    @PostConstruct
    void begin() {
      self.schedule(Duration.ZERO, () -> {
        try {
          new CountDownLatch(1).await();
        } catch (InterruptedException stop) {
          eventsOf(self.name()).add("task interrupted");
        }
      });
    }

    @Every(value = "1h", initialDelay = "0s")
    @TimeLimit("off")
    void exempt() throws InterruptedException {
      eventsOf(self.name()).add("timer " + outlast());
    }

    @Receive
    String on(Quick job) throws InterruptedException {
      return outlast();
    }

    private static String outlast() throws InterruptedException {
      return new CountDownLatch(1).await(50, TimeUnit.MILLISECONDS) ? "released" : "completed";
    }
  }

  @Supervised
  static class Archive {
    static final CountDownLatch ANSWER = new CountDownLatch(1);

    void store() {
      try {
        ANSWER.await();
        eventsOf("archive").add("stored");
      } catch (InterruptedException stop) {
        eventsOf("archive").add("interrupted");
        throw new IllegalStateException(stop);
      }
    }

    void ping() {}
  }

  @Supervised(onDemand = true)
  static class Archiver {
    @Inject
    Archive archive;

    @Every(value = "1h", initialDelay = "0s")
    @TimeLimit("500ms")
    void archive() {
      try {
        archive.store();
      } finally {
        eventsOf("archiver").add("ended");
      }
    }

    void begin() {}
  }

  @BeforeAll
  static void start() {
    application = Application.start(
        TestPorts.draw(),
        Map.of("export.limit", "50ms"),
        PlainExporter.class,
        StuckExporter.class,
        PlainPoller.class,
        StuckPoller.class,
        Unhurried.class,
        Archive.class,
        Archiver.class);
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  private static <T> Child<T> child(Class<T> type, String name) {
    return application.get(Supervisor.class).child(type, name);
  }

  @ParameterizedTest
  @EnumSource
  void a_reminder_that_overruns_is_rolled_back_and_uses_up_its_attempts(Conduct conduct) {
    Class<? extends Exporter> bean =
        conduct == Conduct.IGNORES_INTERRUPT ? StuckExporter.class : PlainExporter.class;
    Child<? extends Exporter> exporter = child(bean, "exporter-" + conduct);

    exporter.run(each -> each.remind(new Job(conduct)));

    await().atMost(SOON).until(() -> exporter.call(Exporter::failure).contains("SUPV08862"));
    assertThat(exporter.call(Exporter::changes)).isZero();
    assertThat(eventsOf(exporter.name()))
        .isEqualTo(
            switch (conduct) {
              case IGNORES_INTERRUPT -> List.of("run", "CRASH", "run", "CRASH");
              case RETURNS_STAGE -> List.of("run", "RESTART", "run", "RESTART");
              default -> List.of("run", "run");
            });
  }

  @Test
  void the_sender_of_a_message_that_overruns_learns_why() {
    Child<PlainExporter> sender = child(PlainExporter.class, "sender");
    Child<PlainExporter> receiver = child(PlainExporter.class, "receiver");

    sender.run(each -> each.send(receiver, new Job(Conduct.WRAPS_INTERRUPT)));

    await().atMost(SOON).until(() -> sender.call(Exporter::failure).startsWith("typed SUPV08862"));
    assertThat(eventsOf("receiver")).containsExactly("run", "run");
    assertThat(receiver.call(Exporter::changes)).isZero();
  }

  @Test
  void a_reminder_within_its_limit_commits() {
    Child<PlainExporter> exporter = child(PlainExporter.class, "quick");

    exporter.run(each -> each.remind(new Quick()));

    await().atMost(SOON).until(() -> exporter.call(Exporter::changes) == 1);
  }

  @ParameterizedTest
  @EnumSource
  void a_timer_that_overruns_keeps_its_schedule(Conduct conduct) {
    String name = "poller-" + conduct;
    Class<? extends Poller> bean =
        conduct == Conduct.IGNORES_INTERRUPT ? StuckPoller.class : PlainPoller.class;

    child(bean, name).cast(Poller::begin);

    await().atMost(SOON).until(() -> eventsOf(name).size() >= 4);
    application.get(Supervisor.class).terminateChild(name);
    assertThat(eventsOf(name))
        .contains(
            switch (conduct) {
              case WRAPS_INTERRUPT, IGNORES_INTERRUPT -> "CRASH";
              case RETURNS_STAGE -> "RESTART";
              default -> "run";
            });
    if (conduct == Conduct.THROWS_INTERRUPT || conduct == Conduct.SWALLOWS_INTERRUPT) {
      assertThat(eventsOf(name)).doesNotContain("CRASH", "RESTART");
    }
  }

  @Test
  void the_limit_of_a_caller_does_not_interrupt_another_child_of_its_node() {
    application.get(Archive.class).ping();
    child(Archiver.class, "archiver").cast(Archiver::begin);
    await().atMost(SOON).until(() -> eventsOf("archiver").contains("ended"));

    Archive.ANSWER.countDown();

    application.get(Archive.class).ping();
    assertThat(eventsOf("archive")).doesNotContain("interrupted");
  }

  @Test
  void the_limit_of_a_bean_covers_its_tasks_but_no_call_and_no_exempt_method() throws Exception {
    String result = child(Unhurried.class, "unhurried").call(each -> each.on(new Quick()));

    assertThat(result).isEqualTo("completed");
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(eventsOf("unhurried"))
            .containsExactlyInAnyOrder("task interrupted", "timer completed"));
  }
}
