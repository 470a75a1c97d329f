package io.supervised.engine.feature.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.registry.store.backend.OutboxRows.Row;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The first letter of a subject is its destination. */
class HandoffsTest implements Handoffs.Receiver {

  private final MemoryRows table = new MemoryRows();
  private final Handoffs handoffs = new Handoffs(table, this, Thread::new);
  private final Queue<List<String>> calls = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Void> blocked = new CompletableFuture<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();

  @Override
  public Object destinationOf(Row row) {
    return row.subject().charAt(0);
  }

  @Override
  public void receive(List<Row> rows) {
    List<String> ids = rows.stream().map(Row::id).toList();
    if (ids.contains("bad")) {
      throw new IllegalStateException("unreadable");
    } else if (ids.contains("slow")) {
      blocked.complete(null);
      released.join();
    }
    calls.add(ids);
  }

  @AfterEach
  void close() {
    released.complete(null);
    handoffs.close();
  }

  private void commit(String subject, String... ids) {
    table.insert(
        Stream.of(ids).map(id -> new Row(subject, id, "node", 0, new byte[1])).toList());
  }

  /** The monitor keeps the read from beginning before all are due. */
  private List<CompletableFuture<Void>> requestAtOnce(String... subjects) {
    synchronized (handoffs) {
      return Stream.of(subjects).map(handoffs::request).toList();
    }
  }

  @Test
  void subjects_with_one_destination_share_a_call() {
    commit("a1", "2", "1");
    commit("a2", "3");
    commit("b1", "4");

    requestAtOnce("a1", "b1", "a2", "a-rolled-back").forEach(CompletableFuture::join);

    assertThat(calls).containsExactlyInAnyOrder(List.of("1", "2", "3"), List.of("4"));
    assertThat(table.listAfter("-", 10)).isEmpty();
  }

  @Test
  void a_bad_message_holds_up_only_the_later_ones_of_its_subject() {
    commit("a1", "ahead", "bad", "later");
    commit("a2", "other");

    List<CompletableFuture<Void>> passes = requestAtOnce("a1", "a2");

    assertThatThrownBy(passes.getFirst()::join).hasRootCauseMessage("unreadable");
    passes.getLast().join();
    assertThat(calls).containsExactlyInAnyOrder(List.of("ahead"), List.of("other"));
    assertThat(table.read("a1").rows()).extracting(Row::id).containsExactly("bad", "later");
  }

  @Test
  void a_slow_destination_holds_up_no_other_and_gets_later_rows_in_a_further_pass() {
    commit("a1", "slow");
    commit("b1", "quick");
    List<CompletableFuture<Void>> passes = requestAtOnce("a1", "b1");
    blocked.join();
    passes.getLast().join();

    commit("a1", "then");
    CompletableFuture<Void> further = handoffs.request("a1");
    assertThat(calls).containsExactly(List.of("quick"));
    released.complete(null);
    further.join();

    assertThat(calls).containsExactly(List.of("quick"), List.of("slow"), List.of("then"));
  }

  @Test
  void the_subjects_of_a_lane_go_one_after_the_other() {
    commit("a1", "1");
    commit("a2", "2");
    CompletableFuture<Void> last;
    synchronized (handoffs) {
      var _ = handoffs.request("a2", "lane");
      last = handoffs.request("a1", "lane");
    }
    last.join();

    assertThat(calls).containsExactly(List.of("2"), List.of("1"));
  }

  @Test
  void a_stop_fails_the_running_pass_and_leaves_its_rows() {
    commit("a1", "slow");
    CompletableFuture<Void> pass = handoffs.request("a1");
    blocked.join();

    handoffs.close();

    assertThatThrownBy(pass::join).hasMessageContaining("SUPV08309");
    assertThat(table.lastId("a1")).contains("slow");
  }
}
