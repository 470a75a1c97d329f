package io.supervised.engine.core.replica;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.replica.InSyncTable.Row;
import io.supervised.engine.core.replica.InSyncTable.Status;
import io.supervised.engine.core.replica.ReplicaPeers.Digest;
import io.supervised.engine.core.replica.ReplicaPeers.Report;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Establishes the {@link InSyncTable} for one view of the data grid. Not thread-safe.
 *
 * <p>The data grid assigns empty owners to a segment that has lost all of its own, and may prefer a stale copy in a merge. So an owner counts as
 * in sync only once it has been compared with a replica that the previous table lists. All members record a table before any of them acts on it,
 * so the next round finds it as long as one member survives. Ballots make concurrent rounds safe.
 */
public final class ReplicaRound {

  /** The result of one attempt. */
  public enum Outcome {
    /** All segments are available. */
    SETTLED,
    /** Some segments are lost, and all others are available. */
    DEGRADED,
    /** Another attempt is needed. */
    UNFINISHED
  }

  /** Ballots start from the epoch's round, so that they also grow across a restart of all nodes. */
  private static final long BALLOTS_PER_ROUND = 1 << 16;

  private final ReplicaPeers peers;
  private final GridView view;
  private final List<Set<UUID>> owners;

  /** Stays valid within the view, because every acknowledged write reaches all owners. */
  private final Set<Integer> verified = new HashSet<>();

  private final Set<Integer> unrecoverable = new HashSet<>();
  private Map<UUID, Report> reports = Map.of();
  private InSyncTable previous = InSyncTable.NONE;
  private long ballot;
  private long lastPrepared;

  /**
   * Creates the round of a view.
   *
   * @param owners by segment, the reachable nodes that answer reads
   */
  public ReplicaRound(ReplicaPeers peers, GridView view, List<Set<UUID>> owners) {
    this.peers = peers;
    this.view = view;
    this.owners = owners;
  }

  public GridView view() {
    return view;
  }

  public long ballot() {
    return ballot;
  }

  /**
   * Publishes a table, then repairs the segments that are not available in it.
   *
   * @param promised the highest ballot that this node has seen
   * @param expendable the segments whose loss is accepted
   */
  public Outcome attempt(Epoch epoch, long promised, IntPredicate expendable) {
    ballot = Math.max(Math.max(ballot, promised), epoch.round() * BALLOTS_PER_ROUND) + 1;
    if (!prepare()) {
      return Outcome.UNFINISHED;
    }
    if (previous.ballot() > lastPrepared) {
      verified.clear(); // another round may have allowed writes while an owner was unreachable
    }
    lastPrepared = ballot;
    InSyncTable table = new InSyncTable(
        ballot, view, IntStream.range(0, owners.size()).mapToObj(this::row).toList());
    if (!isActive(table) && !publish(table)) {
      return Outcome.UNFINISHED;
    }
    Set<Integer> lost = table.segments(Status.LOST);
    Set<Integer> missing = table.segments(Status.ORPHANED);
    missing.addAll(lost);
    synchronize(table.segments(Status.SYNCING));
    recover(missing, expendable);
    if (table.segments(Status.AVAILABLE).size() + lost.size() < owners.size()
        || !Collections.disjoint(lost, verified)) {
      return Outcome.UNFINISHED;
    }
    return lost.isEmpty() ? Outcome.SETTLED : Outcome.DEGRADED;
  }

  private boolean prepare() {
    reports = peers.prepare(view.members(), ballot);
    previous = InSyncTable.NONE;
    for (Report report : reports.values()) {
      ballot = Math.max(ballot, report.state().promised());
      InSyncTable known = report.state().recorded();
      if (known.ballot() > previous.ballot()) { // against outdated tables
        previous = known;
      }
    }
    return reports.keySet().equals(view.members())
        && reports.values().stream().allMatch(this::agrees)
        && owners.stream().noneMatch(Set::isEmpty) // against segments without owners
        && owners.stream().allMatch(view.members()::containsAll)
        && (!isFirst() || owners.stream().allMatch(this::haveStarted))
        && peers.hasQuorum(view); // against tables of a minority
  }

  private boolean agrees(Report report) {
    boolean same = report.view().equals(view); // against reports from another view
    return report.promised() && (same || report.isStarting());
  }

  /** A new cluster, or one that has just been upgraded, accepts the data grid as it is. */
  private boolean isFirst() {
    return previous.rows().isEmpty();
  }

