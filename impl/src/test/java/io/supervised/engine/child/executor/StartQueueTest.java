package io.supervised.engine.child.executor;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StartQueueTest {

  private static final int BLOCKING_STARTS = 40;

  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final Queue<Runnable> samples = new ArrayDeque<>();
  private final List<String> started = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private boolean hasThreads = true;

  private final StartQueue queue = new StartQueue(
      2,
      task -> {
        if (!hasThreads) {
          throw new RejectedExecutionException("no thread");
        }
        tasks.add(task);
      },
      (millis, task) -> samples.add(task));

  @AfterEach
  void close() {
    timer.shutdownNow();
    threads.shutdownNow();
  }

  private Runnable add(String child) {
    Runnable start = () -> started.add(child);
    queue.add(start, false);
    return start;
  }

  private void runAll() {
    while (!tasks.isEmpty()) {
      assertThat(tasks).as("one for each core").hasSizeLessThanOrEqualTo(2);
      tasks.remove().run();
    }
  }

  @Test
  void children_with_a_waiting_call_start_first_and_each_child_once() {
    List<Runnable> starts = Stream.of("a", "b", "c", "d", "e").map(this::add).toList();
    tasks.remove().run();

    List.of(0, 4, 3, 4).forEach(child -> queue.prefer(starts.get(child)));
    assertThat(starts).map(queue::isPreferred).containsExactly(false, false, false, true, true);
    runAll();

    assertThat(started).containsExactly("a", "e", "d", "b", "c");
    assertThat(starts).noneMatch(queue::isPreferred);
  }

  @Test
  void starts_wait_for_room_unless_they_are_called_stopped_or_need_none() {
    ActivationRoom room = queue.room();
    ActivationRoom.Share share = room.new Share();
    room.limit(1, Long.MAX_VALUE);
    List<Runnable> starts = Stream.of("first", "waiting", "called", "stopped")
        .<Runnable>map(child -> () -> {
          share.resize(0);
          started.add(child);
        })
        .toList();
    starts.forEach(start -> queue.add(start, true));
    runAll();
    queue.prefer(starts.get(2));
    queue.exempt(starts.get(3));
    add("singleton");
    runAll();
    assertThat(started).containsExactly("first", "called", "stopped", "singleton");

    share.release();
    samples.remove().run();
    runAll();
    assertThat(started).endsWith("waiting");
    assertThat(room.used()).isZero();
  }

  @Test
  void a_start_that_was_refused_never_runs() {
    hasThreads = false;
    assertThatThrownBy(() -> add("refused")).isInstanceOf(RejectedExecutionException.class);

    hasThreads = true;
    add("next");
    runAll();

    assertThat(started).containsExactly("next");
  }

  @Test
  void queued_starts_outlast_a_lack_of_threads() {
    Stream.of("a", "b", "c").forEach(this::add);
    hasThreads = false;
    assertThatThrownBy(tasks.remove()::run).isInstanceOf(RejectedExecutionException.class);
    assertThatThrownBy(tasks.remove()::run).isInstanceOf(RejectedExecutionException.class);

    hasThreads = true;
    samples.remove().run();
    runAll();

    assertThat(started).containsExactly("a", "b", "c");
  }

  @Test
  void starts_that_wait_for_a_lock_run_concurrently() {
    Semaphore lock = new Semaphore(0);
    try {
      assertConcurrent(BLOCKING_STARTS, lock::acquireUninterruptibly);
    } finally {
      lock.release(BLOCKING_STARTS);
    }
  }

  @Test
  void starts_that_wait_for_a_socket_run_concurrently() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertConcurrent(BLOCKING_STARTS, () -> {
        try {
          silent.accept().close();
        } catch (IOException closed) {
          assertThat(silent.isClosed()).isTrue();
        }
      });
    }
  }

  @Test
  void starts_that_never_stop_computing_do_not_hold_up_the_others() {
    assertConcurrent(2, () -> {
      while (!threads.isShutdown()) {
        Thread.onSpinWait();
      }
    });
  }

  private void assertConcurrent(int count, Runnable start) {
    StartQueue running = new StartQueue(1, threads, (millis, task) -> {
      var _ = timer.schedule(task, millis, TimeUnit.MILLISECONDS);
    });
    AtomicInteger begun = new AtomicInteger();
    for (int i = 0; i < count; i++) {
      running.add(
          () -> {
            begun.incrementAndGet();
            start.run();
          },
          false);
    }
    await().atMost(SOON).untilAsserted(() -> assertThat(begun).hasValue(count));
  }
}
