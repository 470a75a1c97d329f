package io.supervised.engine.core;

import io.supervised.Token;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.member.Placement;
import io.supervised.engine.core.message.Input;
import io.supervised.engine.core.message.Input.GridChanged;
import io.supervised.engine.core.message.Input.Leave;
import io.supervised.engine.core.state.MoveLimits;
import io.supervised.engine.core.state.Timing;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Simulates hosts, a network and a clock in one thread, so that a schedule is deterministic. Each host runs one process, which
 * is a node with one or more successive incarnations. Times are simulated milliseconds.
 */
final class World {

  static final int SEGMENTS = 4;
  static final Timing TIMING = new Timing(300, 24, 20);
  private static final List<Address> ADDRESSES =
      IntStream.range(0, 16).mapToObj(host -> new Address("h" + host, 18_000)).toList();
  private static final List<String> SEGMENT_NAMES =
      IntStream.range(0, SEGMENTS).mapToObj(number -> "segment " + number).toList();
  private static final List<String> OWN_NAMES = IntStream.range(0, ADDRESSES.size())
      .mapToObj(host -> "own segment of host " + host)
      .toList();
  private static final int TICK = 20;
  private static final int DIAL = 30;
  private static final int MAX_EVENTS = 200_000;
  private static final Set<Plan.Family> UNLIMITED =
      EnumSet.of(Plan.Family.REGISTRY, Plan.Family.FOUNDING, Plan.Family.REFOUNDING);
  private static final Set<Plan.Family> WITH_DATA = EnumSet.of(
      Plan.Family.REGISTRY,
      Plan.Family.REFOUNDING,
      Plan.Family.RETURNS,
      Plan.Family.STORED,
      Plan.Family.SURVIVORS,
      Plan.Family.CASCADE,
      Plan.Family.LINKS,
      Plan.Family.UNLISTED_LINKS);
  private static final MoveLimits NO_LIMITS = new MoveLimits(SEGMENTS, 0, 0, 100);

  final Plan plan;
  final SplittableRandom random;
  final Invariants invariants;
  final SimulatedNetwork network;
  final FaultInjector faultInjector;
  final SimulatedDatabase database;
  final ListOperator operator;
  final @Nullable SimulatedProcess[] processes;
  private final SimulationScheduler scheduler = new SimulationScheduler();
  private final Map<NodeId, SimulatedProcess> byId = new HashMap<>();
  private final @Nullable SimulatedDataGrid registry;
  private final @Nullable Consumer<String> trace;
  private final BitSet vanished = new BitSet();
  private int events;
  private int shift;
  /** Whether an operator has given up the writes of former members. */
  boolean lossAccepted;

  private boolean healed;
  private MoveLimits limits;

  World(Plan plan, @Nullable Consumer<String> trace) {
    this.plan = plan;
    this.trace = trace;
    this.random = new SplittableRandom(plan.seed() ^ 0x5DEECE66DL);
    this.invariants = new Invariants(this);
    this.network = new SimulatedNetwork(this);
    this.faultInjector = new FaultInjector(this);
    this.processes = new SimulatedProcess[plan.hosts()];
    this.limits = UNLIMITED.contains(plan.family()) ? NO_LIMITS : limits(plan.seed());
    this.database = new SimulatedDatabase(this);
    this.operator = new ListOperator(this);
    boolean elastic = plan.family().hasElasticList() || plan.family().hasDatabase();
    this.registry = WITH_DATA.contains(plan.family()) || (elastic && plan.seed() % 8 == 0)
        ? new SimulatedDataGrid(this, CascadePlans.viewDelay(plan), slowestView())
        : null;
  }

  /**
   * Faults in data and bootstrap show when all segments move at once, so those families have no limits. Of the other schedules,
   * some have almost none, and some move one segment at a time, with pauses and delays.
   */
  private static MoveLimits limits(long seed) {
    return new MoveLimits(
        1 + Math.floorMod(seed, SEGMENTS),
        Math.floorMod(seed, 3) * 15L,
        Math.floorMod(seed, 5) * 40L,
        100);
  }

  /** The time for which a bootstrap waits for unresponsive hosts: forever or not at all. */
  long bootstrapTimeout() {
    return mustKeepAllData() ? Long.MAX_VALUE : 0;
  }

