package io.supervised.engine.node;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.base.problem.ProblemList;
import io.supervised.engine.cluster.tls.PemFiles;
import io.supervised.engine.cluster.tls.ServerCertificate;
import io.supervised.engine.cluster.tls.TestCertificateAuthority;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("nodes")
class ProblemListTest {

  private final TestNodes nodes = new TestNodes("problem-list-test");
  private final LogCapture log = new LogCapture("");

  @AfterEach
  void stop() {
    nodes.close();
    log.close();
  }

  @Test
  void a_death_is_one_warning_and_a_problem_until_the_node_is_back() {
    ClusterSupervisor a = nodes.start("a");
    ClusterSupervisor b = nodes.start("b");
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(a, b)));
    FaultInjection.crash(b);
    await().atMost(SOON).until(() -> a.problems().affectedByKind().containsKey("node-missing"));
    ClusterSupervisor back = nodes.start("b");
    await().atMost(SOON).until(() -> a.problems().all().isEmpty());
    back.close();
    await().atMost(SOON).until(() -> a.nodes().size() == 1);
    assertThat(a.problems().all()).isEmpty();
    assertThat(log.with("SUPV01160"))
        .singleElement()
        .asString()
        .contains("WARN", "'b'", "[a]. " + EngineLog.LOG.startEndedNode());
  }

  @Test
  void each_node_lists_the_problems_of_all_and_a_missing_node_once(@TempDir Path folder)
      throws Exception {
    TestCertificateAuthority authority = new TestCertificateAuthority("company");
    PemFiles files = authority.files(
        folder,
        authority.issue(
            "localhost", TestCertificateAuthority.pair("EC"), TestCertificateAuthority.A_DAY));
    ClusterSupervisor a = nodes.start("a");
    ClusterSupervisor b = nodes.start(
        new AdminOptions(
            TestPorts.draw(),
            "127.0.0.1",
            Optional.empty(),
            false,
            List.of(),
            Optional.of(ServerCertificate.pem(files.certificate(), files.key())),
            Duration.ofDays(2)),
        "b");
    assertThat(b.adminUrl().orElseThrow()).startsWith("https://");
    FaultInjection.crash(nodes.start("c"));
    for (ClusterSupervisor node : List.of(a, b)) {
      await().atMost(SOON).untilAsserted(() -> {
        ProblemList list = node.problems();
        assertThat(list.silentNodes()).isEmpty();
        assertThat(list.affectedByKind())
            .isEqualTo(Map.of("certificate-expiring", 1L, "node-missing", 1L));
      });
    }
    assertThat(log.with("SUPV01140")).hasSize(1);
  }

  @Test
  void a_node_without_quorum_reports_that_and_the_silent_members() {
    ClusterSupervisor a = nodes.start("a");
    ClusterSupervisor b = nodes.start("b");
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(a, b)));
    FaultInjection.cutOff(b);
    await().atMost(SOON).until(() -> a.problems().affectedByKind().containsKey("no-quorum"));
    assertThat(a.problems().silentNodes()).containsExactly("b");
  }
}
