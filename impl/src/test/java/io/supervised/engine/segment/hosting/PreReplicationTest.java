package io.supervised.engine.segment.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The timing of the close of a segment whose children replicate their states first. */
@Tag("proves:short-silence")
class PreReplicationTest {

  private final List<Runnable> timers = new ArrayList<>();
  private final PreReplication preReplication =
      new PreReplication(Runnable::run, (millis, task) -> timers.add(task));
  private int closed;

  @Test
  void a_segment_closes_at_once_if_there_is_nothing_to_replicate() {
    preReplication.begin(List::of, this::close);
    assertThat(closed).isEqualTo(1);
    preReplication.begin(() -> List.of(CompletableFuture.completedFuture(null)), this::close);
    assertThat(closed).isEqualTo(2);
  }

  @Test
  void a_segment_closes_when_all_states_are_replicated() {
    CompletableFuture<Void> one = new CompletableFuture<>();
    CompletableFuture<Void> other = new CompletableFuture<>();
    preReplication.begin(() -> List.of(one, other), this::close);
    one.complete(null);
    assertThat(closed).isZero();
    other.complete(null);
    assertThat(closed).isEqualTo(1);
    timers.forEach(Runnable::run);
    assertThat(closed).isEqualTo(1);
  }

  @Test
  void a_segment_closes_when_replication_times_out() {
    CompletableFuture<Void> late = new CompletableFuture<>();
    preReplication.begin(() -> List.of(late), this::close);
    timers.forEach(Runnable::run);
    assertThat(closed).isEqualTo(1);
    late.complete(null);
    assertThat(closed).isEqualTo(1);
  }

  @Test
  void a_segment_closes_at_once_when_the_lease_is_about_to_expire() {
    preReplication.closeNow();
    assertThat(closed).isZero();
    preReplication.begin(() -> List.of(new CompletableFuture<>()), this::close);
    preReplication.closeNow();
    assertThat(closed).isEqualTo(1);
  }

  @Test
  void late_events_of_one_close_do_not_affect_the_next() {
    CompletableFuture<Void> late = new CompletableFuture<>();
    preReplication.begin(() -> List.of(late), this::close);
    preReplication.closeNow();
    preReplication.begin(() -> List.of(new CompletableFuture<>()), this::close);
    late.complete(null);
    timers.get(0).run();
    assertThat(closed).isEqualTo(1);
    timers.get(1).run();
    assertThat(closed).isEqualTo(2);
  }

  @Test
  void a_duplicate_command_closes_the_segment_once() {
    CompletableFuture<Void> save = new CompletableFuture<>();
    preReplication.begin(() -> List.of(save), this::close);
    preReplication.begin(List::of, this::close);
    assertThat(closed).isZero();
    save.complete(null);
    assertThat(closed).isEqualTo(1);
  }

  @Test
  void a_segment_that_also_runs_elsewhere_closes_at_once_without_replication() {
    preReplication.hurry();
    assertThat(closed).isZero();
    preReplication.begin(this::mustNotBeAsked, this::close);
    assertThat(closed).isEqualTo(1);
    preReplication.opened();
    preReplication.begin(() -> List.of(new CompletableFuture<>()), this::close);
    assertThat(closed).isEqualTo(1);
    preReplication.hurry();
    assertThat(closed).isEqualTo(2);
  }

  @Test
  void a_segment_closes_if_replication_cannot_start() {
    preReplication.begin(
        () -> {
          throw new IllegalStateException("no thread");
        },
        this::close);
    assertThat(closed).isEqualTo(1);
  }

  private List<CompletableFuture<Void>> mustNotBeAsked() {
    throw new AssertionError("there is no time");
  }

  private void close() {
    closed++;
  }
}
