package io.supervised.engine.registry.store;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The threads of the store survive and report failures outside of a write. */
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

  private void awaitProblems(String... kinds) {
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(writer.problems()).map(Problem::kind).contains(kinds));
  }

  private static final class Backend implements StoreBackend {
    final Set<String> keys = ConcurrentHashMap.newKeySet();
    volatile boolean broken;

    @Override
    public Map<String, String> write(List<EntryChange> changes) throws IOException {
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
    public void synchronize(LocalEntries entries, Consumer<EntryChange> missing) {}

    @Override
    public boolean isStale() {
      return false;
    }
  }
}
