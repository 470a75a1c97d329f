package io.supervised.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.testing.TestPorts;
import io.supervised.faults.history.Event;
import io.supervised.faults.history.EventKind;
import io.supervised.faults.history.History;
import io.supervised.faults.network.Abilities;
import io.supervised.faults.network.Link;
import io.supervised.faults.network.Namespaces;
import io.supervised.faults.network.Network;
import io.supervised.faults.schedule.FaultKind;
import io.supervised.launcher.TimeFactor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One of three nodes is cut off for so long that the others, which have started anew, begin a cluster without it. */
@Tag("processes")
@Tag("proves:state")
class OlderStatesTest {

  private static final Duration LIMIT = TimeFactor.minutes(3);
  private static final Set<Link> AROUND_THE_FIRST =
      Set.of(new Link(1, 2), new Link(2, 1), new Link(1, 3), new Link(3, 1));

  @TempDir
  Path folder;

  @Test
  void states_that_only_it_knows_are_told_of_when_it_is_back()
      throws IOException, InterruptedException {
    Abilities abilities = Abilities.ofThisMachine();
    if (!abilities.namespaces()) {
      assertThat(abilities.lacks()).isNotEmpty();
      return;
    }
    ClusterOptions options = CampaignOptions.parse(
            "--nodes=3",
            "--store=memory",
            "--takeover=fast",
            "--children=4",
            "--counters=4",
            "--lease=1000",
            "--calm=1000",
            "--patience=" + LIMIT.toMillis(),
            "--port=" + TestPorts.draw())
        .cluster();
    try (Network network = Namespaces.open(options.nodes());
        Cluster cluster = Cluster.start(options, network, folder)) {
      assertThat(cluster.awaitRest(true)).isEmpty();
      await()
          .atMost(LIMIT)
          .until(() -> counted("1").containsAll(options.counters().names()));
      cluster.injector().cut(FaultKind.SPLIT, AROUND_THE_FIRST);
      cluster.nodes().kill(List.of(2, 3), "they forget");
      cluster.injector().launchMissing();
      await()
          .atMost(LIMIT)
          .until(() -> counted("2").containsAll(options.counters().names()));
      cluster.injector().mend(FaultKind.SPLIT, AROUND_THE_FIRST);
      await()
          .atMost(LIMIT)
          .untilAsserted(() -> assertThat(options.counters().names())
              .allSatisfy(name -> assertThat(told()).contains(name)));
    }
  }

  /** The counters that processes of that incarnation have called. */
  private Set<String> counted(String incarnation) throws IOException {
    return History.read(folder).events().stream()
        .filter(event -> event.kind() == EventKind.CALL_OK)
        .filter(event -> event.life().incarnation().equals(incarnation))
        .map(Event::child)
        .collect(Collectors.toSet());
  }

  /** What the node that was cut off says of discarded states. */
  private String told() throws IOException {
    return Files.readAllLines(folder.resolve("n1-1.log")).stream()
        .filter(line -> line.contains("SUPV00066"))
        .collect(Collectors.joining());
  }
}
