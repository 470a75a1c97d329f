package io.supervised.engine.admin.operator;

import io.supervised.engine.admin.log.AdminLog;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.delivery.DeliveryOperations;
import io.supervised.engine.node.schedule.NodeLifecycle;
import io.supervised.engine.operator.NodeOperator;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.spi.OperatorRules.OfRuns;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the stuck {@linkplain OfRuns runs} among this node's children with parked deliveries. Of a passivated run, the node knows
 * only their number, which includes the messages and events of its steps. Such a run counts as stuck until its record
 * shows otherwise, so that an outage of the store hides none. Thread-safe.
 */
public final class StuckRuns {

  private static final Duration READ_INTERVAL = Duration.ofSeconds(2);
  private static final int READS_PER_ROUND = 100;

  /** What the record of a passivated run has shown while it had this number of parked deliveries. */
  private record Reading(int parked, boolean stuck) {}

  private final ChildHost host;
  private final LibraryRules libraries;
  private final Map<String, Reading> readings = new ConcurrentHashMap<>();
  private final Map<OfRuns, Instant> since = new ConcurrentHashMap<>();

  public StuckRuns(ChildHost host, List<SupervisedBean> beans) {
    this.host = host;
    this.libraries = new LibraryRules(beans);
  }

  /** Registers the problem, and the task that reads passivated runs through the operator. To be called before the join. */
  public void install(NodeLifecycle lifecycle, NodeOperator operator, RegistryLookup lookup) {
    libraries.ofRuns().forEach(rules -> lifecycle.reportsOne(() -> problem(rules)));
    if (!libraries.ofRuns().isEmpty()) {
      lifecycle.everyBlocking(READ_INTERVAL, () -> readPassivated(operator, lookup));
    }
  }

  /** In ascending order. Never blocks. */
  List<String> names() {
    return parkedByRun().keySet().stream().filter(this::isStuck).toList();
  }

  private synchronized Optional<Problem> problem(OfRuns rules) {
    List<String> stuck = names().stream()
        .filter(run -> libraries.ofRun(run).equals(Optional.of(rules)))
        .toList();
    if (stuck.isEmpty()) {
      since.remove(rules);
      return Optional.empty();
    }
    return Optional.of(new Problem(
        rules.problemKind(),
        rules.problemMessage(stuck.size(), stuck.getFirst()),
        stuck.size(),
        since.computeIfAbsent(rules, first -> Instant.now())));
  }

  private Map<String, Integer> parkedByRun() {
    Map<String, Integer> parked = host.deliveries().parkedByChild();
    parked.keySet().removeIf(child -> libraries.ofRun(child).isEmpty());
    return parked;
  }

  private boolean isStuck(String run) {
    return host.find(run)
        .map(live -> libraries.isStuck(new DeliveryOperations(live).list()))
        .or(() -> Optional.ofNullable(readings.get(run)).map(Reading::stuck))
        .orElse(true);
  }

  private void readPassivated(NodeOperator operator, RegistryLookup lookup) {
    Map<String, Integer> passivated = parkedByRun();
    passivated.keySet().removeIf(run -> host.find(run).isPresent());
    readings
        .entrySet()
        .removeIf(each -> each.getValue().parked() != passivated.getOrDefault(each.getKey(), 0));
    passivated.entrySet().stream()
        .filter(run -> !readings.containsKey(run.getKey()))
        .limit(READS_PER_ROUND)
        .forEach(run -> read(operator, lookup, run.getKey(), run.getValue()));
  }

  private void read(NodeOperator operator, RegistryLookup lookup, String run, int parked) {
    try {
      operator
          .deliveries(lookup.segmentOf(run), run, parked)
          .filter(list -> list.parked() == parked)
          .ifPresent(
              list -> readings.put(run, new Reading(parked, libraries.isStuck(list.first()))));
    } catch (RuntimeException unavailable) {
      AdminLog.LOG.debugf(unavailable, "deliveries of '%s' not read", run);
    }
  }
}
