package io.supervised.engine.admin.backup;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.text.Durations;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.operator.NodeOperator;
import io.supervised.engine.registry.RestoreMarker;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.hosting.RestorePause;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** Writes the markers of one restore, and has the {@link RestorePause} of each member follow them. Methods block. */
record ClusterPause(BackupContext node, UUID restore, Instant time) {

  /** A wait of this many rounds is logged. */
  private static final int SLOW_ROUNDS = 10;

  /** Returns once nothing that the children have begun can have a further effect. */
  void begin() {
    write(holder -> holder.pauseForRestore(new RestoreMarker(restore, time, false)));
    awaitMembers();
  }

  /** A member that misses the request resumes after its next poll. */
  void end() {
    awaitMembers(); // one that has rejoined meanwhile may still have had calls in flight
    write(holder -> holder.markRestore(new RestoreMarker(restore, time, true)));
    var _ = node.askOperators(NodeOperator::followRestore);
  }

  private void write(Function<Registrar, CompletionStage<Reply>> command) {
    node.await(node.submit(node.names().homeRegistrarOf(RestoreMarker.NAME), command));
  }

  private void awaitMembers() {
    long deadline = System.nanoTime() + BackupContext.DEADLINE.toNanos();
    int rounds = 0;
    for (Optional<String> awaited = awaited(); awaited.isPresent(); awaited = awaited()) {
      if (System.nanoTime() - deadline > 0) {
        throw BackupLog.LOG.pauseTimedOut(Durations.format(BackupContext.DEADLINE), awaited.get());
      } else if (++rounds == SLOW_ROUNDS) {
        BackupLog.LOG.waitsFor(awaited.get());
      }
      LockSupport.parkNanos(Backoff.FAILURE.nanos());
    }
  }

  /** Describes something that is still in progress. A node that has joined during the round has yet to be asked. */
  private Optional<String> awaited() {
    Map<String, Optional<Optional<String>>> replies =
        node.askOperators(NodeOperator::followRestore);
    for (Member member : node.requireQuorum().members()) {
      Optional<Optional<String>> reply = replies.getOrDefault(member.name(), Optional.empty());
      if (reply.isEmpty()) {
        return Optional.of("an answer from node '" + member.name() + "'");
      } else if (reply.get().isPresent()) {
        return Optional.of("the instance, move, observers or calls of child '"
            + reply.get().get() + "' to end on node '" + member.name() + "'");
      }
    }
    return Optional.empty();
  }
}
