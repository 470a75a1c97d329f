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
record CurrentActivation(LiveChild live, RegistryLookup lookup) implements ChildActivation {

  @Override
  public String child() {
    return live.plan().name();
  }

  @Override
  public boolean addResource(Runnable release) {
    return live.resources().add(requireNonNull(release, "release"));
  }

  @Override
  public void removeResource(Runnable release) {
    live.resources().remove(release);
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
