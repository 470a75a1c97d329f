package io.supervised.engine.node;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.RestoreMarker;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.spi.ChildActivation;
import java.time.Instant;
import java.util.Optional;

/** Gives libraries access to the activation whose code runs on the calling thread. */
public final class CurrentActivation implements ChildActivation {

  private final LiveChild child;
  private final RegistryLookup lookup;

  private CurrentActivation(LiveChild child, NodeWiring parts) {
    this.child = child;
    this.lookup = parts.lookup;
  }

  public static Optional<ChildActivation> on(Node node) {
    return node.parts.currentChild.get().map(child -> new CurrentActivation(child, node.parts));
  }

  @Override
  public String child() {
    return child.plan().name();
  }

  @Override
  public boolean addResource(Runnable release) {
    return child.resources().add(requireNonNull(release, "release"));
  }

  @Override
  public void removeResource(Runnable release) {
    child.resources().remove(release);
  }

  /** A termination leaves an empty state behind, which is purged only after the segment has written a horizon. */
  @Override
  public boolean mayHaveHadState() {
    return lookup.state(child()).isPresent()
        || !lookup.horizon(lookup.segmentOf(child())).equals(TombstoneHorizon.NONE);
  }

  @Override
  public Optional<Instant> lastRestore() {
    return RestoreMarker.in(lookup.registry()).map(RestoreMarker::time);
  }
}
