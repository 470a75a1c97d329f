package io.supervised.engine.child.activation;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Concurrent;
import io.supervised.Run;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.executor.ChildThreads;
import io.supervised.engine.child.executor.FakeServer;
import io.supervised.engine.child.executor.ThreadKind;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests children whose code runs on the managed threads of a server. */
class ChildOnManagedThreadsTest {

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

  @AfterEach
  void end() {
    timer.shutdownNow();
  }

  @Test
  void all_code_of_a_child_runs_on_managed_threads_once_the_server_has_started() throws Exception {
    try (FakeServer server = new FakeServer(8);
        ChildFixture fixture = createFixture(server)) {
      fixture.start();
      fixture
          .running()
          .calls()
          .enqueue(fixture.call("before", ThreadReporter.class.getDeclaredMethod("where")));
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(fixture.events).contains("before: lab", "loop lab"));
      fixture.stop();
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(fixture.events).endsWith("ended as asked"));
      server.start();
      await()
          .atMost(SOON)
          .until(() -> runActivation(fixture)
              .containsAll(List.of(
                  "made on server",
                  "loop server",
                  "call: server",
                  "beside: server",
                  "timer server",
                  "destroyed on server")));
    }
  }

  /** Runs one activation from start to stop, and returns its events. */
  private static List<String> runActivation(ChildFixture fixture) throws Exception {
    fixture.events.clear();
    fixture.start();
    LiveChild child = fixture.running();
    child.calls().enqueue(fixture.call("call", ThreadReporter.class.getDeclaredMethod("where")));
    child
        .calls()
        .enqueue(fixture.call("beside", ThreadReporter.class.getDeclaredMethod("whereBeside")));
    child.schedule(Duration.ZERO, () -> fixture.events.add("timer " + threadPrefix()));
    for (String part : List.of("loop", "call", "beside", "timer")) {
      await()
          .atMost(SOON)
          .until(() -> fixture.events.stream().anyMatch(entry -> entry.startsWith(part)));
    }
    fixture.stop();
    await().atMost(SOON).untilAsserted(() -> assertThat(fixture.events).endsWith("ended as asked"));
    return List.copyOf(fixture.events);
  }

  @Test
  void a_work_loop_on_the_only_managed_thread_blocks_neither_calls_nor_the_stop() throws Exception {
    try (FakeServer server = FakeServer.started(1);
        ChildFixture fixture = createFixture(server)) {
      startOnServer(fixture);
      fixture
          .running()
          .calls()
          .enqueue(fixture.call("call", ThreadReporter.class.getDeclaredMethod("where")));
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(fixture.events).contains("loop server", "call: lab"));
      fixture.stop();
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(fixture.events).endsWith("ended as asked"));
    }
  }

  @Test
  void an_abandoned_call_leaks_no_interrupt_or_class_loader_to_the_managed_thread()
      throws Exception {
    try (FakeServer server = FakeServer.started(4);
        ChildFixture fixture = createFixture(server)) {
      startOnServer(fixture);
      fixture
          .running()
          .calls()
          .enqueue(fixture.call("call", ThreadReporter.class.getDeclaredMethod("hang")));
      await().atMost(SOON).untilAsserted(() -> assertThat(fixture.events).contains("hangs"));
      fixture.stop();
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(fixture.events).contains("ended as asked"));
      fixture.release.countDown();
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(fixture.events).contains("call: interrupted before"));
      server.awaitAllTasks();
      assertThat(server.leaks).isEmpty();
    }
  }

  @Test
  void a_callback_runs_on_the_server_and_is_interrupted_if_it_outlives_the_node() {
    try (FakeServer server = FakeServer.started(2)) {
      ChildThreads threads = threads(server);
      CompletableFuture<String> end = new CompletableFuture<>();
      CountDownLatch begun = new CountDownLatch(1);
      threads.callbacks().execute(() -> {
        begun.countDown();
        try {
          new CountDownLatch(1).await();
        } catch (InterruptedException stop) {
          end.complete("interrupted");
        }
      });
      FakeServer.waitFor(begun);
      for (Executor engine : List.of(threads.internalCallbacks(), threads.senders())) {
        CompletableFuture<String> threadPrefix = new CompletableFuture<>();
        engine.execute(() -> threadPrefix.complete(threadPrefix()));
        assertThat(threadPrefix).succeedsWithin(SOON).isEqualTo("own");
      }
      threads.close();
      assertThat(end).succeedsWithin(SOON).isEqualTo("interrupted");
    }
  }

  @Test
  void a_callback_gets_a_grace_period_before_shutdown_interrupts_it() {
    try (FakeServer server = FakeServer.started(4)) {
      ChildThreads threads = threads(server);
      Thread closing = new Thread(threads::close);
      CountDownLatch begun = new CountDownLatch(1);
      CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
      threads.callbacks().execute(() -> {
        begun.countDown();
        Thread here = Thread.currentThread();
        while (closing.getState() != Thread.State.TIMED_WAITING && !here.isInterrupted()) {
          Thread.onSpinWait();
        }
        interrupted.complete(here.isInterrupted());
      });
      FakeServer.waitFor(begun);
      closing.start();
      assertThat(interrupted).succeedsWithin(SOON).isEqualTo(false);
    }
  }

  @Test
  void callbacks_that_wait_for_each_other_never_wait_for_the_server() {
    try (FakeServer server = FakeServer.started(2)) {
      ChildThreads threads = threads(server);
      CountDownLatch last = new CountDownLatch(200);
      for (int number = 0; number < 200; number++) {
        threads.callbacks().execute(() -> {
          last.countDown();
          FakeServer.waitFor(last);
        });
      }
      assertThat(CompletableFuture.runAsync(() -> FakeServer.waitFor(last))).succeedsWithin(SOON);
      threads.close();
    }
  }

  /** Restarts the child until it runs on a managed thread. */
  private static void startOnServer(ChildFixture fixture) {
    await().atMost(SOON).until(() -> {
      fixture.start();
      await()
          .atMost(SOON)
          .until(() -> fixture.events.stream().anyMatch(entry -> entry.startsWith("loop")));
      boolean onServer = fixture.events.contains("loop server");
      if (!onServer) {
        fixture.stop();
        await()
            .atMost(SOON)
            .untilAsserted(() -> assertThat(fixture.events).endsWith("ended as asked"));
        fixture.events.clear();
      }
      return onServer;
    });
  }

  /** Creates the threads of a node, and waits until they use the managed executor. */
  private ChildThreads threads(FakeServer server) {
    ChildThreads threads = new ChildThreads(
        "own-",
        ThreadKind.PLATFORM.makers(ChildOnManagedThreadsTest.class.getClassLoader()),
        Optional.of(server.serverExecutor()),
        ChildOnManagedThreadsTest.class.getClassLoader(),
        timer);
    await().atMost(SOON).untilAsserted(() -> assertThat(threadPrefix(threads)).isEqualTo("server"));
    return threads;
  }

  private static String threadPrefix(ChildThreads threads) {
    CompletableFuture<String> threadPrefix = new CompletableFuture<>();
    threads.callbacks().execute(() -> threadPrefix.complete(threadPrefix()));
    return threadPrefix.join();
  }

  /** The first part of the name of this thread. */
  private static String threadPrefix() {
    return Thread.currentThread().getName().replaceFirst("-.*", "");
  }

  private static ChildFixture createFixture(FakeServer server) {
    return ChildFixture.on(server.serverExecutor(), ThreadReporter.class, fixture -> {
      fixture.events.add("made on " + threadPrefix());
      return new RecordingInstance(new ThreadReporter(fixture), fixture);
    });
  }

  /** An instance that records the thread on which it is destroyed. */
  private record RecordingInstance(ThreadReporter instance, ChildFixture createFixture)
      implements Instance {

    @Override
    public @Nullable Object invoke(Method method, @Nullable Object[] arguments)
        throws IllegalAccessException, InvocationTargetException {
      return method.invoke(instance, arguments);
    }

    @Override
    public void destroy() {
      createFixture.events.add("destroyed on " + threadPrefix());
    }
  }

  record ThreadReporter(ChildFixture createFixture) {

    String where() {
      return threadPrefix();
    }

    @Concurrent
    String whereBeside() {
      return threadPrefix();
    }

    String hang() {
      createFixture.events.add("hangs");
      boolean interrupted = false;
      while (createFixture.release.getCount() > 0) {
        interrupted |= Thread.interrupted();
        Thread.onSpinWait();
      }
      Thread.currentThread().interrupt();
      return interrupted ? "interrupted before" : "not interrupted";
    }

    @Run
    void loop() {
      createFixture.events.add("loop " + threadPrefix());
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException stop) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
