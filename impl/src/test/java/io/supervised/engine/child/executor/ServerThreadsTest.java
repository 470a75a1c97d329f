package io.supervised.engine.child.executor;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.testing.LogCapture;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests when managed threads are used, and the fallback for tasks that they do not run. */
class ServerThreadsTest {

  private static final ClassLoader LOADER = ServerThreadsTest.class.getClassLoader();

  private final LogCapture log = new LogCapture();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final ExecutorService submitter =
      Executors.newSingleThreadExecutor(task -> new Thread(task, "handing"));
  private final AtomicInteger fallbackThreads = new AtomicInteger();
  private final Executor fallback =
      task -> new Thread(task, "own-" + fallbackThreads.incrementAndGet()).start();
  private final CountDownLatch end = new CountDownLatch(1);

  @AfterEach
  void end() {
    end.countDown();
    log.close();
    timer.shutdownNow();
    submitter.shutdownNow();
  }

  @Test
  void managed_threads_are_used_only_once_the_server_runs_tasks() {
    try (FakeServer server = new FakeServer(1)) {
      ServerThreads threads = serverThreads(server);
      assertThat(threadOf(threads)).startsWith("own-");
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(server.accepted).as("the probe").hasValue(1));
      assertThat(threadOf(threads)).startsWith("own-");
      assertThat(server.accepted).as("the probe alone").hasValue(1);
      server.start();
      await().atMost(SOON).untilAsserted(() -> assertThat(threadOf(threads)).isEqualTo("server-1"));
      assertThat(logged(server.name)).isEmpty();
    }
  }

  @Test
  void after_a_rejection_tasks_run_on_the_fallback_until_the_server_accepts_tasks_again() {
    try (FakeServer server = FakeServer.started(1)) {
      ServerThreads threads = usableServerThreads(server);
      server.rejects.set(true);
      assertThat(threadOf(threads)).startsWith("own-");
      int before = server.accepted.get();
      server.rejects.set(false);
      assertThat(threadOf(threads))
          .satisfiesAnyOf(
              thread -> assertThat(thread).startsWith("own-"),
              thread -> assertThat(server.accepted).as("a probe came first").hasValue(before + 2));
      await().atMost(SOON).untilAsserted(() -> assertThat(threadOf(threads)).isEqualTo("server-1"));
      server.rejects.set(true);
      assertThat(threadOf(threads)).startsWith("own-");
      assertThat(logged(server.name)).singleElement().asString().startsWith("WARN");
    }
  }

  @Test
  void a_task_that_the_server_delays_or_loses_runs_once_on_the_fallback() {
    try (FakeServer server = FakeServer.started(1)) {
      ServerThreads threads = usableServerThreads(server);
      server.execute(this::keepBusy);
      AtomicInteger runs = new AtomicInteger();
      threads.run(interruptible(runs::incrementAndGet), fallback);
      await().atMost(SOON).untilAsserted(() -> assertThat(runs).hasValue(1));
      end.countDown();
      CompletableFuture<Integer> afterwards = new CompletableFuture<>();
      server.runServerTask(() -> afterwards.complete(runs.get()));
      assertThat(afterwards).succeedsWithin(SOON).isEqualTo(1);
      await().atMost(SOON).untilAsserted(() -> assertThat(threadOf(threads)).isEqualTo("server-1"));
      server.loses.set(true);
      assertThat(threadOf(threads)).startsWith("own-");
    }
  }

  @Test
  void a_task_without_a_fallback_thread_is_retried() {
    try (FakeServer server = FakeServer.started(1)) {
      ServerThreads threads = usableServerThreads(server);
      server.loses.set(true);
      AtomicInteger attempts = new AtomicInteger();
      CompletableFuture<String> run = new CompletableFuture<>();
      threads.run(interruptible(() -> run.complete(Thread.currentThread().getName())), task -> {
        if (attempts.incrementAndGet() < 3) {
          throw new OutOfMemoryError("made up: unable to create native thread");
        }
        fallback.execute(task);
      });
      assertThat(run).succeedsWithin(SOON).asString().startsWith("own-");
    }
  }

  @Test
  void the_submitting_thread_never_runs_the_task() {
    List<Runnable> offered = new CopyOnWriteArrayList<>();
    Executor callersRun = task -> {
      offered.add(task);
      if (offered.size() == 1) {
        new Thread(task).start();
      } else {
        task.run();
      }
    };
    ServerThreads threads = serverThreads(new ServerExecutor("callers", callersRun, callersRun));
    await().atMost(SOON).untilAsserted(() -> {
      assertThat(threadOf(threads)).startsWith("own-");
      assertThat(offered).hasSizeGreaterThan(1);
    });
    assertThat(logged("'callers'")).hasSize(1);
  }

  @Test
  void tasks_waiting_for_the_server_run_on_the_fallback_on_close() {
    timer.shutdownNow(); // a node also stops its timer first
    try (FakeServer server = FakeServer.started(1)) {
      ServerThreads threads = usableServerThreads(server);
      server.execute(this::keepBusy);
      CompletableFuture<String> run = new CompletableFuture<>();
      threads.run(interruptible(() -> run.complete(Thread.currentThread().getName())), fallback);
      threads.close();
      assertThat(run).succeedsWithin(SOON).asString().startsWith("own-");
      end.countDown();
      assertThat(threadOf(threads)).startsWith("own-");
    }
  }

  @Test
  void a_task_is_interrupted_only_while_it_runs() {
    InterruptibleTask interruptible = interruptible(() -> {});
    interruptible.run();
    interruptible.interrupt();
    assertThat(Thread.currentThread().isInterrupted()).isFalse();
    boolean[] sawInterrupt = {false};
    InterruptibleTask later =
        interruptible(() -> sawInterrupt[0] = Thread.currentThread().isInterrupted());
    later.interrupt();
    later.run();
    assertThat(sawInterrupt[0]).isTrue();
    assertThat(Thread.interrupted()).isFalse();
  }

  @Test
  void a_task_has_the_application_class_loader_and_restores_its_thread() {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    ClassLoader application = new ClassLoader() {};
    ClassLoader[] seen = {null};
    InterruptibleTask interruptible = new InterruptibleTask(
        () -> {
          seen[0] = Thread.currentThread().getContextClassLoader();
          Thread.currentThread().interrupt();
          throw new IllegalStateException("made up");
        },
        application,
        finished -> {});
    assertThatThrownBy(interruptible::run).hasMessage("made up");
    assertThat(seen[0]).isSameAs(application);
    assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(before);
    assertThat(Thread.interrupted()).isFalse();
    assertThat(interruptible.isDone()).isTrue();
  }

  @Test
  void a_server_that_blocks_the_submitting_thread_blocks_no_other_thread() {
    try (FakeServer server = FakeServer.started(1)) {
      AtomicBoolean blocks = new AtomicBoolean(true);
      Executor blocking = task -> {
        if (blocks.get()) {
          keepBusy();
        }
        server.execute(task);
      };
      Supplier<ServerThreads> factory =
          () -> serverThreads(new ServerExecutor("keeping", blocking, blocking));
      ServerThreads threads = CompletableFuture.supplyAsync(factory)
          .orTimeout(SOON.toSeconds(), TimeUnit.SECONDS)
          .join();
      assertThat(threadOf(threads)).startsWith("own-");
      blocks.set(false);
      end.countDown();
      await().atMost(SOON).untilAsserted(() -> assertThat(threadOf(threads)).isEqualTo("server-1"));
    }
  }

  @Test
  void tasks_run_on_the_fallback_if_the_server_starts_blocking_submissions() {
    try (FakeServer server = FakeServer.started(1)) {
      AtomicBoolean blocks = new AtomicBoolean();
      Executor blocking = task -> {
        if (blocks.get()) {
          keepBusy();
        }
        server.execute(task);
      };
      ServerThreads threads = serverThreads(new ServerExecutor("keeping", blocking, blocking));
      await().atMost(SOON).untilAsserted(() -> assertThat(threadOf(threads)).isEqualTo("server-1"));
      blocks.set(true);
      CompletableFuture<String> threadName = CompletableFuture.supplyAsync(() -> threadOf(threads));
      assertThat(threadName).succeedsWithin(SOON).asString().startsWith("own-");
    }
  }

  @Test
  void a_bounded_executor_submits_no_more_tasks_than_its_limit() {
    try (FakeServer server = FakeServer.started(6)) {
      ServerThreads threads = usableServerThreads(server);
      BoundedExecutor bounded =
          new BoundedExecutor(threads, fallback, LOADER, 2, new ArrayDeque<>());
      AtomicInteger running = new AtomicInteger();
      AtomicInteger maxRunning = new AtomicInteger();
      CountDownLatch all = new CountDownLatch(5);
      for (int number = 0; number < 5; number++) {
        bounded.execute(() -> {
          maxRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
          keepBusy();
          running.decrementAndGet();
          all.countDown();
        });
      }
      await().atMost(SOON).untilAsserted(() -> assertThat(running).hasValue(2));
      assertThat(threadOf(threads)).as("what is given after them").isNotEmpty();
      end.countDown();
      await().atMost(SOON).untilAsserted(() -> assertThat(all.getCount()).isZero());
      assertThat(maxRunning).hasValue(2);
    }
  }

  @Test
  void a_bounded_executor_runs_queued_tasks_in_order() {
    try (FakeServer server = FakeServer.started(1)) {
      BoundedExecutor bounded =
          new BoundedExecutor(usableServerThreads(server), fallback, LOADER, 1, new ArrayDeque<>());
      List<Integer> order = new CopyOnWriteArrayList<>();
      for (int number = 0; number < 5; number++) {
        int each = number;
        bounded.execute(() -> order.add(each));
      }
      await().atMost(SOON).untilAsserted(() -> assertThat(order).containsExactly(0, 1, 2, 3, 4));
    }
  }

  @Test
  void a_bounded_executor_without_a_queue_rejects_tasks_while_at_its_limit() {
    try (FakeServer server = FakeServer.started(2)) {
      BoundedExecutor bounded = new BoundedExecutor(
          usableServerThreads(server), fallback, LOADER, 1, new SynchronousQueue<>());
      bounded.execute(this::keepBusy);
      assertThatThrownBy(() -> bounded.execute(() -> {}))
          .isInstanceOf(RejectedExecutionException.class);
      end.countDown();
      CompletableFuture<Boolean> run = new CompletableFuture<>();
      await().ignoreExceptions().untilAsserted(() -> bounded.execute(() -> run.complete(true)));
      assertThat(run).succeedsWithin(SOON);
    }
  }

  @Test
  void a_bounded_executor_runs_queued_tasks_even_if_no_new_thread_is_available() {
    Queue<Thread> ran = new ArrayDeque<>();
    try (FakeServer server = new FakeServer(1)) {
      AtomicInteger attempts = new AtomicInteger();
      Executor scarce = task -> {
        if (attempts.incrementAndGet() > 1) {
          throw new OutOfMemoryError("made up: unable to create native thread");
        }
        fallback.execute(task);
      };
      BoundedExecutor bounded =
          new BoundedExecutor(serverThreads(server), scarce, LOADER, 1, new ArrayDeque<>());
      CompletableFuture<Integer> done = new CompletableFuture<>();
      bounded.execute(() -> {
        keepBusy();
        ran.add(Thread.currentThread());
      });
      bounded.execute(() -> ran.add(Thread.currentThread()));
      bounded.execute(() -> done.complete(ran.size()));
      end.countDown();
      assertThat(done).succeedsWithin(SOON).isEqualTo(2);
    }
  }

  /** The log lines about that executor: other tests have executors, too. */
  private List<String> logged(String executor) {
    return log.with("SUPV00164").stream()
        .filter(line -> line.contains(executor))
        .toList();
  }

  private ServerThreads serverThreads(FakeServer server) {
    return serverThreads(server.serverExecutor());
  }

  private ServerThreads serverThreads(ServerExecutor serverExecutor) {
    return new ServerThreads(serverExecutor, LOADER, submitter, timer);
  }

  /** Creates the threads and waits until the probe has run. */
  private ServerThreads usableServerThreads(FakeServer server) {
    ServerThreads threads = serverThreads(server);
    await().atMost(SOON).untilAsserted(() -> assertThat(threadOf(threads)).startsWith("server-"));
    return threads;
  }

  private String threadOf(ServerThreads threads) {
    CompletableFuture<String> name = new CompletableFuture<>();
    threads.run(interruptible(() -> name.complete(Thread.currentThread().getName())), fallback);
    return name.orTimeout(SOON.toSeconds(), TimeUnit.SECONDS).join();
  }

  private static InterruptibleTask interruptible(Runnable task) {
    return new InterruptibleTask(task, LOADER, finished -> {});
  }

  private void keepBusy() {
    FakeServer.waitFor(end);
  }
}
