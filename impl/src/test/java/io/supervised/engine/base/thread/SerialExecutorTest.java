package io.supervised.engine.base.thread;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SerialExecutorTest {

  private static final int SUBMITTERS = 4;
  private static final int TASKS = 5_000;

  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private final SerialExecutor serial = new SerialExecutor(thread, failures::add);
  private final List<String> ran = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    thread.shutdownNow();
  }

  @Test
  void the_caller_runs_a_dispatched_task_while_the_executor_is_idle_even_after_a_failure() {
    serial.dispatch(() -> {
      throw new IllegalStateException();
    });
    assertThat(failures).singleElement().isInstanceOf(IllegalStateException.class);
    serial.dispatch(() -> ran.add(Thread.currentThread().getName()));
    assertThat(ran).containsExactly(Thread.currentThread().getName());
  }

  @Test
  void a_dispatched_task_follows_an_earlier_one_without_blocking_its_caller() {
    CompletableFuture<String> release = new CompletableFuture<>();
    serial.execute(() -> ran.add(release.join()));
    serial.dispatch(() -> ran.add("second"));
    release.complete("first");
    await().atMost(SOON).untilAsserted(() -> assertThat(ran).containsExactly("first", "second"));
  }

  @Test
  void a_task_that_a_task_dispatches_runs_after_it() {
    serial.dispatch(() -> {
      serial.dispatch(() -> ran.add("inner"));
      ran.add("outer");
    });
    await().atMost(SOON).untilAsserted(() -> assertThat(ran).containsExactly("outer", "inner"));
  }

  @Test
  void a_tried_task_is_not_queued_behind_another_one() {
    serial.dispatch(() -> ran.add("inner ran: " + serial.tryRun(() -> ran.add("inner"))));
    serial.execute(() -> ran.add("last"));
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(ran).containsExactly("inner ran: false", "last"));
  }

  @Test
  void nothing_is_dispatched_after_the_shutdown() {
    thread.shutdown();
    assertThat(serial.dispatch(() -> ran.add("late"))).isFalse();
    assertThat(serial.ask(() -> CompletableFuture.completedStage("late"), "unasked"))
        .isCompletedWithValue("unasked");
    assertThat(ran).isEmpty();
  }

  @Test
  void tasks_of_many_threads_run_one_at_a_time_and_in_order() throws InterruptedException {
    List<Integer> unsynchronized = new ArrayList<>();
    List<Thread> submitters = IntStream.range(0, SUBMITTERS)
        .mapToObj(number -> new Thread(() -> submit(number * TASKS, unsynchronized)))
        .toList();
    submitters.forEach(Thread::start);
    for (Thread submitter : submitters) {
      submitter.join();
    }
    thread.shutdown();
    assertThat(thread.awaitTermination(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();
    for (int number = 0; number < SUBMITTERS; number++) {
      int first = number * TASKS;
      assertThat(unsynchronized.stream()
              .filter(task -> task >= first && task < first + TASKS)
              .toList())
          .isEqualTo(IntStream.range(first, first + TASKS).boxed().toList());
    }
  }

  private void submit(int first, List<Integer> into) {
    IntStream.range(first, first + TASKS).forEach(task -> {
      if (task % 100 == 99) {
        serial.execute(() -> into.add(task));
      } else {
        serial.dispatch(() -> into.add(task));
      }
    });
  }
}
