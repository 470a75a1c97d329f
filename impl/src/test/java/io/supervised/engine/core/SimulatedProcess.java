package io.supervised.engine.core;

import io.supervised.Token;
import io.supervised.engine.core.State.MemberStatus;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.ClusterHosts;
import io.supervised.engine.core.member.ClusterSettings;
import io.supervised.engine.core.member.CopyLabels;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.FormatLevels;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Effect;
import io.supervised.engine.core.message.Effect.AwaitIdle;
import io.supervised.engine.core.message.Effect.CloseSegment;
import io.supervised.engine.core.message.Effect.LeaseValid;
import io.supervised.engine.core.message.Effect.MembersChanged;
import io.supervised.engine.core.message.Effect.NewIncarnation;
import io.supervised.engine.core.message.Effect.OpenSegment;
import io.supervised.engine.core.message.Effect.Reach;
import io.supervised.engine.core.message.Effect.RetryAfter;
import io.supervised.engine.core.message.Effect.Send;
import io.supervised.engine.core.message.Input;
import io.supervised.engine.core.message.Input.Event;
import io.supervised.engine.core.message.Input.RetryDue;
import io.supervised.engine.core.message.Input.SegmentClosed;
import io.supervised.engine.core.message.Input.SegmentIdle;
import io.supervised.engine.core.message.Input.SegmentOpened;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Time;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.core.state.ProtocolConfig;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A process on a host: a node, its clocks, its segments, and the adapter's monitoring of other nodes. */
final class SimulatedProcess {

  private final World world;
  private final int host;
  private final double rate;
  private final long startedAt;
  private final long behind;
  private final @Nullable SimulatedProcess[] connections;
  private final int[] attempts;
  private final BitSet known = new BitSet();
  private final Map<String, Token> open = new TreeMap<>();
  private final Set<NodeId> up = new HashSet<>();
  private final Queue<Runnable> deferred = new ArrayDeque<>();
  private final Set<String> stuck = new HashSet<>();
  private final Map<UUID, Long> probeAnswered = new HashMap<>();
  private State state;
  private boolean isolated;
  private Time leaseUntil = Time.NEVER;
  private boolean alive = true;
  private boolean answers;
  private long pausedUntil;
  private long suspended;
  private long suspendedAt = -1;
  private long gridVersion = -1;
  private int crashAfterEffects = -1;

  SimulatedProcess(World world, int host) {
    this.world = world;
    this.host = host;
    this.startedAt = world.now();
    this.behind = world.haveDisks() ? world.random.nextInt(10_000) : 0;
    this.connections = new SimulatedProcess[world.plan.hosts()];
    this.attempts = new int[world.plan.hosts()];
    this.rate = 1 + (world.random.nextDouble() * 2 - 1) * World.TIMING.driftPermille() / 2000.0;
    NodeId id = new NodeId(new UUID(world.random.nextLong(), world.random.nextLong() & ~0xFFFL));
    boolean elastic = world.plan.family().hasElasticList();
    Member self = new Member(
        id,
        "node-" + host,
        World.address(host),
        new UUID(world.random.nextLong(), host),
        new ClusterSettings(
            World.SEGMENTS,
            "replicated",
            1,
            300,
            elastic ? world.operator.describe(host) : "",
            "none",
            "safe",
            "all"),
        FormatLevels.announce(labels(), world.plan.formatLevel()));
    ProtocolConfig config = new ProtocolConfig(
        World.TIMING,
        hosts(),
        world.plan.tieBreaker(),
        world.isAvailable(),
        world.haveDisks(),
        world.limits());
    this.state = new State(config, self, time());
    world.register(id, this);
  }

  private Set<String> labels() {
    if (world.plan.family().hasDatabase()) {
      return Set.of(CopyLabels.DATABASE);
    }
    return world.plan.family().hasElasticList() ? Set.of(HostListTracker.ELASTIC) : Set.of();
  }

