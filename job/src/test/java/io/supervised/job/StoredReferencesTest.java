package io.supervised.job;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static io.supervised.job.Scripts.awaited;
import static io.supervised.job.Scripts.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Callback;
import io.supervised.CallerIdentity;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.testing.ReleasedBackup;
import io.supervised.junit.BackupCheck;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A new cluster restores a backup with kept jobs and batches, and with callbacks that have their contexts. */
@Tag("nodes")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {Jobs.class, StoredReferencesTest.Held.class, StoredReferencesTest.Listener.class},
    settings = {"supervised.admin.port=17798", ReleasedBackup.TOKEN_SETTING, "supervised.segments=4"
    })
class StoredReferencesTest {

  @JobQueue
  static class Held implements JobHandler<String, String> {
    @Override
    public String run(String text, JobContext job) {
      return text + "!";
    }
  }

  @SupervisedEntity(name = "listener")
  public static class Listener {
    @Inject
    CallerIdentity caller;

    @Keep
    List<String> heard = new ArrayList<>();

    @Keep
    @Nullable
    Job<String> job;

    @Keep
    @Nullable
    Batch<String, String> batch;

    void keep(Job<String> submitted, Batch<String, String> all) {
      job = submitted;
      batch = all;
    }

    @Receive
    void hear(String what) {
      heard.add(what + " " + caller.name().orElse("nobody"));
    }

    List<String> heard() {
      return heard;
    }

    List<@Nullable Object> kept() {
      return Arrays.asList(job, batch);
    }
  }

  @Test
  void the_references_load_and_the_callbacks_arrive_as_their_user(TestCluster cluster) {
    TestNode node = cluster.node(0);
    ReleasedBackup backup =
        new ReleasedBackup(node.get(ClusterSupervisor.class), "b5af79da", "job-references");
    WorkQueue<String, String> held = node.get(Jobs.class).of(Held.class);
    Job<String> job = held.job("job");
    Batch<String, String> batch = held.withPriority(JobPriority.HIGH).batch("batch");
    Entities<Listener> listeners = node.supervisor().entities(Listener.class);
    if (ReleasedBackup.isWriting()) {
      held.pause();
      listeners.get("kept").keep(held.submit("job", "a"), batch.submit(List.of("b")));
      assertThat(listeners.get("deleted").heard()).isEmpty();
      node.get(CallerIdentity.class).runAs("ann", Set.of(), () -> {
        job.whenEnded(new Callback(listeners.child("kept"), "job"));
        job.whenEnded(new Callback(listeners.child("deleted"), "job"));
        batch.whenEnded(new Callback(listeners.child("new"), "batch"));
      });
      listeners.delete("deleted");
      backup.write();
      return;
    }

    backup.restore();

    held.resume();
    assertThat(resultOf(job)).isEqualTo("a!");
    awaited(batch.whenDone(SOON));
    cluster.awaitDeliveries();

    assertThat(listeners.ids()).containsExactlyInAnyOrder("kept", "new");
    assertThat(listeners.get("kept").kept()).containsExactly(job, batch);
    assertThat(listeners.get("kept").heard()).containsExactly("job ann");
    assertThat(listeners.get("new").heard()).containsExactly("batch ann");
    assertThat(BackupCheck.of(
                Listener.class,
                JobEntity.class,
                BatchEntity.class,
                QueueEntity.class,
                JobWorker.class)
            .adapting(new Job.Adapter(), new Batch.Adapter())
            .assertLoads(backup.file("backup"))
            .unknownFields())
        .isEmpty();
  }
}
