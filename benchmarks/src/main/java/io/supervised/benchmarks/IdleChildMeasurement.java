package io.supervised.benchmarks;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.Configuration;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The heap that each of many idle children takes beyond the object of its bean, on one node. */
public final class IdleChildMeasurement {

  private static final int CHILDREN = 100_000;
  private static final MemoryMXBean MEMORY = ManagementFactory.getMemoryMXBean();

  private IdleChildMeasurement() {}

  /** An object with nothing in it, of 16 bytes. */
  public static class Idle {}

  /** Runs the measurement. */
  public static void main(String[] args) {
    long few = used(1);
    long many = used(CHILDREN);
    System.out.printf(
        Locale.ROOT,
        "an idle child takes %d bytes beyond its object%n",
        (many - few) / CHILDREN - 16);
  }

  private static long used(int children) {
    ClusterOptions options = new ClusterOptions(
        "benchmark-" + ProcessHandle.current().pid() + "-" + children,
        new LocalDiscovery(19_300, 4),
        256,
        false,
        Duration.ofSeconds(30));
    ClusterSupervisor node = new ClusterSupervisor(
        Configuration.defaults().in(options).named("alone"),
        List.of(new SupervisedBean(
            "idle", Idle.class, children, false, true, InstanceFactory.of(Idle::new))),
        Subscriptions.NONE,
        SupervisorListener.NONE,
        IdleChildMeasurement.class.getClassLoader());
    node.start();
    while (node.localChildren().size() < children) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
    }
    long least = Long.MAX_VALUE;
    for (int look = 0; look < 5; look++) { // what is being started leaves some garbage behind
      LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
      System.gc();
      least = Math.min(least, MEMORY.getHeapMemoryUsage().getUsed());
    }
    if (Boolean.getBoolean("pause")) {
      LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(12));
    }
    node.close();
    return least;
  }
}