  private ClusterHosts hosts() {
    known.set(host);
    if (world.plan.family().hasDatabase()) {
      return new ClusterHosts(
          addresses(), 1, world.bootstrapTimeout(), true, SimulatedDatabase.TOLERANCE);
    }
    if (world.plan.family().hasElasticList()) {
      ClusterHosts listed = world.operator.hosts(host);
      listed.addresses().forEach(address -> known.set(World.host(address)));
      return listed;
    }
    return new ClusterHosts(
        knownAtFirst(), world.plan.quorum(), world.bootstrapTimeout(), world.havePods(), 0);
  }

  /** With pods, DNS returns some addresses at first, and all after a while. */
  private List<Address> knownAtFirst() {
    if (world.havePods()) {
      for (int other = 0; other < world.plan.hosts(); other++) {
        known.set(other, other == host || world.random.nextInt(3) == 0);
      }
      world.after(world.random.nextInt(600), () -> learn(world.addresses()));
    } else {
      known.set(0, world.plan.hosts());
    }
    return addresses();
  }

  private List<Address> addresses() {
    return known.stream().mapToObj(World::address).toList();
  }

  /** Adds addresses at which nodes may be. */
  void learn(List<Address> addresses) {
    int before = known.cardinality();
    for (Address address : addresses) {
      known.set(World.host(address));
    }
    if (known.cardinality() > before) {
      deliver(new Input.HostsFound(addresses()));
    }
  }

  /** The name of a segment. Each host has its own local segment. */
  private String name(int segment) {
    return segment == HeldSegments.LOCAL ? World.own(host) : World.segment(segment);
  }

  NodeId id() {
    return state.id();
  }

  int host() {
    return host;
  }

  boolean isAlive() {
    return alive;
  }

  State state() {
    return state;
  }

  /** Marks the node as having stored data up to that round. */
  void setStoredRound(long round) {
    state = state.withStoredRound(round, 0).withJournals(false);
  }

  /** The state at the current time. */
  State stateNow() {
    return state.at(time());
  }

  /** From now on that segment never closes. */
  void preventClosing(int segment) {
    stuck.add(name(segment));
  }

  /** Starts to answer connections. */
  void beginToAnswer() {
    answers = true;
  }

  boolean answers() {
    return answers;
  }

  /** Whether it has left the data grid. */
  boolean isIsolated() {
    return isolated;
  }

  boolean isPaused() {
    return pausedUntil > world.now();
  }

  /** The tokens of the open segments, by {@link #name}. */
  Map<String, Token> open() {
    return open;
  }

  Set<NodeId> up() {
    return up;
  }

  Time time() {
    return timeAt(world.now());
  }

  private Time timeAt(long moment) {
    long mono = (long) ((moment - startedAt - suspended) * rate) + 1_000;
    return new Time(mono, 1_000_000 + moment - behind);
  }

  boolean isLeased() {
    return alive && time().isBefore(leaseUntil);
  }

  @Override
  public String toString() {
    return "n" + host + "#" + id();
  }

  // ---- lifecycle

  void every(int period, int jitter, Runnable task) {
    world.after(period + world.random.nextInt(2 * jitter) - jitter, () -> {
      if (alive) {
        task.run();
        every(period, jitter, task);
      }
    });
  }

  void die() {
    alive = false;
    open.clear();
  }

  /** Pauses the process. If it is suspended, its monotonic clock stops too. */
  void pause(int millis, boolean clocksToo) {
    if (!isPaused()) {
      pausedUntil = world.now() + millis;
      if (clocksToo) {
        suspendedAt = world.now();
      }
      world.after(millis, this::resume);
    }
  }

  void wake() {
    pausedUntil = Math.min(pausedUntil, world.now());
    resume();
  }

  /** Handles the input that arrived during the pause, in order. */
  private void resume() {
    if (suspendedAt >= 0 && !isPaused()) {
      suspended += world.now() - suspendedAt;
      suspendedAt = -1;
    }
    while (alive && !isPaused() && !deferred.isEmpty()) {
      deferred.remove().run();
    }
  }

  void crashAfterEffects(int count) {
    crashAfterEffects = count;
  }

  void whenRunning(Runnable task) {
    if (!alive) {
      return;
    }
    if (isPaused() || !deferred.isEmpty()) {
      deferred.add(task);
    } else {
      task.run();
    }
  }

