package io.supervised.engine.core;

import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.message.GrantId;
import io.supervised.engine.core.message.Input;
import io.supervised.engine.core.replica.RejoinRule;
import io.supervised.engine.core.replica.RejoinRule.Verdict;
import io.supervised.engine.core.replica.WriteRule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the registry in the data grid. Every process has a copy, and writes go to the members of the writer's view. Each
 * partition continues independently, and in a merge the entry with the higher version wins, unless the {@link RejoinRule} lets a node return as an empty member. Every process installs a view at
 * its own time.
 *
 * <p>Users start and stop names at their holders. Holders also touch entries by themselves, as when they count a restart: they
 * rewrite the entry with a newer version. A name without an entry counts as declared, and is started.
 */
final class SimulatedDataGrid {

  private static final int NAMES = 6;
  private static final int MAX_TRANSFER_MILLIS = 400;

  private final World world;
  private final int delay;
  private final int slowest;
  private final Map<SimulatedProcess, Replica> replicas = new HashMap<>();
  private final List<Acknowledged> acknowledged = new ArrayList<>();
  private final Map<Epoch, Epoch> origins = new HashMap<>();
  private final Map<Integer, Map<Integer, Entry>> disks = new HashMap<>();
  private final Map<Integer, Long> rounds = new HashMap<>();
  private long views;
  private long operations;

  /**
   * Creates a grid.
   *
   * @param delay the minimum delay of a new view, in milliseconds
   * @param slowest the maximum additional delay
   */
  SimulatedDataGrid(World world, int delay, int slowest) {
    this.world = world;
    this.delay = delay;
    this.slowest = slowest;
    scheduleNextRound();
  }

  /** The version of a write: its grant and sequence number. */
  private record Write(GrantId grant, long sequence) implements Comparable<Write> {

    /** The version of an entry that was never written. */
    static final Write NONE = new Write(new GrantId(Epoch.NONE, 0), 0);

    @Override
    public int compareTo(Write other) {
      int order = grant.compareTo(other.grant);
      return order == 0 ? Long.compare(sequence, other.sequence) : order;
    }
  }

  /**
   * A name's entry. The newer operation wins, and then the newer write: a cluster that bootstrapped while the only node that
   * knew of an operation hung has its own entries when that node returns.
   *
   * @param operation what the user last did to the name, with {@code done}, when it was done
   * @param touches how often holders have written it since, as the state of a child that counts its calls
   */
  private record Entry(long operation, Write done, Write written, long touches) {

    /** The entry of an unknown name. */
    static final Entry NONE = new Entry(0, Write.NONE, Write.NONE, 0);

    /** Whether it lacks an update that the other entry has. */
    boolean isBehind(Entry other) {
      return operation < other.operation
          || (operation == other.operation && touches < other.touches);
    }

    boolean isNewerThan(@Nullable Entry other) {
      if (other == null) {
        return true;
      }
      int order = done.compareTo(other.done);
      return order > 0 || (order == 0 && written.compareTo(other.written) > 0);
    }
  }

  private static final class Replica {
    private final Map<Integer, Entry> entries = new TreeMap<>();
    private long view;
    private Set<SimulatedProcess> members = Set.of();
    private long sequence;
    private final RejoinRule rejoins = new RejoinRule();

    /** Set while it returns as an empty member. */
    private @Nullable Transfer transfer;
  }

  /** A state transfer to a returning node, which keeps its previous entries meanwhile. */
  private record Transfer(Replica kept, Verdict verdict, Set<SimulatedProcess> sources) {}

  /**
   * An entry whose write was acknowledged to the user.
   *
   * @param origin of the cluster in which it was written
   * @param by the processes that had it at that time
   */
  private record Acknowledged(int name, Entry entry, Epoch origin, Set<SimulatedProcess> by) {

    boolean isHeldByLiveProcess() {
      return by.stream().anyMatch(SimulatedProcess::isAlive);
    }
  }

  /**
   * Records the origin of an epoch: that of its predecessor, or itself for a first epoch. The leader installs an epoch before
   * any joining node does.
   */
  void installed(Epoch before, EpochRecord epoch) {
    Epoch origin = before.equals(Epoch.NONE) ? epoch.epoch() : origins.get(before);
    origins.putIfAbsent(epoch.epoch(), Objects.requireNonNull(origin));
  }

