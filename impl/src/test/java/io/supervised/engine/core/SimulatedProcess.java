package io.supervised.engine.core;

import io.supervised.Token;
import io.supervised.engine.core.Effect.AwaitIdle;
import io.supervised.engine.core.Effect.CloseSegment;
import io.supervised.engine.core.Effect.LeaseValid;
import io.supervised.engine.core.Effect.MembersChanged;
import io.supervised.engine.core.Effect.NewLife;
import io.supervised.engine.core.Effect.OpenSegment;
import io.supervised.engine.core.Effect.Reach;
import io.supervised.engine.core.Effect.RetryAfter;
import io.supervised.engine.core.Effect.Send;
import io.supervised.engine.core.Input.Event;
import io.supervised.engine.core.Input.RetryDue;
import io.supervised.engine.core.Input.SegmentClosed;
import io.supervised.engine.core.Input.SegmentIdle;
import io.supervised.engine.core.Input.SegmentOpened;
import io.supervised.engine.core.State.Standing;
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

/** A process on a host: a node, its clocks, its segments, and the adapter's part of watching others. */
final class SimulatedProcess {

  private final World world;
  private final int host;
  private final double rate;
  private final long born;
  private final long behind;
  private final @Nullable SimulatedProcess[] connections;
  private final int[] attempts;
  private final BitSet known = new BitSet();
  private final Map<String, Token> open = new TreeMap<>();
  private final Set<NodeId> up = new HashSet<>();
  private final Queue<Runnable> asleep = new ArrayDeque<>();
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
    this.born = world.now();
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
        FormatLevels.announce(
            elastic ? Set.of(HostLists.ELASTIC) : Set.of(), world.plan.formatLevel()));
    Setup setup = new Setup(
        World.TIMING,
        hosts(),
        world.plan.tieBreaker(),
        world.isAvailable(),
        world.haveDisks(),
        world.limits());
    this.state = new State(setup, self, time());
    world.register(id, this);
  }

  private Hosts hosts() {
    known.set(host);
    if (world.plan.family().hasDatabase()) {
      return new Hosts(addresses(), 1, world.patience(), true, SimulatedDatabase.TOLERANCE);
    }
    if (world.plan.family().hasElasticList()) {
      Hosts listed = world.operator.hosts(host);
      listed.addresses().forEach(address -> known.set(World.host(address)));
      return listed;
    }
    return new Hosts(knownAtFirst(), world.plan.quorum(), world.patience(), world.havePods(), 0);
  }

  /** Of pods, the DNS knows some at first, and all after a while. */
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

  /** Nodes may be there. */
  void learn(List<Address> addresses) {
    int before = known.cardinality();
    for (Address address : addresses) {
      known.set(World.host(address));
    }
    if (known.cardinality() > before) {
      take(new Input.HostsFound(addresses()));
    }
  }

  /** What a segment is called here: each host has one of its own. */
  private String name(int segment) {
    return segment == Holdings.LOCAL ? World.own(host) : World.segment(segment);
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

  /** A disk has what there was up to that round. */
  void remember(long round) {
    state = state.remembering(round);
  }

  /** The state as it would be if something happened now. */
  State stateNow() {
    return state.at(time());
  }

  /** From now on that segment never closes. */
  void stick(int segment) {
    stuck.add(name(segment));
  }

  /** Answers others from now on. */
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

  /** The tokens of what is open here, by {@link #name}. */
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
    long mono = (long) ((moment - born - suspended) * rate) + 1_000;
    return new Time(mono, 1_000_000 + moment - behind);
  }

  boolean isLeased() {
    return alive && time().isBefore(leaseUntil);
  }

  @Override
  public String toString() {
    return "n" + host + "#" + id();
  }

  // ---- life

  void every(int period, int jitter, Runnable what) {
    world.after(period + world.random.nextInt(2 * jitter) - jitter, () -> {
      if (alive) {
        what.run();
        every(period, jitter, what);
      }
    });
  }

  void die() {
    alive = false;
    open.clear();
  }

  /** Stands still; a suspended one does not even see its monotonic clock go on. */
  void pause(int millis, boolean clocksToo) {
    if (!isPaused()) {
      pausedUntil = world.now() + millis;
      if (clocksToo) {
        suspendedAt = world.now();
      }
      world.after(millis, this::goOn);
    }
  }

  void wake() {
    pausedUntil = Math.min(pausedUntil, world.now());
    goOn();
  }

  /** Takes what has come in the meantime, in its order. */
  private void goOn() {
    if (suspendedAt >= 0 && !isPaused()) {
      suspended += world.now() - suspendedAt;
      suspendedAt = -1;
    }
    while (alive && !isPaused() && !asleep.isEmpty()) {
      asleep.remove().run();
    }
  }

  void crashAfterEffects(int count) {
    crashAfterEffects = count;
  }

  void whenAwake(Runnable what) {
    if (!alive) {
      return;
    }
    if (isPaused() || !asleep.isEmpty()) {
      asleep.add(what);
    } else {
      what.run();
    }
  }

  // ---- connections

  boolean isConnectedTo(SimulatedProcess other) {
    return connections[other.host] == other || other.connections[host] == this;
  }

  void connected(SimulatedProcess there) {
    connections[there.host] = there;
  }

  /** Begins an attempt, which takes the place of one that is under way: each address has one at a time. */
  void dial(int to) {
    if (!known.get(to)) {
      return;
    }
    whenAwake(() -> {
      attempts[to]++;
      world.wire.dial(this, to, attempts[to]);
    });
  }

  /** The end of an attempt, if it is still the present one. */
  void dialled(int to, int attempt, Event found) {
    whenAwake(() -> {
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

  /** Dials whoever is not connected, or has not been heard for a while. */
  void dialIfNeeded(int to) {
    SimulatedProcess there = connections[to];
    boolean silent = there == null
        || !there.isAlive()
        || state.mono() - state.peers().lastHeard(there.id()) > World.TIMING.renewEvery() * 3 / 2;
    if (silent) {
      dial(to);
    }
  }

  // ---- inputs and effects

  /** A message to one life of this process. Who is sent one by a life it has not met looks who is there. */
  void takeFor(NodeId life, NodeId sender, Message message) {
    whenAwake(() -> {
      if (!id().equals(life)) {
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

  void take(Event event) {
    if (alive && !isPaused() && asleep.isEmpty()) {
      step(event);
    } else {
      whenAwake(() -> step(event));
    }
  }

  /** The grid never tells of an older state after a newer one. */
  void takeIfNewer(long version, Event event) {
    whenAwake(() -> {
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
    perform(Protocol.step(state, new Input(time(), event)));
    if (alive && state.standing() == Standing.GONE) {
      world.database.remove(this);
      world.kill(host, "it has left");
    }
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
      if (!world.strikes.atSending(this, send.message())) {
        world.wire.send(this, send.to(), send.message());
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
    } else if (effect instanceof AwaitIdle order) {
      awaitIdle(order);
    } else if (effect instanceof RetryAfter retry) {
      world.after(retry.millis() / 10, () -> take(new RetryDue(retry.segment(), retry.token())));
    } else if (effect instanceof Effect.Heartbeat heartbeat) {
      world.database.exchange(this, heartbeat);
    } else if (effect instanceof Effect.QuorumChanged quorum && !quorum.present()) {
      world.invariants.disturbed(this, false);
    } else if (effect instanceof Effect.Refused && world.plan.family() == Plan.Family.RELISTING) {
      world.operator.refused(host);
    } else if (effect instanceof NewLife life) {
      world.invariants.disturbed(this, true);
      world.register(life.self(), this);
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
      if (there != null && world.wire.carriesProbes(this, there)) {
        probeAnswered.put(node.data(), world.now());
      }
    }
    probeAnswered.values().removeIf(at -> world.now() - at > World.TIMING.lease() / 2);
    Set<UUID> responding = Set.copyOf(probeAnswered.keySet());
    if (!responding.equals(state.links().grid())) {
      world.after(2, () -> take(new Input.GridReached(responding)));
    }
  }

  private void open(int segment, Token token) {
    world.invariants.opening(this, name(segment), token);
    open.put(name(segment), token);
    world.opened(this, token);
    world.after(world.random.nextInt(10), () -> take(new SegmentOpened(segment, token)));
    if (!world.healed() && world.random.nextInt(40) == 0) {
      closeWithin(60, segment, token);
    }
  }

  /** In some schedules children are at work now and then, or until the faults are over. */
  private void awaitIdle(AwaitIdle order) {
    switch (world.work()) {
      case NONE -> step(new SegmentIdle(order));
      case SHORT -> world.after(world.random.nextInt(150), () -> take(new SegmentIdle(order)));
      case LONG -> {} // it is asked for again
    }
  }

  private void closeWithin(int millis, int segment, Token token) {
    world.after(
        world.random.nextInt(millis),
        () -> whenAwake(() -> {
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