  private int slowestView() {
    return plan.family() == Plan.Family.REFOUNDING && plan.seed() % 3 == 0 ? 600 : 60;
  }

  /** Whether no data may be lost that a live process has, reachable or not. */
  boolean mustKeepAllData() {
    return haveDisks()
        || plan.family() == Plan.Family.SURVIVORS
        || plan.family() == Plan.Family.CASCADE
        || plan.family() == Plan.Family.RETURNS
        || (plan.family() == Plan.Family.REFOUNDING && plan.seed() % 2 == 0);
  }

  /** Whether a process's data is available to the next one on its host, whose clock may be behind. */
  boolean haveDisks() {
    return plan.family() == Plan.Family.STORED;
  }

  MoveLimits limits() {
    return limits;
  }

  /** The work that a move would interrupt: some in two of seven schedules, until the faults end. */
  Work work() {
    return switch (healed ? 0 : Math.floorMod(plan.seed(), 7)) {
      case 5 -> Work.SHORT;
      case 6 -> Work.LONG;
      default -> Work.NONE;
    };
  }

  /** The duration of work in children. */
  enum Work {
    NONE,
    SHORT,
    LONG
  }

  /** Sets the move limits of nodes that start later. */
  void limit(MoveLimits others) {
    limits = others;
  }

  long now() {
    return scheduler.now();
  }

  /** Whether all partitions keep running, so that a segment may be open twice. */
  boolean isAvailable() {
    return plan.family() == Plan.Family.AVAILABLE;
  }

  boolean healed() {
    return healed;
  }

  boolean tracing() {
    return trace != null;
  }

  void trace(String line) {
    if (trace != null) {
      trace.accept(String.format("%6d %s", now(), line));
    }
  }

  void after(long delay, Runnable task) {
    scheduler.schedule(now() + Math.max(0, delay), task);
  }

  void run(long end) {
    for (Runnable next = scheduler.next(end); next != null; next = scheduler.next(end)) {
      next.run();
      if (++events > MAX_EVENTS) {
        throw new Violation("L1", "no end of events");
      }
    }
  }

  void installed(Epoch before, EpochRecord epoch) {
    if (plan.family() == Plan.Family.OUTAGE && !database.isReachable(living().get(0))) {
      throw new Violation("L3", "a new epoch during a database outage");
    }
    if (registry != null) {
      registry.installed(before, epoch);
    }
  }

  void opened(SimulatedProcess holder, Token token) {
    if (registry != null) {
      registry.opened(holder, token.round());
    }
  }

  /** Checks the data invariants once the cluster has settled. */
  void checkData() {
    if (registry != null) {
      registry.check();
    }
  }

  int events() {
    return events;
  }

  // ---- hosts

  List<Address> addresses() {
    return ADDRESSES.subList(0, plan.hosts());
  }

  static String segment(int number) {
    return SEGMENT_NAMES.get(number);
  }

  /** The name of a host's local segment. */
  static String own(int host) {
    return OWN_NAMES.get(host);
  }

  static int host(Address address) {
    return Integer.parseInt(address.host(), 1, address.host().length(), 10);
  }

  static Address address(int host) {
    return ADDRESSES.get(host);
  }

  void boot(int host) {
    if (processes[host] != null || isReplaced(host) || vanished.get(host)) {
      return;
    }
    SimulatedProcess process = new SimulatedProcess(this, host);
    processes[host] = process;
    trace("n" + host + " boots as " + process.id());
    if (registry != null) {
      registry.booted(process);
    }
    if (registry != null && haveDisks()) {
      registry.joined(process, () -> begin(process));
    } else {
      begin(process);
    }
    if (plan.isDrainedInTheEnd(host) && healed) {
      process.deliver(new Input.Drain(true));
    }
    gridChanges();
  }

  private void begin(SimulatedProcess process) {
    process.beginToAnswer();
    process.every(TICK, 4, () -> process.deliver(new Input.Tick()));
    if (plan.family().hasElasticList() || plan.family().hasDatabase()) {
      process.every(DIAL, 10, process::dialAllNeeded);
      process.dialAllNeeded();
      return;
    }
    for (int other = 0; other < plan.hosts(); other++) {
      if (other != process.host()) {
        int to = other;
        process.every(DIAL, 10, () -> process.dialIfNeeded(to));
        process.dial(to);
      }
    }
  }