  // ---- connections

  boolean isConnectedTo(SimulatedProcess other) {
    return connections[other.host] == other || other.connections[host] == this;
  }

  void connected(SimulatedProcess there) {
    connections[there.host] = there;
  }

  /** Begins a connection attempt, which replaces any in flight: each address has one at a time. */
  void dial(int to) {
    if (!known.get(to)) {
      return;
    }
    whenRunning(() -> {
      attempts[to]++;
      world.network.dial(this, to, attempts[to]);
    });
  }

  /** Completes an attempt, unless a later one has replaced it. */
  void dialled(int to, int attempt, Event found) {
    whenRunning(() -> {
      if (attempts[to] == attempt) {
        attempts[to]++;
        step(found);
      }
    });
  }

  void dialAllNeeded() {
    for (int to = known.nextSetBit(0); to >= 0; to = known.nextSetBit(to + 1)) {
      if (to != host) {
        dialIfNeeded(to);
      }
    }
  }

  /** Dials the host if it is not connected, or has been silent for a while. */
  void dialIfNeeded(int to) {
    SimulatedProcess there = connections[to];
    boolean silent = there == null
        || !there.isAlive()
        || state.mono() - state.peers().lastSeenAt(there.id()) > World.TIMING.renewEvery() * 3 / 2;
    if (silent) {
      dial(to);
    }
  }

  // ---- inputs and effects

  /** Delivers a message to one incarnation of this process. An unknown sender makes it dial that address. */
  void deliverTo(NodeId incarnation, NodeId sender, Message message) {
    whenRunning(() -> {
      if (!id().equals(incarnation)) {
        return;
      }
      step(new Input.Received(sender, message));
      SimulatedProcess from = world.process(sender);
      if (from != null
          && from != this
          && !sender.equals(state.peers().at(World.address(from.host)))) {
        dial(from.host);
      }
    });
  }

  void deliver(Event event) {
    if (alive && !isPaused() && deferred.isEmpty()) {
      step(event);
    } else {
      whenRunning(() -> step(event));
    }
  }

  /** The grid never reports an older state after a newer one. */
  void deliverIfNewer(long version, Event event) {
    whenRunning(() -> {
      if (version > gridVersion) {
        gridVersion = version;
        step(event);
      }
    });
  }

  private void step(Event event) {
    if (world.tracing() && !(event instanceof Input.Tick)) {
      world.trace(this + " < " + event);
    }
    if (!world.hasRegistry()) {
      state = EmptyRegistry.verify(state);
    }
    if (event instanceof Input.Tick && awaitsOperator()) {
      world.lossAccepted = true;
      step(new Input.AcceptLoss());
    }
    Time now = time();
    Step step = Protocol.step(state, new Input(now, event));
    if (event instanceof Input.Tick && !Protocol.isTickDue(state.at(now)) && !isIdle(step)) {
      throw new AssertionError(this + " would have omitted a tick that acts: " + step.effects());
    }
    perform(step);
    if (alive && state.status() == MemberStatus.GONE) {
      world.database.remove(this);
      world.kill(host, "it has left");
    }
  }

  /** Once the faults have ended and all processes are members, no further copy can return. */
  private boolean awaitsOperator() {
    return world.healed()
        && !state.awaitedGhosts().isEmpty()
        && !LastWriters.areDispensable(state)
        && world.living().size() == world.nodes()
        && world.living().stream()
            .map(SimulatedProcess::state)
            .allMatch(other -> other.isIn(state.base()) && !other.isInSync());
  }

  private boolean isIdle(Step step) {
    return step.effects().isEmpty() && timedParts(step.state()).equals(timedParts(state));
  }

  /** The parts of a state that a tick can change. */
  private static List<Object> timedParts(State state) {
    return List.of(
        state.status(),
        state.lease(),
        state.proposer(),
        state.voterState(),
        state.assignment(),
        state.acceptingMembers(),
        state.links(),
        state.nodeTable());
  }

