package io.supervised.engine.cluster.tls;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Durability;
import io.supervised.Stateful;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The traffic between three nodes as tcpdump sees it, including call arguments and states. */
@Tag("proves:trust")
@Tag("nodes")
@EnabledIf("isTcpdumpHere")
class TrafficEncryptionTest {

  private static final String MARKER = "what-nobody-else-may-read";
  private static final int CALLS = 300;

  /** Keeps its last argument as state. */
  static class Vault implements Stateful<String> {

    private String content = "";

    String keep(String next) {
      String before = content;
      content = next;
      return before;
    }

    @Override
    public String snapshot() {
      return content;
    }

    @Override
    public void restore(String kept) {
      content = kept;
    }
  }

  @TempDir
  Path folder;

  private final TestNodes nodes = new TestNodes("traffic-test");

  @AfterEach
  void stop() {
    nodes.close();
  }

  /** Whether tcpdump is installed and permitted to capture. */
  static boolean isTcpdumpHere() {
    try {
      start(Path.of("/dev/null"), "tcp port 1").terminate();
      return true;
    } catch (IOException missing) {
      return false;
    }
  }

  @Test
  void with_a_secret_the_traffic_is_encrypted() throws Exception {
    ClusterOptions options = nodes.options().with(TestSecrets.USUAL);
    assertThat(traffic(options)).hasSizeGreaterThan(CALLS * MARKER.length()).doesNotContain(MARKER);
  }

  @Test
  void without_a_secret_the_traffic_is_readable() throws Exception {
    assertThat(traffic(nodes.options())).contains(MARKER);
  }

  private String traffic(ClusterOptions options) throws Exception {
    Path captured = folder.resolve("captured");
    LaunchedProcess tcpdump = capture(captured);
    try {
      generateTraffic(options);
    } finally {
      tcpdump.terminate();
      tcpdump.awaitExit(SOON);
    }
    return Files.readString(captured, StandardCharsets.ISO_8859_1);
  }

  private LaunchedProcess capture(Path file) throws IOException {
    int first = nodes.options().discovery().endpoints().get(0).port();
    int last = first + NodePorts.LIFE_OFFSET + TestPorts.NODES;
    return start(file, "tcp portrange " + first + "-" + last);
  }

  /** Returns once tcpdump is capturing. */
  private static LaunchedProcess start(Path output, String filter) throws IOException {
    // The shell opens the file, because tcpdump gives up its privileges first.
    LaunchedProcess tcpdump = Launcher.program(
            "sh", "-c", "exec tcpdump -i lo -U -w - \"$0\" > \"$1\"", filter, output)
        .start();
    if (tcpdump.lines().noneMatch(line -> line.contains("listening on"))) {
      throw new IOException("tcpdump does not start");
    }
    return tcpdump;
  }

  private void generateTraffic(ClusterOptions options) {
    SupervisedBean vault = BeanBuilder.from(
            SupervisedBean.of("vault", Vault.class, InstanceFactory.of(Vault::new)))
        .withState(
            StateRules.of(Vault.class, Durability.EACH_CALL, Duration.ofSeconds(1), 0, List.of())
                .orElseThrow())
        .build();
    List<ClusterSupervisor> started = Stream.of("a", "b", "c")
        .map(name -> nodes.start(name, options, SupervisorListener.NONE, vault))
        .toList();
    await().atMost(SOON).until(() -> started.get(0).nodes().size() == started.size());
    for (int call = 0; call < CALLS; call++) {
      String text = MARKER + call;
      started.forEach(node -> node.child(Vault.class, "vault").call(child -> child.keep(text)));
    }
  }
}
