package io.supervised.engine.core;

import io.supervised.engine.core.SimulatedReplica.Topology;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.replica.InSyncTable;
import io.supervised.engine.core.replica.ReplicaRound;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Simulates the {@link ReplicaRound}s over a data grid that guarantees nothing: it forms any views, chooses any owners, transfers parts of segments
 * and wipes nodes. Membership is reduced to what {@link World} proves: evicted nodes have no lease, and a member survives each change.
 */
final class ReplicaWorld {

  static final int SEGMENTS = 3;
  private static final int STEPS = 80;

  private final SplittableRandom random;
  private final int copies;
  private final boolean hasDatabase;
  private final boolean hasCrashes;
  private final Map<UUID, SimulatedReplica> running = new TreeMap<>();
  private final Set<UUID> members = new TreeSet<>();
  private final Map<UUID, ReplicaRound> rounds = new HashMap<>();
  private final Set<UUID> coordinating = new HashSet<>();
  private final List<Runnable> delayed = new ArrayList<>();
  private final Map<BitSet, Long> digests = new HashMap<>();
  private final List<BitSet> acknowledged =
      Stream.generate(BitSet::new).limit(SEGMENTS).toList();
  private InSyncTable activated = InSyncTable.NONE;
  private boolean faulty;
  private int started;
  private int views;
  private int writes;
  private long epoch = 1;

  private ReplicaWorld(long seed) {
    random = new SplittableRandom(seed);
    copies = 1 + random.nextInt(3);
    hasDatabase = chance(5);
    hasCrashes = chance(3);
  }

  /** The first violation in these schedules, or the empty string. */
  static String firstViolation(long first, long count) {
    for (long seed = first; seed < first + count; seed++) {
      try {
        new ReplicaWorld(seed).run();
      } catch (Violation violation) {
        return "seed " + seed + " " + violation.getMessage();
      }
    }
    return "";
  }

  private void run() {
    IntStream.range(0, 3 + random.nextInt(5)).forEach(each -> start());
    settle();
    faulty = true;
    IntStream.range(0, STEPS).forEach(each -> step());
    faulty = false;
    if (settle() != ReplicaRound.Outcome.SETTLED && (hasDatabase || !hasCrashes)) {
      throw new Violation("S1", "segments stay unavailable although no copy was destroyed");
    }
  }

  private ReplicaRound.Outcome settle() {
    running.values().forEach(this::admit);
    formView(members);
    ReplicaRound.Outcome outcome = coordinate(any());
    if (outcome == ReplicaRound.Outcome.UNFINISHED) {
      throw new Violation("L1", "the round does not finish");
    }
    use();
    return outcome;
  }

  private void step() {
    SimulatedReplica node = any();
    switch (random.nextInt(20)) {
      case 0 -> evict(node);
      case 1 -> admit(node);
      case 2 -> formView(members);
      case 3 -> formView(running.keySet().stream().filter(each -> chance(2)).toList());
      case 4 -> transfer(node, any(), random.nextInt(SEGMENTS));
      case 5 -> stop(node);
      case 6 -> {
        formView(members);
        coordinate(node);
      }
      case 7, 8, 9 -> {
        if (!delayed.isEmpty()) {
          delayed.remove(random.nextInt(delayed.size())).run();
        }
      }
      case 10, 11 -> reach(new TreeSet<>(members));
      case 12 -> reach(new TreeSet<>(running.keySet()));
      case 13 -> install(node.installed.among(chance(2) ? members : running.keySet(), ++views));
      default -> coordinate(node);
    }
    use();
  }

  // ---- membership

  private SimulatedReplica start() {
    SimulatedReplica node = new SimulatedReplica(++started);
    running.put(node.address, node);
    return node;
  }

  private void admit(SimulatedReplica node) {
    if (members.add(node.address)) {
      node.incarnation = node.incarnation.next();
      epoch++;
    }
  }

  /** Refuses if no member would remain that took part in the last round, or in one that is running. */
  private boolean evict(SimulatedReplica node) {
    Set<UUID> staying = new TreeSet<>(members);
    staying.remove(node.address);
    if (Stream.concat(
            Stream.of(activated.view()),
            coordinating.stream().map(each -> rounds.get(each).view()))
        .anyMatch(view -> Collections.disjoint(view.members(), staying))) {
      return false;
    }
    members.remove(node.address);
    epoch++;
    return true;
  }

  /** The node crashes, restarts from its journal or leaves gracefully. Another one takes its place. */
  private void stop(SimulatedReplica node) {
    if (coordinating.contains(node.address) || !evict(node)) {
      return;
    }
    running.remove(node.address);
    node.install(Topology.NONE, true);
    SimulatedReplica successor = start();
    if (hasCrashes && chance(2)) {
      return;
    }
    if (chance(2)) {
      formView(members);
      coordinate(any());
    }
    SimulatedReplica recipient = any();
    if (recipient.view().members().contains(node.address)) {
      recipient = running.containsKey(successor.address) ? successor : start();
    }
    InSyncTable table = any().state.active();
    for (int segment : new TreeSet<>(node.state.retained().keySet())) {
      if (!node.state.mayDrop(segment, table, node.address)) {
        recipient.retain(segment, node.held(segment), node.state.identities(segment));
      }
    }
  }

  boolean hasQuorum(SimulatedReplica node, GridView view) {
    return members.contains(node.address) && view.members().containsAll(members);
  }

