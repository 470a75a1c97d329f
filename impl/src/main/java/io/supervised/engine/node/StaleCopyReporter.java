package io.supervised.engine.node;

import io.supervised.engine.cluster.log.ClusterLog;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.node.health.RestartAdvice;
import io.supervised.engine.problem.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Tells the operator why the members run no child, while only former members may have the current data. */
final class StaleCopyReporter {

  private volatile Optional<Problem> problem = Optional.empty();

  private List<Address> reported = List.of();

  /** To be called on the event loop. */
  void onState(State state) {
    List<Address> awaited = state.awaitedGhosts();
    if (awaited.isEmpty()) {
      problem = Optional.empty();
    } else if (!awaited.equals(reported)) {
      String message = ClusterLog.LOG.dataOnEvictedNodes(
          awaited.stream().map(NodePorts::of).toList(), RestartAdvice.forAwaited(state.self()));
      ClusterLog.LOG.error(message);
      int segments = state.self().settings().segments();
      Instant since = problem.map(Problem::since).orElseGet(Instant::now);
      problem = Optional.of(new Problem("state-unavailable", message, segments, since));
    }
    reported = awaited;
  }

  Optional<Problem> problem() {
    return problem;
  }
}
