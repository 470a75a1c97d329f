package io.supervised.faults.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import io.supervised.launcher.TimeFactor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cuts links between real processes where that is possible; elsewhere it must be told why not. */
@Tag("processes")
class RealNetworkTest {

  private static final int NODES = 3;
  private static final Duration FAR = Duration.ofMillis(100);
  private static final Duration LIMIT = TimeFactor.seconds(60);

  private final List<LaunchedProcess> processes = new ArrayList<>();

  @Test
  void links_are_cut_in_one_direction_and_mended_and_nothing_is_left() throws IOException {
    Abilities abilities = Abilities.ofThisMachine();
    if (!abilities.namespaces()) {
      assertThat(abilities.lacks()).isNotEmpty();
      return;
    }
    try (Namespaces network = Namespaces.open(NODES)) {
      try {
        start(network);
        cutAndMend(network);
      } finally {
        LaunchedProcess.killAll(processes);
      }
    }
    Awaitility.await().atMost(LIMIT).untilAsserted(() -> assertThat(ours()).isEmpty());
  }

  @Test
  void packets_between_nodes_that_are_far_apart_take_their_time() throws IOException {
    assumeTrue(Abilities.ofThisMachine().namespaces());
    assumeTrue(new SystemShell().succeeds("which", "vde_switch", "wirefilter"));
    try (Namespaces network = Namespaces.open(NODES)) {
      network.spread(FAR);
      try {
        start(network);
        becomesReachable(network, new Link(1, 2));
        long begun = System.nanoTime();
        assertThat(reaches(network, new Link(1, 2))).isTrue();
        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThanOrEqualTo(FAR);
      } finally {
        LaunchedProcess.killAll(processes);
      }
    }
    Awaitility.await().atMost(LIMIT).untilAsserted(() -> assertThat(ours()).isEmpty());
  }

  private void start(Network network) {
    for (int node = 1; node <= NODES; node++) {
      processes.add(Launcher.jvm(Peer.class, network.address(node))
          .options("-Xmx32m", "-XX:+UseSerialGC")
          .behind(network.prefix(node))
          .answering()
          .start());
    }
    for (LaunchedProcess process : processes) {
      assertThat(process.answer()).startsWith("listening");
    }
  }

  private void cutAndMend(Network network) {
    becomesReachable(network, new Link(1, 2));
    Link twoToOne = new Link(2, 1);
    network.cut(twoToOne);
    assertThat(reaches(network, new Link(1, 2))).as("no answer comes back").isFalse();
    becomesReachable(network, new Link(1, 3));
    network.mend(twoToOne);
    becomesReachable(network, new Link(1, 2));

    network.lose(3, 100);
    assertThat(reaches(network, new Link(1, 3))).isFalse();
    network.stopLosing(3, 100);
    network.unplug(2);
    assertThat(reaches(network, new Link(3, 2))).isFalse();
    network.cut(new Link(1, 3));
    network.mendAll();
    becomesReachable(network, new Link(3, 2));
    becomesReachable(network, new Link(3, 1));
  }

  /** An answer is to come within a time that a busy machine may miss. */
  private void becomesReachable(Network network, Link link) {
    Awaitility.await().atMost(LIMIT).until(() -> reaches(network, link));
  }

  private boolean reaches(Network network, Link link) {
    return Boolean.parseBoolean(processes.get(link.from() - 1).ask(network.address(link.to())));
  }

  private static List<String> ours() throws IOException {
    long pid = ProcessHandle.current().pid();
    try (Stream<Path> interfaces = Files.list(Path.of("/sys/class/net"))) {
      return interfaces
          .map(file -> file.getFileName().toString())
          .filter(name -> Names.maker(name).stream().anyMatch(maker -> maker == pid))
          .toList();
    }
  }
}
