package io.supervised.engine.node.recovery;

import io.supervised.ChildInfo;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Gives {@code DiscardedStateDetector} read access to the registry. */
public record RegistryStateReader(ChildRegistry registry) implements DiscardedStateDetector.Grid {

  @Override
  public byte @Nullable [] state(String key) {
    return registry.stateFrame(key);
  }

  @Override
  public Optional<ChildInfo> child(String name) {
    return registry.of(name).flatMap(ChildEntry::child);
  }
}
