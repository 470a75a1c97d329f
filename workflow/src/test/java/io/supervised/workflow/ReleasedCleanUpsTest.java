package io.supervised.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.SupervisedEntity;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.testing.ReleasedBackup;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run that a release stored after its method had returned finishes its clean-up, and keeps its outcome. */
@Tag("nodes")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {Workflows.class, ReleasedCleanUpsTest.Rental.class},
    settings = {"supervised.admin.port=17762", ReleasedBackup.TOKEN_SETTING, "supervised.segments=4"
    })
class ReleasedCleanUpsTest {

  private static final Duration NOTICE = Duration.ofDays(1);

  @SupervisedEntity(name = "released-rental")
  public static class Rental extends Workflow<String, String> {
    @Override
    protected String run(Steps steps, String input) {
      String server = steps.call("rent", key -> ReleasedBackup.isWriting() ? input : "repeated");
      steps.onEnd(() -> {
        steps.sleep("notice", NOTICE);
        steps.run("release", key -> {});
      });
      return server;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = "adb286b6")
  void a_stored_clean_up_continues(String release, TestCluster cluster) {
    ReleasedBackup backup =
        new ReleasedBackup(cluster.node(0).get(ClusterSupervisor.class), release, "clean-ups");
    WorkflowRun<String, String> run = cluster.node(0).get(Workflows.class).of(Rental.class, "1");
    if (ReleasedBackup.isWriting()) {
      run.start("server");
      ScriptedRuns.awaitOperation(run, "notice");
      backup.write();
      return;
    }

    backup.restore();
    run.cancel();
    backup.setAge(NOTICE.plusHours(1));

    assertThat(ScriptedRuns.resultOf(run)).isEqualTo("server");
    assertThat(run.history().orElseThrow().operations())
        .extracting(History.Entry::name)
        .containsExactly("rent", "notice", "release");
  }
}
