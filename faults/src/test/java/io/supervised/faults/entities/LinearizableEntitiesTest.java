package io.supervised.faults.entities;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.testing.TestPorts;
import io.supervised.engine.testing.TestTimeouts;
import io.supervised.faults.app.AppCluster;
import io.supervised.faults.app.AppProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A short history of three processes, of which one is drained, one shuts down and one is killed. */
@Tag("processes")
@Tag("gate")
@Tag("proves:linearizable")
@EnabledOnOs(OS.LINUX)
class LinearizableEntitiesTest {

  /** The number of answers that a node's clients get between two faults. */
  private static final int ANSWERS = Integer.getInteger("history.answers", 150);

  /** A failover on a busy machine can delay an expiry, so the history only shows that none is early or undone. */
  private static final Duration LATENESS = Duration.ofHours(1);

  @Test
  void the_operations_on_each_entity_have_an_order(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path run) throws Exception {
    Map<String, String> settings = Map.of(
        "supervised.cluster.name",
        run.getFileName().toString(),
        "supervised.transport.port",
        String.valueOf(TestPorts.draw()),
        "supervised.transport.port-range",
        "3",
        "supervised.node.start-timeout",
        "5m",
        "supervised.lease.duration",
        TestTimeouts.LEASE.toString(),
        "supervised.segments",
        "16",
        "supervised.call.deadline",
        RecordingClients.DEADLINE.toString());
    try (AppCluster cluster = new AppCluster(
        run,
        160,
        settings,
        RecordingClients.class,
        Register.Plain.class,
        Register.Explicit.class,
        Register.Expiring.class,
        Register.SlowObserver.class)) {
      List<AppProcess> nodes = new ArrayList<>();
      for (String name : List.of("a", "b", "c")) {
        nodes.add(cluster.start(name, Map.of()));
      }
      AppCluster.awaitBalanced(nodes);
      for (AppProcess node : nodes) {
        node.ask("start", run);
      }
      AppProcess survivor = nodes.get(0);
      survivor.ask("await", ANSWERS);
      survivor.ask("drain");
      survivor.ask("await", ANSWERS);
      nodes.get(1).kill();
      survivor.ask("await", ANSWERS);
      survivor.ask("resume");
      nodes.get(2).stop();
      survivor.ask("await", ANSWERS);
      survivor.ask("expiry", run);
    }

    for (Class<? extends Register> kind :
        List.of(Register.Plain.class, Register.Explicit.class, Register.Expiring.class)) {
      Map<String, List<Operation>> history =
          HistoryFile.readAll(RecordingClients.folderOf(run, kind));
      RegisterModel.Rules rules = new RegisterModel.Rules(
          kind == Register.Explicit.class,
          Optional.of(Duration.ofMillis(Register.Expiring.MILLIS))
              .filter(expiry -> kind == Register.Expiring.class),
          LATENESS);

      assertThat(history.values().stream().flatMap(List::stream))
          .as("deletions")
          .anyMatch(
              each -> each.kind() == Operation.Kind.DELETE && each.result().equals("true"));
      assertThat(EntityHistories.violations(history, rules))
          .as("%s in %s", kind.getSimpleName(), run)
          .isEmpty();
    }
  }
}
