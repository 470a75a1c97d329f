package io.supervised.engine.registry.store;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.base.thread.Batch;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TestEntries;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.registry.store.backend.LocalEntries;
import io.supervised.engine.registry.store.backend.StoreBackend;
import io.supervised.engine.testing.LogCapture;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The threads of the store survive and report failures outside of a write, and strand no write that they hold back. */
class StoreWriterTest {

  private static final EntryChange CHANGE =
      EntryChange.write(RegistryKey.stateOf("order"), TestEntries.state(1, 1, new byte[] {1}));

  private final LogCapture log = new LogCapture();
  private final Backend backend = new Backend();
  private final StoreWriter writer = new StoreWriter(
      "a",
      backend,
      new FailurePolicy(true, Duration.ofMillis(200)),
      action -> {},
      key -> null,
      new OwnEpochs(),
      Clock.systemUTC(),
      nanos -> {});

  @AfterEach
  void close() {
    backend.broken = false;
    writer.close();
    log.close();
  }

  @Test
  void an_error_while_a_failed_write_is_examined_is_an_outage_that_can_end() {
    backend.broken = true;
    writer.start(() -> {});

    assertThat(writer.write(CHANGE)).succeedsWithin(SOON);
    awaitProblems("store-failing", "store-internal-error");
    assertThat(log.with("SUPV07600")).hasSize(1);
    assertThat(log.with("SUPV00424")).hasSize(1);

    backend.broken = false;
    await().atMost(SOON).until(() -> backend.keys.contains(CHANGE.key()) && !writer.isFailing());
  }

  @Test
  void a_periodic_task_that_keeps_failing_is_logged_once_and_listed() {
    AtomicInteger runs = new AtomicInteger();
    writer.start(() -> {
      runs.incrementAndGet();
      throw new NoClassDefFoundError("unloaded");
    });

    await().atMost(SOON).until(() -> runs.get() >= 3);
    awaitProblems("store-internal-error");
    assertThat(log.with("SUPV07600")).hasSize(1);
  }

  @Test
  void a_failing_notification_is_listed() {
    writer.start(() -> {});
    Runnable stored = () -> {
      throw new IllegalStateException("in a callback");
    };

    writer.confirm(CHANGE.key(), CHANGE.entry(), stored, () -> {});

    awaitProblems("store-internal-error");
  }

  @Test
  void a_synchronization_that_keeps_failing_is_reported() {
    synchronizeUnreadableEntries();

    awaitProblems("store-maintenance");
    assertThat(log.with("SUPV01005")).hasSize(1);
  }

  @Test
  void a_synchronization_that_fails_because_the_node_stops_is_not_reported() {
    writer.prepareClose();

    synchronizeUnreadableEntries();
    writer.close();

    assertThat(log.with("SUPV01005")).isEmpty();
  }

  @Test
  void a_failure_of_the_last_synchronization_is_reported() {
    writer.start(() -> {});
    writer.prepareClose();
    backend.unreadable = true;

    writer.close();

    assertThat(log.with("SUPV01005")).hasSize(1);
  }

  /** Returns once the failure counts as persistent. */
  private void synchronizeUnreadableEntries() {
    AtomicInteger attempts = new AtomicInteger();
    writer.start(() -> {});
    writer.follow();
    writer.synchronize(action -> {
      attempts.incrementAndGet();
      throw new IllegalStateException("the data grid has stopped");
    });
    await().atMost(SOON).until(() -> attempts.get() > 4);
  }

  enum BatchOutcome {
    SUCCEEDS,
    FAILS,
    HANGS
  }

  @ParameterizedTest
  @EnumSource
  void a_write_that_is_held_back_for_a_batch_is_sent_however_that_ends(BatchOutcome outcome) {
    CompletableFuture<Boolean> held = new CompletableFuture<>();
    CompletableFuture<Boolean> sent = new CompletableFuture<>();
    backend.duringWrite = () -> {
      if (!held.isDone() && isHeldBack(() -> sent.complete(true))) {
        held.complete(true);
        backend.broken = outcome == BatchOutcome.FAILS;
        if (outcome == BatchOutcome.HANGS) {
          sent.join();
        }
      }
    };
    for (int caller = 0; caller < 8; caller++) {
      writeUntil(held, "order-" + caller, 1);
    }
    writer.start(() -> {});

    assertThat(held).succeedsWithin(SOON);
    assertThat(sent).succeedsWithin(SOON);
  }

  @Test
  void the_writes_of_a_few_callers_are_never_held_back() {
    Set<Boolean> held = ConcurrentHashMap.newKeySet();
    AtomicInteger batches = new AtomicInteger();
    CompletableFuture<Boolean> enough = new CompletableFuture<>();
    backend.duringWrite = () -> {
      held.add(isHeldBack(() -> {}));
      if (batches.incrementAndGet() == 20) {
        enough.complete(true);
      }
    };
    for (int caller = 0; caller < 7; caller++) {
      writeUntil(enough, "order-" + caller, 1);
    }
    writer.start(() -> {});

    assertThat(enough).succeedsWithin(SOON);
    assertThat(held).containsExactly(false);
  }

  private boolean isHeldBack(Runnable flush) {
    AtomicBoolean deferred = new AtomicBoolean();
    writer.replicateInGroup(() -> deferred.set(Batch.defer(flush)));
    return deferred.get();
  }

  /** A caller that makes its next write as soon as the last one is stored. */
  private void writeUntil(Future<?> end, String child, int version) {
    if (!end.isDone()) {
      writer.confirm(
          RegistryKey.stateOf(child),
          TestEntries.state(1, version, new byte[] {1}),
          () -> writeUntil(end, child, version + 1),
          () -> {});
    }
  }

  private void awaitProblems(String... kinds) {
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(writer.problems()).map(Problem::kind).contains(kinds));
  }

  private static final class Backend implements StoreBackend {
    final Set<String> keys = ConcurrentHashMap.newKeySet();
    volatile boolean broken;
    volatile boolean unreadable;
    volatile Runnable duringWrite = () -> {};

    @Override
    public boolean isShared() {
      return true;
    }

    @Override
    public Map<String, String> write(List<EntryChange> changes) throws IOException {
      duringWrite.run();
      if (broken) {
        throw new IOException("broken");
      }
      changes.forEach(change -> keys.add(change.key()));
      return Map.of();
    }

    @Override
    public boolean rejectsSingleEntries() {
      throw new OutOfMemoryError("unable to create native thread");
    }

    @Override
    public void synchronize(LocalEntries entries, Consumer<EntryChange> missing)
        throws IOException {
      if (unreadable) {
        throw new IOException("unreadable");
      }
      entries.forEach((key, entry) -> missing.accept(EntryChange.write(key, entry)));
    }

    @Override
    public boolean isStale() {
      return false;
    }
  }
}