  /** Whether addresses come and go. */
  boolean havePods() {
    return plan.family() == Plan.Family.PODS;
  }

  /** Whether the pod that would be there runs at its other address. */
  private boolean isReplaced(int host) {
    return havePods() && processes[(host + plan.nodes()) % plan.hosts()] != null;
  }

  void kill(int host, String why) {
    SimulatedProcess process = processes[host];
    if (process == null) {
      return;
    }
    trace("n" + host + " dies: " + why);
    process.die();
    if (registry != null) {
      registry.died(process);
    }
    processes[host] = null;
    closeConnectionsTo(process);
    gridChanges();
    if (healed) {
      after(50, () -> boot(host));
    }
  }

  /** The host is gone permanently, unless it is the last one. */
  void vanish(int host) {
    if (nodes() > 1) {
      vanished.set(host);
      kill(host, "its host has vanished");
    }
  }

  boolean hasVanished(int host) {
    return vanished.get(host);
  }

  /** The number of nodes once the faults have ended. */
  int nodes() {
    return plan.nodes() - vanished.cardinality();
  }

  /** Makes each process that sees the connection close dial that address again. */
  void closeConnectionsTo(SimulatedProcess gone) {
    for (SimulatedProcess other : processes) {
      if (other != null && other != gone && other.isConnectedTo(gone)) {
        if (!network.isCut(gone, other)) {
          after(1 + random.nextInt(5), () -> other.dial(gone.host()));
        }
      }
    }
  }

  /** Shuts a node down gracefully. The adapter waits for a limited time, and then ends anyway. */
  void stop(int host) {
    SimulatedProcess process = processes[host];
    if (process == null) {
      return;
    }
    trace("n" + host + " is to leave");
    process.deliver(new Leave());
    after(400 + random.nextInt(200), () -> {
      if (process.isAlive() && process.state().hasNothingLeftToStop()) {
        process.deliver(new Input.End());
      }
    });
    after(900, () -> {
      if (process.isAlive()) {
        kill(host, "its patience is over");
      }
    });
  }

  void register(NodeId id, SimulatedProcess process) {
    byId.put(id, process);
  }

  @Nullable
  SimulatedProcess process(NodeId id) {
    return byId.get(id);
  }

  int host(NodeId id) {
    SimulatedProcess process = byId.get(id);
    return process == null ? -1 : process.host();
  }

  // ---- the data grid

  /** Notifies each node of the new grid members at its own time. If the registry is simulated too, it does that instead. */
  void gridChanges() {
    if (registry != null) {
      registry.rehash();
      return;
    }
    List<SimulatedProcess> members = living();
    Placement placement = placement(members);
    long version = scheduler.scheduled();
    Set<UUID> data = new HashSet<>();
    members.forEach(member -> data.add(member.state().self().data()));
    GridView view = new GridView(version, data);
    for (SimulatedProcess process : members) {
      after(
          5 + random.nextInt(healed ? 40 : 150),
          () -> process.deliverIfNewer(version, new GridChanged(placement, view)));
    }
  }

  Placement placement(List<SimulatedProcess> members) {
    return new SimulatedPlacement(this, members, shift);
  }

  List<SimulatedProcess> living() {
    List<SimulatedProcess> living = new ArrayList<>();
    for (SimulatedProcess process : processes) {
      if (process != null) {
        living.add(process);
      }
    }
    return living;
  }

  /** Shifts the consistent hash, so that the segments have other destinations. */
  void rehash(int by) {
    shift = by;
    gridChanges();
  }

  void onProcess(int host, Consumer<SimulatedProcess> task) {
    SimulatedProcess process = processes[host];
    if (process != null) {
      task.accept(process);
    }
  }

  /** Ends the faults, and restarts or resumes every process that is down or paused. */
  void heal() {
    healed = true;
    trace("heal");
    for (int host = 0; host < plan.hosts(); host++) {
      boolean drained = plan.isDrainedInTheEnd(host);
      onProcess(host, process -> process.deliver(new Input.Drain(drained)));
    }
    network.heal();
    shift = 0;
    for (int host = 0; host < plan.hosts(); host++) {
      boot(host);
      onProcess(host, SimulatedProcess::wake);
    }
    gridChanges();
  }

  boolean hasRegistry() {
    return registry != null;
  }
}