  private Epoch originOf(SimulatedProcess member) {
    return Objects.requireNonNull(origins.get(member.state().base()));
  }

  /** If hosts have disks, a process starts with the data of the previous one on its host. */
  void booted(SimulatedProcess process) {
    if (world.haveDisks()) {
      of(process).entries.putAll(disks.getOrDefault(process.host(), Map.of()));
      if (rounds.containsKey(process.host())) {
        process.setStoredRound(rounds.get(process.host()));
      }
    }
  }

  /** With disks, a node exchanges data with the nodes that it reaches before it looks for a cluster. */
  void joined(SimulatedProcess process, Runnable then) {
    Set<SimulatedProcess> group = of(process).members;
    List<SimulatedProcess> reached = group.stream()
        .filter(other -> other == process || world.network.areConnected(process, other))
        .toList();
    if (reached.contains(process)
        && reached.stream().allMatch(other -> of(other).members.contains(process))) {
      reached.forEach(other -> merge(of(other), of(process)));
      reached.forEach(other -> merge(of(process), of(other)));
      then.run();
    } else if (process.isAlive()) {
      world.after(5, () -> joined(process, then));
    }
  }

  /** Holders publish their activations immediately, and with them the round. */
  void opened(SimulatedProcess holder, long round) {
    of(holder).members.forEach(member -> rounds.merge(member.host(), round, Math::max));
  }

  void died(SimulatedProcess process) {
    Replica replica = of(process);
    Transfer transfer = replica.transfer;
    if (transfer != null) { // its journal still has the previous entries
      replica.transfer = null;
      merge(transfer.kept(), replica);
    }
    disks.put(process.host(), Map.copyOf(replica.entries));
  }

  private void scheduleNextRound() {
    world.after(20 + world.random.nextInt(20), () -> {
      world.living().forEach(process -> of(process).rejoins.observe(process.state()));
      updateViews();
      world.living().forEach(this::verifyCopy);
      if (world.random.nextInt(2) == 0) {
        useOnce();
      }
      scheduleNextRound();
    });
  }

  private Replica of(SimulatedProcess process) {
    return replicas.computeIfAbsent(process, none -> new Replica());
  }

  // ---- views

  /** Forms a view of each group of connected processes that does not have one yet. */
  private void updateViews() {
    List<SimulatedProcess> left = new ArrayList<>(world.living());
    while (!left.isEmpty()) {
      SimulatedProcess first = left.remove(0);
      Set<SimulatedProcess> group = new LinkedHashSet<>(Set.of(first));
      left.removeIf(other -> world.network.areConnected(first, other) && group.add(other));
      boolean changed = group.stream().anyMatch(member -> !of(member).members.equals(group));
      if (changed) {
        long number = ++views;
        displaceReturning(group);
        group.forEach(member -> world.after(
            delay + world.random.nextInt(slowest), () -> install(member, number, group)));
      }
    }
  }

  /** Empties the other processes of a new group, if one partition knows that it needs none of their entries. */
  private void displaceReturning(Set<SimulatedProcess> group) {
    for (SimulatedProcess coordinator : group) {
      Set<SimulatedProcess> sources = new LinkedHashSet<>(of(coordinator).members);
      sources.retainAll(group);
      List<SimulatedProcess> others =
          group.stream().filter(other -> !sources.contains(other)).toList();
      if (of(coordinator).transfer == null
          && sources.contains(coordinator)
          && verdictOf(coordinator).joinEmpty().containsAll(addresses(others))) {
        sources.removeIf(source -> of(source).transfer != null);
        others.forEach(returning -> displace(returning, sources));
        return;
      }
    }
  }

  private Verdict verdictOf(SimulatedProcess process) {
    return of(process).rejoins.verdict(process.stateNow());
  }

  private static List<UUID> addresses(Collection<SimulatedProcess> processes) {
    return processes.stream().map(process -> process.state().self().data()).toList();
  }

  private void displace(SimulatedProcess process, Set<SimulatedProcess> sources) {
    Replica replica = of(process);
    if (replica.transfer == null) {
      world.trace(process + " returns empty to " + sources);
      Transfer transfer = new Transfer(new Replica(), verdictOf(process), sources);
      merge(replica, transfer.kept());
      replica.entries.clear();
      replica.transfer = transfer;
      world.after(
          delay + slowest + (int) (views * 97 % MAX_TRANSFER_MILLIS),
          () -> endTransferUnlessStalled(process, transfer));
    }
  }

