package io.supervised.engine.child.activation;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Durability;
import io.supervised.Stateful;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a child replicates its state before it stops, and keeps running meanwhile. */
@Tag("proves:short-silence")
class ChildPreReplicationTest {

  private ChildFixture fixture = createFixture(Durability.HANDOFF);

  private static ChildFixture createFixture(Durability durability) {
    Till.gate = new CompletableFuture<>();
    SupervisedBean bean = BeanBuilder.from(SupervisedBean.of("till", Till.class, context -> {
          throw new IllegalStateException("made by the lab");
        }))
        .withState(StateRules.of(Till.class, durability, Duration.ofSeconds(1), 0, List.of())
            .orElseThrow())
        .build();
    return ChildFixture.of(bean, Till::new);
  }

  @AfterEach
  void stop_all() {
    fixture.close();
  }

  @Test
  void a_pre_replicated_state_is_not_written_again_on_stop() {
    fixture.start();
    fixture.call("add");
    assertThat(fixture.preReplicate()).succeedsWithin(SOON);
    fixture.stop();
    fixture.awaitEvents("started", "add: 1", "kept", "destroyed", "ended as asked");
  }

  @Test
  void changes_after_pre_replication_are_saved_on_stop() {
    fixture.start();
    fixture.call("add");
    assertThat(fixture.preReplicate()).succeedsWithin(SOON);
    fixture.call("add");
    fixture.stop();
    fixture.awaitEvents(
        "started", "add: 1", "kept", "add: 2", "kept", "destroyed", "ended as asked");
  }

  @Test
  void pre_replication_runs_between_calls_and_completes_when_all_members_have_the_state() {
    fixture.replicated = new CompletableFuture<>();
    fixture.start();
    fixture.running();
    fixture.begin("addWhenOpen");
    CompletableFuture<Void> ahead = fixture.preReplicate();
    assertThat(fixture.events).containsExactly("started");
    Till.gate.complete(true);
    fixture.awaitEvents("started", "addWhenOpen: 1", "kept");
    assertThat(ahead).isNotDone();
    fixture.replicated.complete(true);
    assertThat(ahead).succeedsWithin(SOON);
  }

  @Test
  void a_full_mailbox_refuses_pre_replication_and_the_state_is_saved_on_stop() {
    fixture.start();
    fixture.running();
    fixture.begin("addWhenOpen");
    await().atMost(SOON).until(() -> Till.gate.getNumberOfDependents() > 0);
    for (int waiting = 0; waiting < ChildFixture.MAILBOX; waiting++) {
      fixture.begin("add");
    }
    assertThat(fixture.preReplicate()).isDone();
    Till.gate.complete(true);
    await().atMost(SOON).until(() -> fixture.events.contains("add: " + (ChildFixture.MAILBOX + 1)));
    fixture.stop();
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(fixture.events).endsWith("kept", "destroyed", "ended as asked"));
    assertThat(fixture.events).containsOnlyOnce("kept");
  }

  @Test
  void a_failed_snapshot_does_not_crash_the_child() {
    fixture.start();
    fixture.call("spoil");
    assertThat(fixture.preReplicate()).succeedsWithin(SOON);
    assertThat(fixture.running().isActive()).isTrue();
    fixture.awaitEvents("started", "spoil: true");
  }

  @Test
  void a_state_that_is_saved_after_each_call_is_not_pre_replicated() {
    fixture.close();
    fixture = createFixture(Durability.EACH_CALL);
    fixture.start();
    fixture.call("add");
    assertThat(fixture.preReplicate()).isDone();
    fixture.awaitEvents("started", "kept", "add: 1");
  }

  @Test
  void a_stopped_child_is_not_pre_replicated() {
    fixture.start();
    LiveChild stopped = fixture.running();
    fixture.stop();
    fixture.awaitEvents("started", "kept", "destroyed", "ended as asked");
    assertThat(stopped.preReplicate()).isDone();
    fixture.awaitEvents("started", "kept", "destroyed", "ended as asked");
  }

  /** A stateful counter. */
  public static class Till implements Stateful<Integer> {

    static volatile CompletableFuture<Boolean> gate = new CompletableFuture<>();

    private int count;
    private boolean snapshotFails;

    public int add() {
      return ++count;
    }

    public int addWhenOpen() {
      gate.join();
      return add();
    }

    public boolean spoil() {
      snapshotFails = true;
      return snapshotFails;
    }

    @Override
    public Integer snapshot() {
      if (snapshotFails) {
        throw new IllegalStateException("spoilt");
      }
      return count;
    }

    @Override
    public void restore(Integer state) {
      count = state;
    }
  }
}
