package io.supervised.engine.node.health;

import io.supervised.ClusterNode;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Explains why this node has lost its quorum. To the protocol, every cause looks like members that do not respond.
 *
 * @param databaseFailure the current problem of the discovery database
 * @param tolerance how long that database may fail before the nodes stop
 */
public record QuorumDiagnosis(
    PauseDetector pauses, Supplier<Optional<Problem>> databaseFailure, Duration tolerance) {

  /** Returns the cause and what to do about it. */
  public String cause(List<ClusterNode> members, Instant now) {
    // a database that hangs is reported only after a third of the tolerance
    Instant longAgo = now.minus(tolerance.dividedBy(3));
    if (databaseFailure
        .get()
        .filter(failure -> failure.since().isBefore(longAgo))
        .isPresent()) {
      return EngineLog.LOG.databaseUnavailable(tolerance);
    }
    return pauses
        .recent()
        .map(EngineLog.LOG::paused)
        .orElseGet(() -> EngineLog.LOG.membersSilent(members));
  }
}
