package io.supervised.engine.segment;

import static java.util.Objects.requireNonNull;

import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.Restart;
import io.supervised.RestartLimit;
import io.supervised.Strategy;
import io.supervised.Supervised;
import io.supervised.Token;
import io.supervised.engine.child.KeptSchedule;
import io.supervised.engine.child.activation.ActivationOutcome;
import io.supervised.engine.child.activation.ExitReason;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.GroupPosition;
import io.supervised.engine.child.bean.Policies;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.group.ChildGroups;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Simulates nodes that run the children of one group, each in a segment of its own, and receive updates late and in any order. The next event
 * is drawn from a seed.
 */
final class GroupSimulation {

  static final RestartLimit LIMIT = new RestartLimit(Supervised.UNLIMITED, Duration.ofSeconds(5));

  final Strategy strategy;
  final List<String> children;
  final Random random;
  final Map<String, ChildEntry> registry = new HashMap<>();
  final Set<ClusterNode> members = new HashSet<>();
  /** Whether segments are released with their last writes still in flight, as a real node does after a timeout. */
  final boolean releasesEarly;

  private final ChildGroups groups;
  private final List<SimulatedGroupNode> nodes = new ArrayList<>();
  private final Map<String, SimulatedGroupNode> holders = new LinkedHashMap<>();
  private final List<Runnable> inFlight = new ArrayList<>();
  private final Map<String, Long> lastEnd = new HashMap<>();
  private final Map<String, Long> reportedEnd = new HashMap<>();
  private final Map<String, Long> lastBegin = new HashMap<>();
  private final Map<String, Token> running = new HashMap<>();
  final List<String> trace = new ArrayList<>();
  private long step;
  private long grants;
  private long incarnations;

  GroupSimulation(Strategy strategy, int size, int nodeCount, Random random) {
    this.strategy = strategy;
    this.random = random;
    this.releasesEarly = random.nextInt(4) == 0;
    List<SupervisedBean> beans = IntStream.range(0, size).mapToObj(this::bean).toList();
    this.children = beans.stream().map(SupervisedBean::name).toList();
    this.groups = new ChildGroups(beans);
    for (int i = 0; i < nodeCount; i++) {
      nodes.add(newIncarnation("node" + i));
    }
    children.forEach(this::grant);
  }

  private SupervisedBean bean(int number) {
    return BeanBuilder.from(SupervisedBean.of("c" + number, Object.class, context -> {
          throw new AssertionError("nothing is created");
        }))
        .withPolicy(Policies.withGroupPosition(
            BeanPolicy.DEFAULT, new GroupPosition("g", strategy, number)))
        .build();
  }

  private SimulatedGroupNode newIncarnation(String name) {
    ClusterNode incarnation = new ClusterNode(name, new UUID(0, ++incarnations));
    members.add(incarnation);
    return new SimulatedGroupNode(incarnation, this, groups);
  }

  // ---- events

  /** Runs a random pending event; false if there is none. */
  boolean runNextEvent() {
    step++;
    if (inFlight.isEmpty()) {
      return false;
    }
    inFlight.remove(random.nextInt(inFlight.size())).run();
    return true;
  }

  void crash() {
    step++;
    List<String> victims = running.keySet().stream().sorted().toList();
    if (!victims.isEmpty()) {
      String child = victims.get(random.nextInt(victims.size()));
      trace.add("crash " + child);
      lastEnd.put(child, step);
      ended(child, requireNonNull(running.get(child)), ExitReason.CRASHED);
    }
  }

  /** Hands off a segment; its child stops on request, which affects no other child. */
  void move() {
    step++;
    String child = children.get(random.nextInt(children.size()));
    trace.add("move " + child);
    requireNonNull(holders.get(child)).close(child, () -> grant(child));
  }

  void kill() {
    step++;
    int number = random.nextInt(nodes.size());
    SimulatedGroupNode dead = nodes.get(number);
    trace.add("kill " + dead.self());
    dead.die();
    later(() -> {
      members.remove(dead.self()); // its segments may be granted to others before that
      nodes.forEach(SimulatedGroupNode::reconcileAll);
    });
    nodes.set(number, newIncarnation(dead.self().name()));
    for (String child : children) {
      if (holders.get(child) == dead) {
        boolean ran = running.remove(child) != null;
        lastEnd.put(
            child, ran && isKnownToRun(child, dead) ? step : reportedEnd.getOrDefault(child, 0L));
        grant(child);
      }
    }
  }

  private boolean isKnownToRun(String child, SimulatedGroupNode on) {
    ChildEntry entry = registry.get(child);
    return entry != null && SimulatedGroupNode.runsOn(entry, on.self());
  }

  private void grant(String child) {
    SimulatedGroupNode to = nodes.get(random.nextInt(nodes.size()));
    holders.put(child, to);
    to.open(child, new Token(9, "p", ++grants, 0), declared(child));
  }

  private DeclaredChild declared(String child) {
    StoredSpec spec = new StoredSpec(
        child, Restart.PERMANENT, LIMIT, StoredSpec.DEFAULT_STOP, StoredSpec.ANYWHERE, new byte[0]);
    return new DeclaredChild(child, spec, 0);
  }

  // ---- from the nodes

  void later(Runnable event) {
    inFlight.add(event);
  }

  void written(String child, ChildEntry entry) {
    if (entry.report() != null && entry.report().state() != ChildState.ACTIVE) {
      reportedEnd.put(child, lastEnd.getOrDefault(child, 0L)); // earlier ones die with the node
    }
    registry.merge(child, entry, (known, next) -> next.isNewerThan(known) ? next : known);
    nodes.forEach(node -> later(() -> node.onEntry(child, entry)));
  }

  void begins(String child, Token token) {
    trace.add("begin " + child);
    if (running.put(child, token) != null) {
      throw new AssertionError(child + " runs twice: " + trace);
    }
    lastBegin.put(child, step);
  }

  void ended(String child, Token token, ExitReason exit) {
    if (token.equals(running.get(child))) {
      trace.add("end " + child);
      running.remove(child);
      requireNonNull(holders.get(child))
          .ended(
              child,
              token,
              new ActivationOutcome(exit, 5, null, PendingWork.NONE, KeptSchedule.NONE));
    }
  }

  // ---- final invariants

  /** Children that do not run, or have not restarted since a dependency ended, unless the report of that end may have been lost. */
  List<String> violations() {
    List<String> violations = new ArrayList<>();
    for (String child : children) {
      if (!running.containsKey(child)) {
        violations.add(child + " does not run");
      }
      for (String other : dependenciesOf(child)) {
        if (!releasesEarly && lastEnd.getOrDefault(other, 0L) > lastBegin.getOrDefault(child, 0L)) {
          violations.add(child + " runs since before the end of " + other);
        }
      }
    }
    return violations;
  }

  private List<String> dependenciesOf(String child) {
    return switch (strategy) {
      case ONE_FOR_ONE -> List.of();
      case ONE_FOR_ALL ->
        children.stream().filter(other -> !other.equals(child)).toList();
      case REST_FOR_ONE -> children.subList(0, children.indexOf(child));
    };
  }
}
