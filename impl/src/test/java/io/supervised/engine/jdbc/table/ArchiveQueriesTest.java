package io.supervised.engine.jdbc.table;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.TestEntries;
import io.supervised.engine.registry.store.Intercepted;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What one caller's query of the table costs, and that it harms no other caller. */
class ArchiveQueriesTest {

  private final TestDatabase database = new TestDatabase();
  private final List<String> statements = new CopyOnWriteArrayList<>();
  private final List<Thread> callers = new ArrayList<>();
  private final AtomicInteger brokenConnections = new AtomicInteger();
  private final CompletableFuture<Void> slowEnded = new CompletableFuture<>();
  private volatile String slow = "none";
  private final StoredRegistry node;

  ArchiveQueriesTest() throws SQLException {
    DataSource watched =
        Intercepted.of(DataSource.class, database.source(), (operation, arguments, real) -> {
          if (operation.getName().equals("prepareStatement")
              && Thread.currentThread().getName().matches(".*store-(lookups|listings).*")) {
            statements.add((String) arguments[0]);
            if (brokenConnections.getAndDecrement() > 0) {
              throw new SQLException("connection closed", "08003");
            } else if (((String) arguments[0]).startsWith(slow)) {
              slowEnded.get();
            }
          }
          return real.proceed();
        });
    node = new StoredRegistry(watched);
    node.index();
  }

  @AfterEach
  void close() throws SQLException {
    slowEnded.complete(null);
    node.close();
    database.close();
  }

  @Test
  void an_interrupt_fails_only_its_own_caller() {
    archive(List.of("cart/1"));
    slow = "SELECT id, content";
    FutureTask<Boolean> first =
        call(() -> node.registry.locate("cart/0").entry().isPresent());
    FutureTask<Boolean> cancelled =
        call(() -> node.registry.locate("cart/2").entry().isPresent());
    FutureTask<Boolean> other =
        call(() -> node.registry.locate("cart/1").entry().isPresent());

    callers.get(0).interrupt();
    assertThatThrownBy(first::get).hasMessageContaining("SUPV07101");
    await().atMost(SOON).until(() -> callers.get(1).getState() == Thread.State.TIMED_WAITING);
    callers.get(1).interrupt(); // it runs the query that it shares with the third caller
    assertThatThrownBy(cancelled::get).hasMessageContaining("SUPV07101");
    slowEnded.complete(null);

    assertThat(other).succeedsWithin(SOON).isEqualTo(true);
  }

  @Test
  void a_read_is_repeated_on_another_connection() {
    archive(List.of("cart/1"));
    brokenConnections.set(1);
    assertThat(node.registry.locate("cart/1").entry()).isPresent();

    brokenConnections.set(100);
    assertThatThrownBy(() -> node.registry.locate("cart/1").entry())
        .hasMessageContaining("SUPV04611");
  }

  @Test
  void concurrent_counts_share_one_connection_and_delay_no_lookup() {
    archive(List.of("cart/1"));
    slow = "SELECT COUNT";
    Callable<Long> count = () -> node.archive().countEntities(List.of("cart"), "cart/", Set.of());
    FutureTask<Long> first = call(count);
    await().atMost(SOON).until(() -> statements.size() == 1);
    archive(List.of("cart/2"));
    List<FutureTask<Long>> later =
        IntStream.range(0, 8).mapToObj(number -> call(count)).toList();

    assertThat(statements).isEmpty();
    assertThat(node.registry.locate("cart/1").entry()).isPresent();
    slowEnded.complete(null);

    assertThat(first).succeedsWithin(SOON);
    later.forEach(each -> assertThat(each).succeedsWithin(SOON).isEqualTo(2L));
    assertThat(statements).filteredOn(sql -> sql.startsWith(slow)).hasSize(1);
  }

  @Test
  void a_page_takes_at_most_three_statements_wherever_it_begins() {
    List<String> names =
        IntStream.range(0, 20).mapToObj(number -> "cart/" + number).toList();
    archive(names);
    archive(List.of("eu:cart/1", "other/1"));

    for (int size : List.of(1, 5, 100, Integer.MAX_VALUE)) {
      for (int first : List.of(0, 9, StoredRegistry.SEGMENTS - 1)) {
        statements.clear();
        IntFunction<Map<String, ChildEntry>> page =
            node.registry.listings().forPage(List.of("cart"), "cart/", size, first > 0);
        List<String> found = new ArrayList<>();
        int end = first;
        while (end < StoredRegistry.SEGMENTS && found.size() <= size) {
          found.addAll(page.apply(end++).keySet());
        }
        int last = end - 1;

        assertThat(statements).hasSizeLessThanOrEqualTo(3);
        assertThat(found)
            .containsExactlyInAnyOrderElementsOf(names.stream()
                .filter(name -> StoredRegistry.segmentOf(name) >= first
                    && StoredRegistry.segmentOf(name) <= last)
                .toList());
      }
    }
  }

  private void archive(List<String> names) {
    names.forEach(name -> node.put(name, TestEntries.passivated(1, 1)));
    node.dropStored();
    statements.clear();
  }

  /** Returns once the caller waits. */
  private <V> FutureTask<V> call(Callable<V> query) {
    FutureTask<V> task = new FutureTask<>(query);
    Thread caller = new Thread(task);
    callers.add(caller);
    caller.start();
    await()
        .atMost(SOON)
        .pollDelay(Duration.ZERO)
        .until(() -> caller.getState().name().endsWith("WAITING"));
    return task;
  }
}