  private Row row(int segment) {
    Set<UUID> serving = owners.get(segment);
    if (isFirst()
        || verified.contains(segment)
        || serving.stream().allMatch(node -> isIntact(node, segment))) {
      return new Row(
          Status.AVAILABLE,
          serving.stream().map(node -> report(node).state().id()).collect(Collectors.toSet()));
    }
    Status without = previous.is(segment, Status.LOST) || unrecoverable.contains(segment)
        ? Status.LOST
        : Status.ORPHANED;
    return new Row(
        sources(segment).isEmpty() ? without : Status.SYNCING, previous.replicas(segment));
  }

  private boolean isIntact(UUID node, int segment) {
    ReplicaState state = report(node).state();
    return state.isListedIn(previous, segment) // against empty owners
        && !state.retained().containsKey(segment); // against owners that were wiped
  }

  private Set<UUID> sources(int segment) {
    Set<UUID> sources = new TreeSet<>();
    reports.forEach((node, report) -> {
      if (report.state().isListedIn(previous, segment)) { // against stale sources
        sources.add(node);
      }
    });
    return sources;
  }

  /** Polling for lost segments must not rewrite the journals each time. */
  private boolean isActive(InSyncTable table) {
    return previous.view().equals(view)
        && previous.rows().equals(table.rows())
        && reports.values().stream()
            .allMatch(report -> report.state().active().ballot() == previous.ballot());
  }

  private boolean publish(InSyncTable table) {
    boolean recorded = peers.record(table);
    return recorded // against tables that a member lacks
        && peers.activate(table);
  }

  /** Usually state transfer has done the work, and the digests only confirm it. */
  private void synchronize(Set<Integer> segments) {
    segments.removeIf(
        segment -> !haveStarted(owners.get(segment)) || !haveStarted(sources(segment)));
    Map<UUID, Set<Integer>> asked = new TreeMap<>();
    for (int segment : segments) {
      owners.get(segment).forEach(node -> add(asked, node, segment));
      sources(segment).forEach(node -> add(asked, node, segment));
    }
    Map<UUID, Map<Integer, Digest>> digests = peers.digests(asked);
    if (!digests.keySet().equals(asked.keySet())) {
      return;
    }
    Map<UUID, Set<Integer>> pushes = new TreeMap<>();
    for (int segment : segments) {
      Function<UUID, Digest> digest =
          node -> requireNonNull(requireNonNull(digests.get(node)).get(segment));
      Set<Long> served =
          owners.get(segment).stream().map(digest).map(Digest::served).collect(Collectors.toSet());
      Set<Long> pushed = new HashSet<>();
      for (UUID source : sources(segment)) {
        long held = digest.apply(source).held();
        boolean arrived = served.equals(Set.of(held)); // against incomplete transfers
        if (!arrived && pushed.add(held)) {
          add(pushes, source, segment);
        }
      }
    }
    Set<Integer> equal = new HashSet<>(segments);
    pushes.values().forEach(equal::removeAll);
    if (verified.addAll(equal)) {
      return; // these are published first, since a push may take long
    }
    boolean complete = peers.push(pushes);
    if (complete) { // against incomplete repairs
      verified.addAll(segments);
    }
  }

  private void recover(Set<Integer> missing, IntPredicate expendable) {
    if (missing.isEmpty() || reports.values().stream().anyMatch(Report::expectsHandoff)) {
      return;
    }
    missing.removeIf(segment -> !haveStarted(owners.get(segment)));
    if (peers.reload(missing)) {
      verified.addAll(missing);
      return;
    }
    Set<Integer> accepted = new TreeSet<>();
    Map<UUID, Set<Integer>> remnants = new TreeMap<>();
    for (int segment : missing) {
      if (expendable.test(segment)) {
        accepted.add(segment);
        view.members().forEach(node -> add(remnants, node, segment));
      } else {
        unrecoverable.add(segment);
      }
    }
    if (peers.push(remnants)) {
      verified.addAll(accepted);
    }
  }

  private boolean haveStarted(Set<UUID> nodes) {
    return nodes.stream().map(this::report).noneMatch(Report::isStarting);
  }

  private Report report(UUID node) {
    return requireNonNull(reports.get(node));
  }

  private static void add(Map<UUID, Set<Integer>> segments, UUID node, int segment) {
    segments.computeIfAbsent(node, none -> new TreeSet<>()).add(segment);
  }
}
