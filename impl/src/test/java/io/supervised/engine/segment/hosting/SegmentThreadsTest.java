package io.supervised.engine.segment.hosting;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SegmentThreadsTest {

  private final SegmentThreads threads = new SegmentThreads(
      "threads-test-", Runnable::run, Runnable::run, (millis, task) -> task.run());
  private final List<String> trace = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    threads.close();
  }

  @Test
  void a_read_reports_any_kind_of_failure() {
    threads.read(
        () -> {
          throw new OutOfMemoryError("a");
        },
        read -> trace.add("read"),
        failed -> trace.add("failed: " + failed.getMessage()));
    threads.read(
        () -> {
          throw new Exception("b");
        },
        read -> trace.add("read"),
        failed -> trace.add("failed: " + failed.getMessage()));
    threads.read(() -> "c", trace::add, failed -> trace.add("failed"));
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(trace).containsExactly("failed: a", "failed: b", "c"));
  }

  @Test
  void a_task_that_fails_does_not_keep_the_next_one_from_running() {
    threads.execute(() -> {
      throw new OutOfMemoryError("made up");
    });
    threads.execute(() -> trace.add("next"));
    await().atMost(SOON).untilAsserted(() -> assertThat(trace).containsExactly("next"));
  }

  @Test
  void a_blocked_poll_neither_accumulates_nor_delays_reads() {
    CompletableFuture<Void> replica = new CompletableFuture<>();
    threads.poll("groups", replica::join);
    threads.poll("groups", () -> trace.add("accumulated"));
    threads.poll("restore", () -> trace.add("other poll"));
    threads.read(() -> "segment", trace::add, failed -> trace.add("failed"));
    await().atMost(SOON).untilAsserted(() -> assertThat(trace).containsExactly("segment"));

    replica.completeExceptionally(new IllegalStateException("unreachable"));
    await().atMost(SOON).until(() -> trace.contains("other poll"));
    threads.poll("groups", () -> trace.add("next poll"));

    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(trace).containsExactly("segment", "other poll", "next poll"));
  }

  @Test
  void no_task_is_accepted_after_close() {
    threads.close();
    assertThat(threads.execute(() -> trace.add("late"))).isFalse();
  }
}
