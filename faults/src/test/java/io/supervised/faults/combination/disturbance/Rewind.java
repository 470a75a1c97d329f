package io.supervised.faults.combination.disturbance;

import io.supervised.faults.combination.run.Disturbance;
import io.supervised.faults.combination.run.Feature;
import io.supervised.faults.combination.run.Trial;
import java.util.Set;

/** An operator returns the running cluster to a backup. */
public final class Rewind implements Disturbance {

  @Override
  public void strike(Trial trial) {
    trial.rewind();
  }

  @Override
  public boolean allows(Feature feature) {
    return feature.toleratesRewind();
  }

  @Override
  public boolean isGraceful() {
    return false;
  }

  @Override
  public Set<String> warnings() {
    return Set.of("SUPV07208"); // a client has created an entity since the backup
  }
}
