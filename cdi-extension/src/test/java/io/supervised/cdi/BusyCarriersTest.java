package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Deadline;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.Run;
import io.supervised.SupervisedEntity;
import io.supervised.SupervisedException;
import io.supervised.engine.testing.TestPorts;
import io.supervised.launcher.Launcher;
import jakarta.annotation.PostConstruct;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes in a JVM with one carrier of virtual threads, which a computation or a class loader can take for good. */
@Tag("slow")
class BusyCarriersTest {

  private static final int MANY = 2_500;
  private static final CountDownLatch CARRIER_TAKEN = new CountDownLatch(1);
  private static final CompletableFuture<Void> RELEASED = new CompletableFuture<>();
  private static final AtomicInteger STARTED = new AtomicInteger();
  private static final AtomicInteger LOOPS = new AtomicInteger();

  /** A thread that initializes a class keeps its carrier while it waits, as one that computes does. */
  private static final class Carrier {
    static {
      CARRIER_TAKEN.countDown();
      RELEASED.join();
    }

    static void take() {}
  }

  @SupervisedEntity
  public static class Report {
    @Keep
    int pages;

    @PostConstruct
    void start() {
      STARTED.incrementAndGet();
    }

    public int add() {
      return ++pages;
    }

    @Deadline("10m")
    public int render() {
      Carrier.take();
      return pages;
    }

    @Deadline("10m")
    public int fetch() {
      RELEASED.join();
      return ++pages;
    }
  }

  @SupervisedEntity
  public static class Poller {
    @Keep
    int polls;

    @Run
    void poll() throws InterruptedException {
      LOOPS.incrementAndGet();
      new CountDownLatch(1).await();
    }

    public void wake() {}
  }

  @ParameterizedTest
  @ValueSource(strings = {"taken by the application", "taken by a call", "thousands block"})
  void a_node_needs_no_carrier_for_its_own_work(String scenario) {
    Launcher.Result result = Launcher.quickJvm(BusyCarriersTest.class, scenario, TestPorts.draw())
        .options(
            "-Xmx512m",
            "-Djdk.virtualThreadScheduler.parallelism=1",
            "-Djdk.virtualThreadScheduler.maxPoolSize=1")
        .run();

    assertThat(result.exitCode()).as(result.output()).isZero();
    assertThat(result.output()).contains("SUPV04830");
  }

  public static void main(String[] arguments) throws Exception {
    Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
      failure.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
    int port = Integer.parseInt(arguments[1]);
    switch (arguments[0]) {
      case "taken by the application" -> joinCallAndLeave(port);
      case "taken by a call" -> startAndExpire(port);
      default -> blockThousands(port);
    }
    Runtime.getRuntime().halt(0);
  }

  private static void joinCallAndLeave(int port) throws Exception {
    Thread.class.getMethod("startVirtualThread", Runnable.class).invoke(null, (Runnable)
        () -> Carrier.take());
    CARRIER_TAKEN.await();
    CompletableFuture<Void> done = CompletableFuture.runAsync(
        () -> {
          Application first = Application.start(port, Map.of(), Report.class);
          Entities<Report> reports =
              Application.start(port, Map.of(), Report.class).supervisor().entities(Report.class);
          IntStream.range(0, 20)
              .forEach(
                  id -> assertThat(reports.child(id).callAsync(Report::add)).succeedsWithin(SOON));
          first.close();
          IntStream.range(0, 20).forEach(id -> assertThat(reports.get(id).add()).isEqualTo(2));
        },
        task -> new Thread(task).start());
    assertThat(done).succeedsWithin(SOON.multipliedBy(3));
  }

  private static void startAndExpire(int port) throws Exception {
    Entities<Report> reports = Application.start(
            port, Map.of("supervised.threads", "virtual"), Report.class)
        .supervisor()
        .entities(Report.class);
    var _ = reports.child("long").callAsync(Report::render);
    CARRIER_TAKEN.await();

    assertThat(reports.child("other").within(Duration.ofSeconds(1)).callAsync(Report::add))
        .failsWithin(SOON)
        .withThrowableThat()
        .withCauseInstanceOf(SupervisedException.class);
    await().atMost(SOON).until(() -> STARTED.get() == 2);
  }

  private static void blockThousands(int port) {
    Application node = Application.start(port, Map.of(), Report.class, Poller.class);
    IntStream.range(0, MANY)
        .forEach(id -> node.supervisor().entities(Poller.class).get(id).wake());
    await().atMost(SOON).until(() -> LOOPS.get() == MANY);
    assertThat(Thread.getAllStackTraces()).as("platform threads").hasSizeLessThan(MANY / 2);

    Entities<Report> reports = node.supervisor().entities(Report.class);
    IntStream.range(0, MANY).forEach(id -> reports.get(id).add());
    List<CompletableFuture<Integer>> calls = IntStream.range(0, MANY)
        .mapToObj(id -> reports.child(id).callAsync(Report::fetch).toCompletableFuture())
        .toList();
    RELEASED.complete(null);
    assertThat(calls).allSatisfy(call -> assertThat(call).succeedsWithin(SOON).isEqualTo(2));
  }
}
