package io.supervised.engine.node.recovery;

import io.supervised.engine.core.State;
import io.supervised.engine.core.message.Input.AcceptLoss;
import io.supervised.engine.node.loop.EventLoop;
import io.supervised.engine.registry.ReplicaGuard;
import io.supervised.engine.registry.log.RegistryLog;
import io.supervised.engine.registry.replica.ReplicaManager;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The segments without a current copy among the members: all of them while the members wait for former ones, and otherwise those of a
 * partitioned registry that have lost their replicas.
 */
public record LostSegments(EventLoop loop, ReplicaGuard guard, Optional<ReplicaManager> replicas) {

  private static final Duration ACCEPT_TIMEOUT = Duration.ofSeconds(20);

  /** Never blocks. */
  public Set<Integer> all() {
    State state = loop.state();
    return state.awaitedGhosts().isEmpty() ? guard.lost() : every(state);
  }

  /**
   * Makes them available with whatever the members still have, and returns them.
   *
   * @throws io.supervised.OutcomeUnknownException if the members do not confirm it in time
   */
  public Set<Integer> accept() {
    State state = loop.state();
    if (state.awaitedGhosts().isEmpty()) {
      return replicas.map(manager -> manager.acceptLoss(guard.lost())).orElse(Set.of());
    }
    loop.post(new AcceptLoss());
    Set<Integer> all = every(state);
    // first, because this node may obtain the table of in-sync replicas only through that round
    replicas.ifPresent(manager -> manager.acceptLoss(all));
    if (!loop.awaitUninterruptibly(State::isInSync, ACCEPT_TIMEOUT)) {
      throw RegistryLog.REPLICA_LOG.lossNotAccepted(state.self().name());
    }
    if (replicas.isEmpty()) {
      RegistryLog.REPLICA_LOG.lossAccepted(all);
    }
    return all;
  }

  private static Set<Integer> every(State state) {
    return IntStream.range(0, state.self().settings().segments())
        .boxed()
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
