package io.supervised.engine.base.thread;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.testing.SingleWorker;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Also checks that the JDK's stack frames have the names on which {@link TaskLocal} relies. */
class TaskLocalTest {

  @AutoClose
  private final SingleWorker worker = new SingleWorker();

  private final TaskLocal<String> user = new TaskLocal<>();
  private final TaskLocal<String> unit = new TaskLocal<>();
  private final List<String> seen = new CopyOnWriteArrayList<>();

  private boolean look() {
    return seen.add(user.get() + " " + unit.get());
  }

  @Test
  void a_task_within_the_wait_of_a_block_has_only_its_own_values() throws Exception {
    worker.call(() -> user.with("ada", () -> {
      worker
          .newFuture()
          .completeAsync(() -> look() && unit.with("own", this::look), worker.pool())
          .join();
      return unit.with("outer", this::look);
    }));
    assertThat(seen).containsExactly("null null", "null own", "ada outer");
  }

  @Test
  void a_joined_or_helped_task_has_no_value() throws Exception {
    worker.call(() -> {
      var _ = ForkJoinTask.adapt(this::look).fork();
      ForkJoinTask<Boolean> joined = ForkJoinTask.adapt(this::look).fork();
      return user.with("ada", () -> {
        joined.join();
        ForkJoinTask.helpQuiesce();
        return look();
      });
    });
    assertThat(seen).containsExactly("null null", "null null", "ada null");
  }

  @Test
  void the_stage_of_a_shared_future_has_no_value_on_an_ordinary_thread() throws Exception {
    CompletableFuture<String> shared = new CompletableFuture<>();
    Semaphore looked = new Semaphore(0);
    // The completing thread blocks in the later stage, and so leaves the earlier one to the waiter.
    var _ = shared.thenRun(() -> {
      look();
      looked.release();
    });
    var _ = shared.thenRun(() -> {
      if (Thread.currentThread().getName().equals("waiter")) {
        look();
      } else {
        looked.acquireUninterruptibly();
      }
    });
    Thread waiter = new Thread(() -> user.with("ada", shared::join), "waiter");
    waiter.start();
    await().atMost(SOON).until(() -> shared.getNumberOfDependents() == 3);
    shared.complete("");
    waiter.join();
    assertThat(seen).containsOnly("null null");
  }

  @Test
  void code_that_the_block_invokes_on_its_thread_has_the_value() throws Exception {
    worker.call(() -> user.with("ada", () -> {
      IntStream.range(0, 20).parallel().forEach(each -> look());
      CompletableFuture<String> own = new CompletableFuture<>();
      var _ = own.thenRun(this::look);
      return own.complete("");
    }));
    assertThat(seen).hasSize(21).containsOnly("ada null");
  }
}
