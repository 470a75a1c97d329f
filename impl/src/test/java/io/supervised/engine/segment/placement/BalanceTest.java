package io.supervised.engine.segment.placement;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ClusterNode;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.testing.Desk;
import io.supervised.engine.testing.TestNodes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The distribution of names over the nodes, with the default number of segments. */
@Tag("proves:balance")
@Tag("nodes")
@Tag("gate")
class BalanceTest {

  private static final int MAX_NODES = 5;
  private static final int NAMES = 10_000;
  private static final double MAX_RATIO_TO_MEAN = 1.15;

  private final TestNodes nodes = new TestNodes("balance-test");
  private final ClusterOptions options = new ClusterOptions(
      "balance-test",
      nodes.options().discovery(),
      Configuration.defaults().cluster().segments(),
      false,
      nodes.options().startTimeout());
  private final Deque<ClusterSupervisor> members = new ArrayDeque<>();

  /** Explaining all names on all nodes can outlast the wait on a busy machine. */
  private final List<String> oneNamePerSegment = new ArrayList<>();

  @AfterEach
  void stop_all() {
    nodes.close();
  }

  @Test
  void no_node_has_much_more_than_its_share_when_nodes_join_leave_and_crash() {
    while (members.size() < MAX_NODES) {
      members.add(nodes.start("n" + members.size(), options, SupervisorListener.NONE, Desk.BEAN));
      assertBalanced();
    }
    members.removeFirst().close();
    assertBalanced();
    FaultInjection.crash(members.removeLast());
    assertBalanced();
    FaultInjection.crash(members.removeFirst());
    assertBalanced();
  }

  private void assertBalanced() {
    if (oneNamePerSegment.isEmpty()) {
      Set<Integer> segments = new HashSet<>();
      names().stream()
          .takeWhile(name -> segments.size() < options.segments())
          .filter(name -> segments.add(members.getFirst().explain(name).segment()))
          .forEach(oneNamePerSegment::add);
    }
    await().atMost(SOON).until(() -> members.stream().allMatch(this::isSettled));
    Collection<Long> shares = shares(members.getFirst()).values();
    assertThat(shares).hasSameSizeAs(members);
    double mean = (double) NAMES / members.size();
    assertThat(shares).allMatch(share -> share <= MAX_RATIO_TO_MEAN * mean);
  }

  /** Whether each name is assigned to its preferred node. */
  private boolean isSettled(ClusterSupervisor asked) {
    return asked.nodes().size() == members.size()
        && oneNamePerSegment.stream()
            .flatMap(name -> asked.nodeFor(name).stream())
            .toList()
            .containsAll(asked.nodes())
        && oneNamePerSegment.stream().allMatch(name -> belongs(asked, name));
  }

  private static boolean belongs(ClusterSupervisor asked, String name) {
    List<ClusterNode> candidates = asked.explain(name).candidates();
    return asked.nodeFor(name).equals(candidates.stream().findFirst());
  }

  private static Map<ClusterNode, Long> shares(ClusterSupervisor asked) {
    return names().stream()
        .map(asked::nodeFor)
        .flatMap(Optional::stream)
        .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
  }

  private static List<String> names() {
    return IntStream.range(0, NAMES).mapToObj(number -> "name-" + number).toList();
  }
}
