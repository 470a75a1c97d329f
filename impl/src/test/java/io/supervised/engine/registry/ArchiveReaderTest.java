package io.supervised.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.StateUnavailableException;
import io.supervised.engine.registry.store.Intercepted;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class ArchiveReaderTest {
  private static final Map<String, byte[]> ROWS =
      Map.of("order/1", new byte[] {1}, "order/2", new byte[] {2});

  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final List<Set<?>> queries = new ArrayList<>();
  private Runnable duringNextQuery = () -> {};
  private Executor lookupThread = tasks::add;
  private final ArchiveReader reader =
      new ArchiveReader(Intercepted.of(EntryArchive.class, null, (operation, arguments, real) -> {
        if (arguments[0] instanceof Runnable task) {
          lookupThread.execute(task);
          return null;
        }
        queries.add(Set.copyOf((Collection<?>) arguments[0]));
        Runnable step = duringNextQuery;
        duringNextQuery = () -> {};
        step.run();
        return ROWS;
      }));

  private CompletionStage<Map<String, byte[]>> readLater(String key) {
    return reader.readLater(List.of(key));
  }

  private static void assertHasKeys(CompletionStage<Map<String, byte[]>> read, String... keys) {
    assertThat(read.thenApply(Map::keySet)).isCompletedWithValue(Set.of(keys));
  }

  @Test
  void waiting_reads_share_one_task_and_one_query() {
    var first = readLater("order/1");
    var second = readLater("order/2");
    var missing = readLater("order/3");
    assertThat(tasks).hasSize(1);

    tasks.remove().run();

    assertThat(queries).containsExactly(Set.of("order/1", "order/2", "order/3"));
    assertHasKeys(first, "order/1");
    assertHasKeys(second, "order/2");
    assertHasKeys(missing);
  }

  @Test
  void a_read_gets_no_rows_of_a_query_that_began_before_it() {
    List<CompletionStage<Map<String, byte[]>>> later = new ArrayList<>();
    duringNextQuery = () -> later.add(readLater("order/1"));
    var _ = readLater("order/1");

    tasks.remove().run();
    assertThat(later.get(0)).isNotDone();
    tasks.remove().run();

    assertThat(tasks).isEmpty();
    assertThat(queries).hasSize(2);
    assertHasKeys(later.get(0), "order/1");
  }

  @Test
  void a_failed_query_fails_only_its_own_reads() {
    duringNextQuery = () -> {
      throw new IllegalStateException("the database is down");
    };
    var failed = readLater("order/1");
    tasks.remove().run();
    var next = readLater("order/1");
    tasks.remove().run();

    assertThat(failed)
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(StateUnavailableException.class);
    assertHasKeys(next, "order/1");
  }

  @Test
  void a_rejected_task_fails_the_waiting_reads_and_no_later_one() {
    List<CompletionStage<Map<String, byte[]>>> waiting = new ArrayList<>();
    lookupThread = task -> {
      waiting.add(readLater("order/2"));
      throw new RejectedExecutionException("saturated");
    };
    waiting.add(readLater("order/1"));
    lookupThread = tasks::add;
    var next = readLater("order/1");
    tasks.remove().run();

    assertThat(waiting)
        .hasSize(2)
        .allSatisfy(read -> assertThat(read)
            .failsWithin(Duration.ZERO)
            .withThrowableThat()
            .withCauseInstanceOf(RejectedExecutionException.class));
    assertHasKeys(next, "order/1");
  }
}
