package io.supervised.faults.combination.disturbance;

import io.supervised.faults.combination.run.Cluster;
import io.supervised.faults.combination.run.Disturbance;
import io.supervised.faults.combination.run.Server;
import io.supervised.faults.combination.run.Store;
import io.supervised.faults.combination.run.Timing;
import io.supervised.faults.combination.run.Trial;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A node stops responding, and returns either within its lease or after its children have failed over. */
abstract class Absence implements Disturbance {

  /** Keeps a node from responding while an action runs. */
  abstract void separate(Trial trial, Server absent, List<Server> others, Runnable action);

  @Override
  public final void strike(Trial trial) {
    Server absent = trial.anyServer();
    trial.whileAbsent(absent, () -> separateAndRejoin(trial, absent));
  }

  private void separateAndRejoin(Trial trial, Server absent) {
    List<Server> others =
        trial.cluster().servers().stream().filter(each -> !each.equals(absent)).toList();
    long brief = trial.random().nextLong(Timing.LEASE.toNanos());
    boolean failsOver = trial.random().nextInt(3) > 0;
    separate(trial, absent, others, () -> {
      if (failsOver) {
        others.forEach(other -> awaitFailover(trial, other));
      } else {
        long begin = System.nanoTime();
        trial.await("the end of the absence", () -> System.nanoTime() - begin > brief);
      }
    });
    trial.note(absent.name() + " returns");
    // A lease that was not renewed in time can still end after the return.
    long returned = System.nanoTime();
    trial.await(
        "the end of the old leases",
        () -> failsOver || System.nanoTime() - returned > Timing.LEASE.toNanos());
    trial.cluster().replenish();
  }

  private void awaitFailover(Trial trial, Server remaining) {
    trial.await(
        "the eviction on " + remaining.name(),
        () -> remaining.supervisor().nodes().size() < Cluster.NODES);
    if (othersCanWrite(trial.plan().store())) {
      Timing.patiently("the failover on " + remaining.name())
          .ignoreExceptionsMatching(this::explains)
          .untilAsserted(() ->
              trial.plan().accounts().forEach(id -> remaining.bank().account(id).open(0)));
    }
  }

  /** Whether all accounts must answer before the node returns. */
  boolean othersCanWrite(Store store) {
    return true;
  }

  @Override
  public boolean isGraceful() {
    return false;
  }

  /** The others cannot tell it from a killed node. */
  @Override
  public Set<String> warnings() {
    Set<String> warnings = new HashSet<>(new Kill().warnings());
    warnings.add("SUPV00011"); // the node has lost its quorum
    warnings.add("SUPV00013"); // it was evicted, and rejoins
    return warnings;
  }
}