  /** A transfer waits for unreachable sources for as long as the view has them. */
  private void endTransferUnlessStalled(SimulatedProcess process, Transfer transfer) {
    if (!transfer.equals(of(process).transfer)) {
      return;
    }
    List<SimulatedProcess> sources =
        of(process).members.stream().filter(transfer.sources()::contains).toList();
    if (sources.isEmpty()
        || sources.stream()
            .anyMatch(source -> source.isAlive() && world.network.areConnected(process, source))) {
      endTransfer(process, transfer);
    } else {
      world.after(10, () -> endTransferUnlessStalled(process, transfer));
    }
  }

  private void endTransfer(SimulatedProcess process, @Nullable Transfer transfer) {
    Replica replica = of(process);
    if (transfer == null || !transfer.equals(replica.transfer)) {
      return;
    }
    List<SimulatedProcess> reached = world.living().stream()
        .filter(other -> transfer.sources().contains(other)
            && of(other).transfer == null
            && world.network.areConnected(process, other))
        .toList();
    replica.transfer = null;
    reached.forEach(source -> merge(of(source), replica));
    if (transfer.verdict().needsOwnCopy(addresses(transfer.sources()), addresses(reached))) {
      world.trace(process + " restores its copy");
      merge(transfer.kept(), replica);
    }
    // A view that it has installed meanwhile may have added members, whose entries it still lacks.
    List<SimulatedProcess> members = replica.members.stream()
        .filter(other -> other.isAlive() && world.network.areConnected(process, other))
        .toList();
    members.forEach(other -> merge(of(other), replica));
    members.forEach(other -> merge(replica, of(other)));
  }

  private void install(SimulatedProcess process, long number, Set<SimulatedProcess> group) {
    Replica replica = of(process);
    if (!process.isAlive() || replica.view >= number) {
      return;
    }
    if (group.stream()
        .anyMatch(other ->
            other != process && other.isAlive() && !world.network.areConnected(process, other))) {
      world.after(10, () -> install(process, number, group)); // its data cannot be transferred yet
      return;
    }
    world.trace(process + " installs view " + number + " of " + group);
    replica.view = number;
    replica.members = group;
    if (replica.transfer != null && Collections.disjoint(replica.transfer.sources(), group)) {
      endTransfer(process, replica.transfer); // it becomes an owner, because no other one is left
    }
    report(process);
    for (SimulatedProcess other : group) {
      if (other.isAlive() && world.network.areConnected(process, other)) {
        merge(of(other), replica);
        merge(replica, of(other));
      }
    }
  }

  /** The hash has changed, and the members have not. */
  void rehash() {
    world.living().forEach(this::report);
  }

  private void report(SimulatedProcess process) {
    process.deliver(
        new Input.GridChanged(world.placement(List.copyOf(of(process).members)), seenBy(process)));
  }

  /** As the engine's {@code CopyVerifier}: the transfer has ended, and all live members answer with the same view. */
  private void verifyCopy(SimulatedProcess process) {
    State state = process.state();
    if (process.isPaused() || !state.awaitsVerification() || of(process).transfer != null) {
      return;
    }
    List<SimulatedProcess> agreeing = world.living().stream()
        .filter(other -> world.network.areConnected(process, other)
            && of(other).members.equals(of(process).members))
        .toList();
    if (addresses(agreeing).containsAll(state.gridAddressesOfLivePeers())) {
      process.deliver(new Input.CopyVerified(state.base()));
    }
  }

  /** A returning node receives nothing before the end of its transfer. */
  private static void merge(Replica from, Replica to) {
    if (to.transfer != null) {
      return;
    }
    from.entries.forEach((name, entry) -> {
      if (entry.isNewerThan(to.entries.get(name))) {
        to.entries.put(name, entry);
      }
    });
  }

  // ---- writes

