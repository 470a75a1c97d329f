package io.supervised.workflow;

import static io.supervised.workflow.ScriptedRuns.PATIENCE;
import static io.supervised.workflow.WorkflowStatus.CANCELLED;
import static io.supervised.workflow.WorkflowStatus.COMPLETED;
import static io.supervised.workflow.WorkflowStatus.FAILED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.SupervisedEntity;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.testing.ReleasedBackup;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.workflow.ReleasedTrip.Exit;
import io.supervised.workflow.ReleasedTrip.Form;
import io.supervised.workflow.ReleasedTrip.Situation;
import io.supervised.workflow.ReleasedTrip.World;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The runs that the releases stored with steps in exception handlers continue with the ported workflow. The data stems
 * from {@link ReleasedTrip.Original}, which this version refuses, so it cannot be written again.
 */
@Tag("nodes")
@Tag("gate")
@Tag("proves:workflow-clean-up")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {Workflows.class, World.class, ReleasedHandlersTest.Ported.class},
    settings = {"supervised.admin.port=17764", ReleasedBackup.TOKEN_SETTING, "supervised.segments=4"
    })
class ReleasedHandlersTest {

  /** Follows the upgrade step of the manual. */
  @SupervisedEntity(name = "released-trip")
  public static class Ported extends ReleasedTrip {
    @Override
    void travel(Steps steps, Form form) {
      if (form == Form.FINALLY || form == Form.RESOURCE) {
        steps.onEnd(() -> cleanUp(steps));
      } else {
        steps.onFailure(() -> cleanUp(steps));
      }
      drive(steps);
    }
  }

  private Workflows workflows;

  @ParameterizedTest
  @ValueSource(strings = {"0b7fe460", "b355b744", "adb286b6"})
  void each_stored_run_ends_and_has_each_effect_once(String release, TestCluster cluster)
      throws IOException {
    workflows = cluster.node(0).get(Workflows.class);
    World world = cluster.node(0).get(World.class);
    ReleasedBackup backup =
        new ReleasedBackup(cluster.node(0).get(ClusterSupervisor.class), release, "handlers");
    Map<String, List<String>> earlierEffects = new LinkedHashMap<>();
    for (String line : Files.readAllLines(backup.file("effects"))) {
      List<String> words = List.of(line.split(" "));
      earlierEffects.put(words.getFirst(), words.subList(1, words.size()));
    }
    List<String> withBug = earlierEffects.keySet().stream()
        .filter(id -> ReleasedTrip.situationOf(id).exit == Exit.BUG)
        .toList();
    world.repair();
    backup.restore();
    backup.setAge(ReleasedTrip.WAIT.plusHours(1));

    withBug.forEach(id -> awaitStuck(id, "SUPV08712"));
    world.correctBug();
    for (String id : withBug) {
      run(id).resume();
      awaitStuck(id, "SUPV08741");
      run(id).cancel();
    }

    earlierEffects.forEach((id, earlier) -> {
      Situation situation = ReleasedTrip.situationOf(id);
      if (isStuckAtCleanUp(id, situation)) {
        awaitStuck(id, "SUPV08713");
        run(id).resume();
      }
      await()
          .pollDelay(Duration.ZERO)
          .atMost(PATIENCE)
          .untilAsserted(() -> assertThat(historyOf(id).status())
              .as("%s: %s", id, historyOf(id))
              .isEqualTo(outcomeOf(situation)));
      List<String> effects = new ArrayList<>(earlier);
      effects.addAll(world.effectsOf(id));
      assertThat(effects).as(id).containsExactlyInAnyOrderElementsOf(effectsOf(id, situation));
    });
  }

  /** A failed clean-up is repeated, unless its failure is that of the run. A resource only suppresses its own. */
  private static boolean isStuckAtCleanUp(String id, Situation situation) {
    return situation == Situation.CANCELLED_AND_CLEAN_UP_FAILED
        || (situation == Situation.FAILED_TWICE && id.startsWith(Form.RESOURCE.name()));
  }

  private static WorkflowStatus outcomeOf(Situation situation) {
    if (situation.name().contains("CANCELLED") || situation.exit == Exit.BUG) {
      return CANCELLED;
    }
    return situation.exit == Exit.FAILURE || situation.failsCleanUp() ? FAILED : COMPLETED;
  }

  private static List<String> effectsOf(String id, Situation situation) {
    boolean completes = outcomeOf(situation) == COMPLETED;
    List<String> effects = new ArrayList<>(List.of("rent", "drive"));
    effects.addAll(completes ? List.of("report") : List.of("erase", "refund"));
    if (!completes || !id.startsWith("CATCH")) {
      effects.addAll(List.of("release", "forget"));
    }
    if (situation.failsCleanUp() && !isStuckAtCleanUp(id, situation)) {
      effects.remove("forget");
    }
    return effects;
  }

  private void awaitStuck(String id, String reason) {
    await()
        .pollDelay(Duration.ZERO)
        .atMost(PATIENCE)
        .untilAsserted(
            () -> assertThat(historyOf(id).failure().orElse("")).as(id).contains(reason));
  }

  private History historyOf(String id) {
    return run(id).history().orElseThrow();
  }

  private WorkflowRun<String, String> run(String id) {
    return workflows.of(Ported.class, id);
  }
}
