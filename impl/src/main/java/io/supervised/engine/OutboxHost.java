package io.supervised.engine;

import io.supervised.engine.child.commit.CallerTransaction;
import io.supervised.engine.feature.outbox.LibraryOutbox;
import io.supervised.engine.feature.outbox.NodeOutbox;
import io.supervised.engine.node.Node;
import io.supervised.spi.ChildActivation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Gives the outbox of a library the node that a slot currently holds. Thread-safe. */
record OutboxHost(NodeSlot slot, Duration deadline) implements LibraryOutbox.Host {

  @Override
  public Optional<CallerTransaction> transaction() {
    return slot.container.transaction();
  }

  @Override
  public boolean isInEntityCall() {
    return slot.current()
        .flatMap(Node::currentActivation)
        .flatMap(ChildActivation::committingEntity)
        .isPresent();
  }

  /** A child may run before the start of its node has ended, and must not wait for that. */
  @Override
  public Optional<NodeOutbox> outbox() {
    if (slot.current().flatMap(Node::currentActivation).isEmpty()) {
      var _ = slot.nodeFor("The request", Optional.of(deadline));
    }
    return slot.features().outbox;
  }

  @Override
  public Optional<NodeOutbox> runningOutbox() {
    return slot.currentFeatures().flatMap(features -> features.outbox);
  }

  @Override
  public List<String> callContext(String child) {
    return slot.propagation.capture(child, false);
  }
}
