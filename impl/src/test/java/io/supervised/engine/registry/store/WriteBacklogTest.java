package io.supervised.engine.registry.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.registry.TestEntries;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.testing.TestTimeouts;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WriteBacklogTest {
  private final WriteBacklog backlog = new WriteBacklog();

  @Test
  void what_the_backend_derives_from_a_change_limits_the_batch() throws InterruptedException {
    backlog.includeDerived(change -> 3 << 20);
    for (String key : List.of("a", "b", "c")) {
      backlog.add(EntryChange.write(key, new byte[1]));
    }

    assertThat(backlog.nextBatch(Duration.ZERO))
        .extracting(EntryChange::key)
        .containsExactly("a", "b");
  }

  /** Returns once the writer waits for three keys. */
  private Future<List<EntryChange>> gatherThree() {
    FutureTask<List<EntryChange>> batch = new FutureTask<>(() -> {
      backlog.awaitQueued(3, Duration.ofHours(1));
      return backlog.nextBatch(Duration.ZERO);
    });
    Thread writer = new Thread(batch);
    writer.setDaemon(true);
    writer.start();
    await().atMost(TestTimeouts.SOON).until(() -> writer.getState() == Thread.State.TIMED_WAITING);
    return batch;
  }

  private void add(String key) {
    backlog.add(new DirtyEntry.Waiter(
        EntryChange.write(key, TestEntries.state(1, 1, new byte[] {1})), () -> {}, () -> {}));
  }

  @Test
  void the_writer_continues_as_soon_as_the_expected_keys_are_queued() throws Exception {
    Future<List<EntryChange>> batch = gatherThree();

    List.of("a", "b", "b", "c").forEach(this::add);

    assertThat(batch.get(TestTimeouts.SOON.toSeconds(), TimeUnit.SECONDS))
        .map(EntryChange::key)
        .containsExactly("a", "b", "c");
  }

  @Test
  void a_closing_store_does_not_wait_for_them() throws Exception {
    Future<List<EntryChange>> batch = gatherThree();
    add("a");

    backlog.wake();

    assertThat(batch.get(TestTimeouts.SOON.toSeconds(), TimeUnit.SECONDS))
        .map(EntryChange::key)
        .containsExactly("a");
  }
}