  private void perform(Step step) {
    Epoch before = state.base();
    state = step.state();
    EpochRecord epoch = state.epoch();
    if (epoch != null && !epoch.epoch().equals(before)) {
      world.installed(before, epoch);
    }
    for (Effect effect : step.effects()) {
      if (crashAfterEffects == 0) {
        world.kill(host, "in the middle of a step");
      }
      if (!alive) {
        return;
      }
      if (crashAfterEffects > 0) {
        crashAfterEffects--;
      }
      perform(effect);
    }
  }

  private void perform(Effect effect) {
    if (world.tracing()) {
      world.trace(this + " > " + effect);
    }
    if (effect instanceof Send send) {
      if (!world.faultInjector.onSend(this, send.message())) {
        world.network.send(this, send.to(), send.message());
      }
    } else if (effect instanceof LeaseValid valid) {
      boolean continues = isLeased();
      leaseUntil = valid.until();
      if (!continues) {
        world.invariants.leased(this);
      }
    } else if (effect instanceof OpenSegment opening) {
      open(opening.segment(), opening.token());
    } else if (effect instanceof CloseSegment closing && !stuck.contains(name(closing.segment()))) {
      closeWithin(15, closing.segment(), closing.token());
    } else if (effect instanceof AwaitIdle request) {
      awaitIdle(request);
    } else if (effect instanceof RetryAfter retry) {
      world.after(retry.millis() / 10, () -> deliver(new RetryDue(retry.segment(), retry.token())));
    } else if (effect instanceof Effect.Heartbeat heartbeat) {
      world.database.exchange(this, heartbeat);
    } else if (effect instanceof Effect.QuorumChanged quorum && !quorum.present()) {
      world.invariants.disturbed(this, false);
    } else if (effect instanceof Effect.Refused && world.plan.family() == Plan.Family.RELISTING) {
      world.operator.refused(host);
    } else if (effect instanceof NewIncarnation incarnation) {
      world.invariants.disturbed(this, true);
      world.register(incarnation.self(), this);
      world.closeConnectionsTo(this);
    } else if (effect instanceof Reach reach) {
      learn(reach.addresses());
    } else if (effect instanceof Effect.ProbeGrid probe) {
      probe(probe.nodes());
    } else if (effect instanceof Effect.LeaveGrid) {
      isolated = true;
    } else if (effect instanceof MembersChanged change) {
      isolated = false;
      world.invariants.membersChanged(this, change);
    } else if (effect instanceof Effect.Refused refused) {
      throw new Violation("AWAY", this + " is sent away: " + refused.reason());
    }
  }

  private void probe(List<Member> nodes) {
    for (Member node : nodes) {
      SimulatedProcess there = world.process(node.id());
      if (there != null && world.network.carriesProbes(this, there)) {
        probeAnswered.put(node.data(), world.now());
      }
    }
    probeAnswered.values().removeIf(at -> world.now() - at > World.TIMING.lease() / 2);
    Set<UUID> responding = Set.copyOf(probeAnswered.keySet());
    if (!responding.equals(state.links().grid())) {
      world.after(2, () -> deliver(new Input.GridReached(responding)));
    }
  }

  private void open(int segment, Token token) {
    world.invariants.opening(this, name(segment), token);
    open.put(name(segment), token);
    world.opened(this, token);
    world.after(world.random.nextInt(10), () -> deliver(new SegmentOpened(segment, token)));
    if (!world.healed() && world.random.nextInt(40) == 0) {
      closeWithin(60, segment, token);
    }
  }

  /** In some schedules children are busy occasionally, or until the faults end. */
  private void awaitIdle(AwaitIdle request) {
    switch (world.work()) {
      case NONE -> step(new SegmentIdle(request));
      case SHORT -> world.after(world.random.nextInt(150), () -> deliver(new SegmentIdle(request)));
      case LONG -> {} // the request is repeated
    }
  }

  private void closeWithin(int millis, int segment, Token token) {
    world.after(
        world.random.nextInt(millis),
        () -> whenRunning(() -> {
          if (open.remove(name(segment), token)) {
            step(new SegmentClosed(segment, token, 1));
          }
        }));
  }

  @Nullable
  Token tokenOf(String segment) {
    return open.get(segment);
  }
}
