package io.supervised.engine.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.base.problem.MissingNode;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.ClusterSettings;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.node.event.DepartureKind;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MembershipProblemsTest {

  private final Member a = member("a");
  private final Member b = member("b");
  private Instant now = Instant.EPOCH;

  private static Member member(String name, String... labels) {
    return new Member(
        new NodeId(UUID.randomUUID()),
        name,
        new Address(name, 18_000),
        UUID.randomUUID(),
        new ClusterSettings(16, "replicated", 1, 3_000, "", "none", "safe", "all"),
        Set.of(labels));
  }

  @Test
  void a_listed_host_is_missing_whenever_it_has_no_member() {
    MembershipProblems hosts = new MembershipProblems(List.of(a.address(), b.address()), () -> now);
    hosts.joined(a);
    assertThat(hosts.problems(a, false))
        .singleElement()
        .asString()
        .contains("b:17800")
        .doesNotContain("a:17800");
    hosts.joined(b);
    assertThat(hosts.problems(a, false)).isEmpty();
    hosts.gone(b, DepartureKind.LEFT);
    now = now.plus(Duration.ofDays(2));
    assertThat(hosts.problems(a, false)).extracting(Problem::since).containsExactly(Instant.EPOCH);
  }

  @Test
  void without_a_list_a_failed_node_is_missing_until_replaced_or_for_a_day() {
    MembershipProblems pods = new MembershipProblems(List.of(), () -> now);
    pods.gone(a, DepartureKind.DIED);
    pods.gone(b, DepartureKind.SILENT);
    pods.gone(member("c"), DepartureKind.LEFT);
    assertThat(pods.problems(a, false)).extracting(Problem::count).containsExactly(2L);
    assertThat(pods.missing())
        .containsExactly(
            new MissingNode("a", "a:17800", now), new MissingNode("b", "b:17800", now));
    pods.joined(member("d"));
    assertThat(pods.problems(a, false)).extracting(Problem::count).containsExactly(1L);
    now = now.plus(Duration.ofDays(2));
    assertThat(pods.problems(a, false)).isEmpty();
  }

  @Test
  void a_restart_is_warned_of_unless_all_missing_nodes_are_known_to_have_died() {
    MembershipProblems hosts = new MembershipProblems(List.of(a.address(), b.address()), () -> now);
    hosts.joined(a);
    assertAdvice(
        hosts.problems(a, false),
        EngineLog.LOG.reconnectSilentNode(EngineLog.LOG.startEndedNode()));
    hosts.joined(b);
    hosts.gone(b, DepartureKind.DIED);
    assertAdvice(hosts.problems(a, false), EngineLog.LOG.startEndedNode());
    hosts.joined(b);
    hosts.gone(b, DepartureKind.SILENT);
    assertAdvice(
        hosts.problems(a, false),
        EngineLog.LOG.reconnectSilentNode(EngineLog.LOG.startEndedNode()));
    hosts.gone(a, DepartureKind.DIED);
    assertAdvice(
        hosts.problems(a, false),
        EngineLog.LOG.reconnectSilentNode(EngineLog.LOG.startEndedNode()));
  }

  @Test
  void a_node_with_a_directory_is_not_to_be_replaced() {
    MembershipProblems pods = new MembershipProblems(List.of(), () -> now);
    pods.gone(b, DepartureKind.DIED);
    assertAdvice(
        pods.problems(member("a", "supervised.store:directory"), false),
        EngineLog.LOG.startEndedNodeOnItsDirectory());
  }

  @Test
  void nodes_with_the_only_current_data_may_restart_only_with_a_store() {
    MembershipProblems pods = new MembershipProblems(List.of(), () -> now);
    pods.gone(b, DepartureKind.SILENT);
    assertAdvice(pods.problems(a, true), EngineLog.LOG.keepEvictedNodes());
    assertAdvice(
        pods.problems(member("a", "supervised.store:directory"), true),
        EngineLog.LOG.startEvictedNodesOnTheirDirectories());
    assertAdvice(
        pods.problems(member("a", "supervised.store:database"), true),
        EngineLog.LOG.restartEvictedNodesIfStored());
  }

  private static void assertAdvice(List<Problem> problems, String advice) {
    assertThat(problems)
        .extracting(Problem::message)
        .singleElement()
        .asString()
        .startsWith("SUPV01161")
        .endsWith("failures. " + advice);
  }
}
