package io.supervised.faults.combination.disturbance;

import io.supervised.faults.combination.run.Server;
import io.supervised.faults.combination.run.Store;
import io.supervised.faults.combination.run.Trial;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A node pauses, as in a long garbage collection. What it was about to send arrives late, also at the database. */
public final class Pause extends Absence {

  @Override
  void separate(Trial trial, Server absent, List<Server> others, Runnable action) {
    trial.note(absent.name() + " pauses");
    absent.pause(others, action);
  }

  /** On H2, a node writes in transactions, and so can pause with locked rows. */
  @Override
  boolean othersCanWrite(Store store) {
    return !store.isDatabase() || store == Store.STRICT_POSTGRESQL;
  }

  /** For the paused node, its requests to the database time out, and others may have ended its sessions. */
  @Override
  public boolean explains(Throwable failure) {
    return new StoreOutage().explains(failure);
  }

  @Override
  public Set<String> warnings() {
    Set<String> warnings = new HashSet<>(super.warnings());
    warnings.addAll(new StoreOutage().warnings());
    return warnings;
  }
}
