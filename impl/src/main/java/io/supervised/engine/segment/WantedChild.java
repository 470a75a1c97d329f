package io.supervised.engine.segment;

import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.StoredSpec;
import java.util.UUID;

/**
 * A child that should run.
 *
 * @param startId operation by which it was started, zero if its bean declares it
 */
public record WantedChild(String name, StoredSpec spec, UUID startId) {

  /** Whether the child exists only because a bean declares it. */
  public boolean isDeclared() {
    return startId.equals(DesiredState.NO_OPERATION);
  }
}
