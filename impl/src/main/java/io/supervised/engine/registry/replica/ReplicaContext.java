package io.supervised.engine.registry.replica;

import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.registry.store.Store;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * The parts of a node that its replicas use.
 *
 * @param node the node's name
 * @param copies the value of {@code supervised.replicas}
 * @param acceptsLoss whether segments restart without their replicas, as with {@code supervised.partition=available}
 * @param handoffTimeout how long a leaving node tries to hand over its copies
 * @param state the protocol state at this moment
 * @param segmentOf the segment of the data grid that stores a key
 * @param connected whether an address is in this node's view of the channel
 * @param recovered receives the lost segments that have become available; must not block
 */
public record ReplicaContext(
    String node,
    int copies,
    boolean acceptsLoss,
    Duration handoffTimeout,
    Optional<Store> store,
    Supplier<State> state,

    ToIntFunction<String> segmentOf,
    Predicate<UUID> connected,
    Consumer<Set<Integer>> recovered) {

  Member self() {
    return state.get().self();
  }

  String threadName(String role) {
    return "supervised-" + node + "-" + role;
  }
}
