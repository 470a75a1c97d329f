package io.supervised.faults.node;

import io.supervised.StartupException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.bean.TimeLimits;
import io.supervised.engine.child.bean.TimedMethod;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.ReplicaOptions;
import io.supervised.engine.cluster.tls.SharedSecret;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.faults.check.Checker;
import io.supervised.faults.history.EventKind;
import io.supervised.faults.history.EventLog;
import io.supervised.faults.history.History;
import io.supervised.faults.overlap.OverlapDetector;
import io.supervised.faults.overlap.ProcessId;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A node in its own process. It shuts down gracefully when its standard input ends, which includes the death of its parent.
 *
 * <p>This class alone knows how a node is started.
 */
public final class FaultyNode {

  private static final int SEGMENTS = Integer.getInteger("faults.segments", 256);
  private static final String SECRET = "known-to-the-nodes-of-campaigns";
  private static final Duration SAVE_EVERY = Duration.ofSeconds(1);
  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

  private FaultyNode() {}

  /**
   * Runs the node.
   *
   * @param arguments none; the settings are system properties
   */
  public static void main(String[] arguments) throws IOException {
    NodeSettings settings = NodeSettings.of(System.getProperties());
    EventLog log = EventLog.open(History.file(settings.folder(), settings.life()), settings.life());
    log.write(EventKind.BOOT, ProcessId.own().text());
    if (settings.stored()) {
      log.write(EventKind.STORED);
    }
    Ticker.start(log);
    ClusterSupervisor node = node(settings, log);
    try {
      node.start();
    } catch (StartupException refused) {
      System.err.println(refused.getMessage());
      System.exit(Checker.COULD_NOT_JOIN);
    }
    log.write(EventKind.JOINED, node.localNode().incarnation().toString());
    settings.counters().names().forEach(name -> Caller.start(node, name, settings, log));
    LossWatcher.start(node, settings, log);
    Unrest.start(node, settings);
    UsageLog.start(log, settings.load());
    System.in.transferTo(OutputStream.nullOutputStream());
    log.write(EventKind.STOPPING);
    node.close();
    log.write(EventKind.END);
    System.exit(0);
  }

  private static ClusterSupervisor node(NodeSettings settings, EventLog log) throws IOException {
    OverlapDetector detector =
        OverlapDetector.open(settings.detectorFile(), settings.allChildren());
    RecordedInstances workers = RecordedInstances.workers(log, detector, settings.effectMillis());
    List<SupervisedBean> beans = new ArrayList<>();
    beans.add(new SupervisedBean(
        Children.BEAN, workers.type(), settings.children(), false, true, workers));
    if (settings.counters().count() > 0) {
      beans.add(counters(
          settings.counters(), RecordedInstances.counters(log, detector, settings.children())));
    }
    return new ClusterSupervisor(
        configuration(settings),
        beans,
        Subscriptions.NONE,
        new NodeEvents(log),
        FaultyNode.class.getClassLoader());
  }

  private static SupervisedBean counters(Counters counters, RecordedInstances instances) {
    return new SupervisedBean(
        Counters.BEAN,
        instances.type(),
        counters.count(),
        false,
        true,
        instances,
        BeanPolicy.DEFAULT,
        TimedMethod.of(instances.type()),
        List.of(),
        StateRules.of(instances.type(), counters.durability(), SAVE_EVERY, 0, List.of()),
        TimeLimits.NONE);
  }

  private static Configuration configuration(NodeSettings settings) {
    ClusterOptions cluster = new ClusterOptions(
        settings.cluster(), settings.discovery(), SEGMENTS, false, START_TIMEOUT);
    if (settings.replicas() > 0) {
      cluster = cluster.partitioned(new ReplicaOptions(settings.replicas(), Optional.empty()));
    }
    if (settings.stored()) {
      cluster = cluster.with(
          Store.in(settings.storeDirectory(), settings.cluster(), SEGMENTS, true, Clock.systemUTC())
              .with(new FailurePolicy(true, FailurePolicy.DEFAULT.timeout())));
    }
    SharedSecret secret = SharedSecret.of(SECRET, settings.cluster(), Clock.systemUTC());
    return Configuration.defaults()
        .in(settings.encrypted() ? cluster.with(secret) : cluster)
        .with(settings.ownership())
        .with(new AdminOptions(settings.adminPort(), "127.0.0.1", Optional.empty(), false))
        .named(settings.life().node());
  }
}