  /** A user does something to a name, or a holder touches it. */
  private void useOnce() {
    int name = world.random.nextInt(NAMES);
    int segment = name % World.SEGMENTS;
    List<SimulatedProcess> living = world.living();
    if (living.isEmpty()) {
      return;
    }
    SimulatedProcess holder = living.get(world.random.nextInt(living.size()));
    holder.whenRunning(() -> {
      if (!WriteRule.mayWrite(holder.stateNow(), segment) || of(holder).transfer != null) {
        return;
      }
      Replica replica = of(holder);
      Entry present = replica.entries.get(name);
      boolean touch = world.random.nextInt(3) > 0;
      if (touch) {
        checkNotStale(holder, name, present == null ? Entry.NONE : present);
      }
      GrantId grant =
          Objects.requireNonNull(holder.state().heldSegments().claims().get(segment));
      Write now = new Write(grant, ++replica.sequence);
      Entry next = touch ? touched(present, now) : new Entry(++operations, now, now, 0);
      world.trace(holder + (touch ? " touches " : " writes ") + "name " + name + ": " + next
          + " in view " + replica.view);
      write(holder, name, segment, next);
    });
  }

  private static Entry touched(@Nullable Entry present, Write now) {
    Entry known = present == null ? Entry.NONE : present;
    return new Entry(known.operation(), known.done(), now, known.touches() + 1);
  }

  private void write(SimulatedProcess holder, int name, int segment, Entry entry) {
    Replica replica = of(holder);
    long view = replica.view;
    Set<SimulatedProcess> members = replica.members;
    GridView before = seenBy(holder);
    replica.entries.put(name, entry);
    Set<SimulatedProcess> missing = new HashSet<>(members);
    for (SimulatedProcess member : members) {
      world.after(
          world.random.nextInt(5),
          () -> member.whenRunning(() -> {
            if (of(member).view == view
                && (member == holder || world.network.areConnected(holder, member))) {
              if (entry.isNewerThan(of(member).entries.get(name))) {
                of(member).entries.put(name, entry);
              }
              missing.remove(member);
              if (missing.isEmpty()) {
                conclude(holder, name, segment, entry, before, members);
              }
            }
          }));
    }
  }

  private void conclude(
      SimulatedProcess holder,
      int name,
      int segment,
      Entry entry,
      GridView before,
      Set<SimulatedProcess> members) {
    world.after(
        1 + world.random.nextInt(5),
        () -> holder.whenRunning(() -> {
          if (WriteRule.mayAcknowledge(holder.stateNow(), segment, before, seenBy(holder))) {
            world.trace(holder + " acknowledges " + entry + " with " + members);
            acknowledged.add(new Acknowledged(name, entry, originOf(holder), Set.copyOf(members)));
          }
        }));
  }

  private GridView seenBy(SimulatedProcess process) {
    Set<UUID> members = new HashSet<>();
    of(process).members.forEach(member -> members.add(member.state().self().data()));
    return new GridView(of(process).view, members);
  }

  // ---- S1 and S3

  /** No holder acts on a name without its acknowledged writes, except in a cluster that bootstrapped without waiting. */
  private void checkNotStale(SimulatedProcess holder, int name, Entry known) {
    for (Acknowledged done : acknowledged) {
      if (done.name() == name
          && known.isBehind(done.entry())
          && (world.mustKeepAllData() || done.origin().equals(originOf(holder)))
          && (isKnown(done) || mustAwait(done, holder))) {
        throw new Violation(
            "S3",
            holder + " acts on name " + name + " as if " + done.entry()
                + " had not been acknowledged");
      }
    }
  }

  /** The death of all nodes with an entry does not allow their cluster to continue without it. */
  private boolean mustAwait(Acknowledged done, SimulatedProcess holder) {
    return done.origin().equals(originOf(holder))
        && !world.lossAccepted
        && !LastWriters.areDispensable(holder.state());
  }

  /** Whether a live process or a disk has the entry. */
  private boolean isKnown(Acknowledged done) {
    return world.haveDisks() || done.isHeldByLiveProcess();
  }

  /** Checks that no acknowledged operation is undone while a copy of it survives. */
  void check() {
    world.living().forEach(process -> endTransfer(process, of(process).transfer));
    for (Acknowledged done : acknowledged) {
      if (!isKnown(done)) {
        continue;
      }
      for (SimulatedProcess process : world.living()) {
        Entry entry = of(process).entries.get(done.name());
        if (entry == null
            || (world.mustKeepAllData()
                ? entry.isBehind(done.entry())
                : entry.operation() < done.entry().operation())) {
          throw new Violation(
              entry == null ? "S1" : "S3",
              done.entry() + " of name " + done.name() + " was acknowledged, and " + process
                  + " has " + entry);
        }
      }
    }
  }

  long acknowledgedCount() {
    return acknowledged.size();
  }
}
