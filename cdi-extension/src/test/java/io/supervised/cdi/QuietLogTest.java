package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.DeliveryPolicy;
import io.supervised.Durability;
import io.supervised.Entities;
import io.supervised.Every;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.Run;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.engine.testing.TestPorts;
import io.supervised.launcher.Launcher;
import jakarta.inject.Inject;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The complete log of a JVM with default logging, including that of Infinispan and JGroups. */
@Tag("processes")
class QuietLogTest {

  private static final int JOBS = 12;
  private static final CountDownLatch RELEASED = new CountDownLatch(1);
  private static final CompletableFuture<Void> REPLY = new CompletableFuture<>();
  private static final Set<String> DONE = ConcurrentHashMap.newKeySet();
  private static final AtomicInteger FAILURES = new AtomicInteger();

  @TempDir
  private Path folder;

  public record Convert() {}

  public record Upload() {}

  public record Fail() {}

  @SupervisedEntity
  @DeliveryPolicy(backoff = "1h", maxBackoff = "1h")
  public static class Job {
    @Inject
    ChildContext self;

    @Keep
    boolean done;

    public void submit(Object work) {
      self.remind("work", Duration.ZERO, work);
    }

    @Receive
    void convert(Convert work) throws InterruptedException {
      RELEASED.await();
      done = DONE.add(self.id());
    }

    @Receive
    CompletionStage<Void> upload(Upload work) {
      return REPLY.thenRun(() -> done = DONE.add(self.id()));
    }

    @Receive
    void fail(Fail work) throws IOException {
      throw FAILURES.incrementAndGet() % 2 == 0
          ? new IOException("disk")
          : new EOFException("file");
    }

    public void touch() {}
  }

  @Supervised(durability = Durability.EACH_CALL)
  public static class Poller {
    @Keep
    int polls;

    @Every("100ms")
    void poll() {
      polls++;
    }

    @Run
    void listen() throws InterruptedException {
      new CountDownLatch(1).await();
    }
  }

  @Test
  @Tag("gate")
  void a_start_long_jobs_a_rolling_restart_and_a_stop_log_no_warning_and_no_stack_trace() {
    List<String> log = run("normal");

    // JGroups warns on a machine that has only loopback.
    assertThat(log)
        .noneMatch(line -> line.matches("(WARN|SEVERE|ERROR|\\s+at )(?!.*JGRP000026).*"));
    assertThat(log)
        .anyMatch(line -> line.contains("SUPV08868"))
        .noneMatch(line -> line.contains("SUPV00049"));
  }

  @Test
  void each_kind_of_failure_is_logged_once_with_the_frames_of_the_application() {
    List<String> log = run("failing");

    assertThat(log).filteredOn(line -> line.contains("SUPV03516")).hasSize(2);
    assertThat(log).filteredOn(line -> line.contains("Job.fail(")).hasSize(2);
    assertThat(log).filteredOn(line -> line.startsWith("\tat ")).hasSizeLessThan(10);
  }

  @Test
  void a_long_job_is_a_warning_once_it_holds_up_a_call() {
    assertThat(run("blocking"))
        .anyMatch(line -> line.matches("WARN.*SUPV00156.*"))
        .anyMatch(line -> line.contains("Job.convert("));
  }

  @Test
  void an_abandoned_stage_is_a_warning_without_a_stack_trace() {
    assertThat(run("abandoning"))
        .anyMatch(line -> line.matches("WARN.*SUPV08869.*"))
        .noneMatch(line -> line.startsWith("\tat "));
  }

  private List<String> run(String scenario) {
    Launcher.Result result = Launcher.quickJvm(
            QuietLogTest.class, scenario, TestPorts.draw(), folder)
        .options(
            "-Xmx384m",
            // for the JVM's own warnings about Infinispan, as troubleshooting.md says
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-Duser.language=en",
            "-Djava.util.logging.SimpleFormatter.format=%4$s %5$s%6$s%n")
        .run();
    assertThat(result.exitCode()).as(result.output()).isZero();
    return result.output().lines().toList();
  }

  public static void main(String[] arguments) {
    Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
      failure.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
    int port = Integer.parseInt(arguments[1]);
    Path stores = Path.of(arguments[2]);
    LogBook log = new LogBook("io.supervised");
    switch (arguments[0]) {
      case "normal" -> workAndRestart(port, stores, log);
      case "failing" -> {
        try (Application node = start(port, stores, 0)) {
          IntStream.range(0, 60).forEach(id -> jobs(node).get(id).submit(new Fail()));
          await().atMost(SOON).until(() -> FAILURES.get() == 60);
        }
      }
      case "abandoning" -> {
        try (Application node = start(port, stores, 0)) {
          jobs(node).get(0).submit(new Upload());
          awaitLine(log, "SUPV08868");
        }
      }
      default -> {
        Application node = start(port, stores, 0);
        jobs(node).get(0).submit(new Convert());
        awaitLine(log, "SUPV08868");
        var _ = jobs(node).child(0).within(SOON).runAsync(Job::touch);
        awaitLine(log, "SUPV00156");
        RELEASED.countDown();
        node.close();
      }
    }
    Runtime.getRuntime().halt(0);
  }

  private static void workAndRestart(int port, Path stores, LogBook log) {
    Deque<Application> nodes = new ArrayDeque<>();
    IntStream.range(0, 3).forEach(number -> nodes.add(start(port, stores, number)));
    IntStream.range(0, JOBS)
        .forEach(
            id -> jobs(nodes.element()).get(id).submit(id % 2 == 0 ? new Convert() : new Upload()));
    awaitLine(log, "SUPV08868");
    REPLY.complete(null); // a stop cannot interrupt a stage, and rightly warns if it abandons one
    for (int number = 0; number < 3; number++) {
      nodes.remove().close();
      nodes.add(start(port, stores, number));
    }
    RELEASED.countDown();
    await().atMost(SOON).until(() -> DONE.size() == JOBS);
    nodes.forEach(Application::close);
  }

  private static void awaitLine(LogBook log, String id) {
    await().atMost(SOON).until(() -> log.lines().stream().anyMatch(line -> line.contains(id)));
  }

  private static Entities<Job> jobs(Application node) {
    return node.supervisor().entities(Job.class);
  }

  private static Application start(int port, Path stores, int number) {
    return Application.start(
        port,
        Map.of(
            "supervised.node.name", "node-" + number,
            "supervised.store.path", stores.resolve("store-" + number).toString(),
            "supervised.lease.duration", "20s",
            "supervised.call.stuck-after", "2s",
            "supervised.bean.job.shutdown-timeout", "500ms"),
        Job.class,
        Poller.class);
  }
}