  // ---- the data grid

  private void formView(Collection<UUID> nodes) {
    List<Set<UUID>> owners = new ArrayList<>();
    for (int segment = 0; segment < SEGMENTS; segment++) {
      List<UUID> chosen = new ArrayList<>(nodes);
      while (chosen.size() > copies) {
        chosen.remove(random.nextInt(chosen.size()));
      }
      owners.add(new TreeSet<>(chosen));
    }
    install(new Topology(new GridView(++views, Set.copyOf(nodes)), owners));
  }

  private void reach(Set<UUID> nodes) {
    nodes.forEach(address -> nowOrLater(address, node -> node.reach(nodes)));
  }

  private void install(Topology next) {
    new TreeSet<>(next.view().members())
        .forEach(address -> nowOrLater(address, node -> {
          if (node.view().topology() < next.view().topology()) {
            node.install(next, chance(6));
          }
        }));
  }

  private void transfer(SimulatedReplica from, SimulatedReplica to, int segment) {
    if (to.owns(segment)) {
      to.served(segment).or(from.served(segment).get(0, random.nextInt(2 * writes + 1)));
    }
  }

  /** Returns whether all owners in the writer's view have applied the writes in that view. */
  private boolean replicate(SimulatedReplica writer, int segment, BitSet content) {
    List<SimulatedReplica> reached =
        owners(writer, segment).filter(owner -> !faulty || !chance(20)).toList();
    reached.forEach(owner -> owner.served(segment).or(content));
    return !reached.isEmpty()
        && reached.size() == writer.topology.owners().get(segment).size();
  }

  private Stream<SimulatedReplica> owners(SimulatedReplica node, int segment) {
    return node.topology.owners().get(segment).stream()
        .map(running::get)
        .filter(owner -> owner != null && owner.view().topology() == node.view().topology());
  }

  /** A write through the data grid waits for an unreachable owner. */
  boolean rewrite(SimulatedReplica writer, int segment, BitSet content) {
    return replicate(writer, segment, content)
        && writer.view().members().containsAll(writer.installed.owners().get(segment));
  }

  boolean reload(SimulatedReplica node, int segment) {
    return hasDatabase && rewrite(node, segment, acknowledged.get(segment));
  }

  long digest(BitSet content) {
    return digests.computeIfAbsent((BitSet) content.clone(), unknown -> (long) digests.size());
  }

  /** Every member reads and writes wherever the rules let it. */
  private void use() {
    int segment = random.nextInt(SEGMENTS);
    for (UUID address : members) {
      SimulatedReplica node = running.get(address);
      boolean serves = node.state.serves(segment, node.view(), node.incarnation);
      if (serves) {
        owners(node, segment).forEach(owner -> checkCurrent(owner, segment));
      } else if (node.state.hasCurrentCopy(segment, node.view(), node.incarnation)) {
        checkCurrent(node, segment);
      }
      Set<UUID> owners = node.installed.owners().get(segment);
      if (serves || node.state.keepsOwners(segment, node.view(), node.incarnation, owners)) {
        BitSet write = new BitSet();
        write.set(writes++);
        if (replicate(node, segment, write) && hasQuorum(node, node.view())) {
          acknowledged.get(segment).or(write);
        }
      }
    }
  }

  private void checkCurrent(SimulatedReplica owner, int segment) {
    BitSet missing = (BitSet) acknowledged.get(segment).clone();
    missing.andNot(owner.served(segment));
    if (!missing.isEmpty()) {
      throw new Violation(
          "S10",
          owner.state.id().node() + " serves segment " + segment + " without the writes "
              + missing);
    }
  }

  // ---- rounds

  private ReplicaRound.Outcome coordinate(SimulatedReplica node) {
    ReplicaRound.Outcome outcome = ReplicaRound.Outcome.UNFINISHED;
    if (coordinating.size() < 2
        && !node.view().equals(GridView.NONE)
        && coordinating.add(node.address)) {
      ReplicaRound round = rounds.compute(
          node.address,
          (address, last) -> last != null && last.view().equals(node.view())
              ? last
              : new ReplicaRound(
                  new SimulatedReplicaPeers(this, node), node.view(), node.topology.owners()));
      for (int left = faulty ? 2 : 5;
          left > 0 && outcome == ReplicaRound.Outcome.UNFINISHED;
          left--) {
        outcome = round.attempt(
            new Epoch(epoch, node.incarnation), node.state.promised(), segment -> false);
      }
      coordinating.remove(node.address);
    }
    return outcome;
  }

  void activating(InSyncTable table) {
    activated = table.ballot() > activated.ballot() ? table : activated;
  }

  void deliver(UUID address, Consumer<SimulatedReplica> request) {
    while (faulty && chance(12)) {
      step();
    }
    nowOrLater(address, request);
  }

  private void nowOrLater(UUID address, Consumer<SimulatedReplica> action) {
    Runnable arrival = () -> Optional.ofNullable(running.get(address)).ifPresent(action);
    if (faulty && chance(20)) {
      delayed.add(arrival);
    } else {
      arrival.run();
    }
  }

  private SimulatedReplica any() {
    return List.copyOf(running.values()).get(random.nextInt(running.size()));
  }

  private boolean chance(int oneIn) {
    return random.nextInt(oneIn) == 0;
  }
}
