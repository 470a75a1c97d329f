package io.supervised.benchmarks.moves;

import io.supervised.Durability;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.bean.TimeLimits;
import io.supervised.engine.child.bean.TimedMethod;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.options.RebalanceOptions;
import io.supervised.engine.segment.placement.PlacementOptions;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** A node in this process. */
final class LocalNode implements Node {

  private static final int PORT = 19_320;
  private static final Set<String> ELIGIBLE = Set.of("a", "b", "c", "d");

  final ClusterSupervisor supervisor;
  private final Arrivals arrivals = new Arrivals();
  private final Departures departures;
  private final Stalls stalls;

  /** One that has started; others may watch the same process. */
  LocalNode(String name, String cluster, Departures departures, Stalls stalls) {
    this.departures = departures;
    this.stalls = stalls;
    supervisor = new ClusterSupervisor(
        configuration(cluster).named(name),
        List.of(bean()),
        Subscriptions.NONE,
        SupervisorListener.NONE,
        LocalNode.class.getClassLoader());
    supervisor.start();
  }

  private static Configuration configuration(String cluster) {
    Configuration usual = Configuration.defaults();
    RebalanceOptions moves = usual.rebalance();
    return new Configuration(
        new ClusterOptions(
            cluster, new LocalDiscovery(PORT, 9), 256, false, Duration.ofSeconds(60)),
        usual.ownership(),
        usual.calls(),
        new PlacementOptions(Set.of(), ELIGIBLE),
        new RebalanceOptions(
            Integer.getInteger("concurrent", moves.maxConcurrent()),
            moves.pause(),
            moves.delay(),
            moves.drainTimeout()),
        usual.supervision(),
        usual.supervisors(),
        usual.nodeName(),
        usual.childStopTimeout(),
        usual.admin());
  }

  private SupervisedBean bean() {
    InstanceFactory factory = self ->
        InstanceFactory.of(() -> new Counter(self, departures, arrivals)).create(self);
    return new SupervisedBean(
        "counter",
        Counter.class,
        1,
        false,
        false,
        factory,
        BeanPolicy.DEFAULT,
        TimedMethod.of(Counter.class),
        List.of(),
        StateRules.of(Counter.class, Durability.HANDOFF, Duration.ofSeconds(1), 0, List.of()),
        TimeLimits.NONE);
  }

  @Override
  public void begin() {
    arrivals.begin();
    stalls.begin();
  }

  @Override
  public Seen seen() {
    return arrivals.seen().and(new Seen(0, Long.MIN_VALUE, 0, stalls.longestNanos()));
  }

  @Override
  public void leave() {
    supervisor.close();
  }
}
