package io.supervised.engine.admin.backup;

import io.supervised.SupervisedException;
import io.supervised.engine.admin.http.Warning;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.ledger.PendingMessage;
import io.supervised.engine.child.ledger.RecordPages;
import io.supervised.engine.child.ledger.UnitFacts.Intent;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildLocator;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.SavedChild;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.segment.RestoreOrder;
import io.supervised.engine.segment.placement.PlacementGroups;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes a verified backup into the cluster in three passes, during a {@link ClusterPause}. The first loads the
 * declared children, the second loads the rest, and the third marks those that were active as running. Every step
 * is idempotent. Not thread-safe, except for {@link #percent}.
 */
final class RestoreRun {

  private static final int MAX_WARNINGS = 100;
  private static final int MAX_NEWER_NAMES = 5;
  private static final int MAX_PENDING_TERMINATIONS = 64;

  enum Mode {
    FRESH,
    RESUME,
    REPLACE
  }

  private final BackupContext node;
  private final BackupSummary summary;
  private final Mode mode;
  private final UUID id;
  private final RestoreBatches loads;
  private final RestoreBatches activations;
  private final SegmentMapping segments;
  private final List<String> warnings = new ArrayList<>();
  private final AtomicLong steps = new AtomicLong();
  private long skipped;

  /** The children that a replacement leaves, although the backup lacks them. */
  private long newer;

  private final List<String> newerNames = new ArrayList<>();

  /** The last round in which an entry of the backup was written; final after the first pass. */
  private long lastRound;

  RestoreRun(BackupContext node, BackupSummary summary, Mode mode) {
    this.node = node;
    this.summary = summary;
    this.mode = mode;
    this.id = mode == Mode.REPLACE ? UUID.randomUUID() : summary.header().id();
    this.segments = new SegmentMapping(
        summary.header().segments(), node.segments(), node.names()::homeOf, this::createGroup);
    this.loads = new RestoreBatches(node, Registrar::loadRestored);
    this.activations = new RestoreBatches(node, Registrar::activateRestored);
  }

  int percent() {
    return (int) (100 * steps.get() / Math.max(1, 2 * summary.children()));
  }

  RestoreResult apply(SpooledBackup backup) {
    BackupHeader header = summary.header();
    Instant time = Collections.max(List.of(Instant.now(), header.taken()));
    ClusterPause pause = new ClusterPause(node, id, time);
    try {
      if (segments.rehashes()) {
        backup.read(segments::learn);
      }
      pause.begin();
      loadAll(backup, entry -> !RestoreOrder.isOccupied(entry));
      loadAll(backup, RestoreOrder::isOccupied);
      if (mode == Mode.REPLACE) {
        reviewNewerChildren();
      }
      backup.read(this::activate);
      activations.flush();
      pause.end();
    } catch (IOException | SupervisedException | IllegalStateException failed) {
      throw BackupLog.LOG.interrupted(String.valueOf(failed.getMessage()));
    }
    for (BackupSummary.Gap gap : summary.gaps()) {
      warnings.add(gap.message());
      BackupLog.LOG.warn(gap.message());
    }
    long restored = summary.children() - skipped;
    BackupLog.LOG.restored(restored, header.cluster(), header.taken(), skipped);
    List<String> notes = new ArrayList<>();
    summary.trailer().warnings().stream().map(BackupLog.LOG::takenWithWarning).forEach(notes::add);
    node.transactionalBeans().map(BackupLog.LOG::rowsNotRestored).ifPresent(notes::add);
    if (newer > 0) {
      notes.add(BackupLog.LOG.newerRemain(newer, newerNames));
    }
    notes.forEach(BackupLog.LOG::warn);
    return new RestoreResult(restored, skipped, Warning.of(warnings), Warning.of(notes));
  }

  private void loadAll(SpooledBackup backup, Predicate<ChildEntry> which) throws IOException {
    backup.read(child -> {
      ChildEntry entry = child.readEntry();
      lastRound = Math.max(lastRound, entry.written().grant().round());
      if (which.test(entry)) {
        steps.incrementAndGet();
        if (lacksNode(child)) {
          skip(BackupLog.LOG.noSuchNode(child.name()));
        } else if (child.state().length == 0 && entry.history().entity().hasState()) {
          skip(BackupLog.LOG.savedWithoutState(child.name()));
        } else {
          load(child);
        }
      }
    });
    loads.flush();
  }

  private void load(SavedChild child) {
    String name = child.name();
    int from = node.lookup().segmentOf(name);
    int to = segments.destination(child);
    ChildLocator locator = node.registry().locate(name);
    // no query for each child: its holder looks it up in the archive anyway
    Optional<ChildEntry> known = from == to ? locator.cachedEntry() : locator.entry();
    if (known.filter(entry -> mustStay(child, entry)).isPresent()) {
      conflict(child);
      return;
    }
    if (from != to && known.isPresent()) {
      ask(RegistrarNames.of(from), holder -> holder.terminate(name, id, true));
    }
    long moves = known.map(ChildEntry::moves).orElse(0L) + (from == to ? 0 : 1);
    loads.add(registrar(child), command(child, moves), outcome -> {
      if (outcome != Kind.DONE) {
        conflict(child);
      } else if (from != to) {
        IntStream.of(from, node.names().homeOf(name))
            .distinct()
            .filter(segment -> segment != to)
            .forEach(segment ->
                ask(RegistrarNames.of(segment), holder -> holder.refer(name, to, moves)));
      }
    });
  }

  /**
   * Counts the children that the backup lacks, except locks and rate limits, which fit any restored state. It ends the
   * keys among them, which would replay the result of a unit of work that the restore has undone. It also ends the
   * inboxes, which would repeat or suppress the requests to a restored run, unless a remaining run still needs them.
   */
  private void reviewNewerChildren() {
    Deque<CompletableFuture<Reply>> pending = new ArrayDeque<>();
    for (int home = 0; home < node.segments(); home++) {
      node.registry().listings().currentIn(home, List.of()).forEach((name, entry) -> {
        boolean inbox = LiveNames.isInbox(name);
        if (!BackupContext.isName(name)
            || LiveNames.fitsAnyState(name)
            || !isNewer(name, entry)
            || node.isCoordinatingEntity(name)
            || (inbox && mayHaveMailForNewerChild(name))) {
          return;
        } else if (inbox || name.startsWith(EntityType.UNIT_KEYS + "/")) {
          String registrar = RegistrarNames.of(node.lookup().segmentOf(name));
          pending.add(node.submit(registrar, holder -> holder.terminate(name, id, true)));
          if (pending.size() == MAX_PENDING_TERMINATIONS) {
            node.await(pending.remove());
          }
        } else if (++newer <= MAX_NEWER_NAMES) {
          newerNames.add(name);
        }
      });
    }
    pending.forEach(node::await);
  }

  private boolean mayHaveMailForNewerChild(String sender) {
    int segment = node.lookup().segmentOf(sender);
    RecordPages.Copy whole = RecordPages.inline(
        recordOf(segment, sender),
        page ->
            recordOf(segment, RegistryLookup.pageName(segment, sender, page)).bytes());
    if (!whole.gaps().isEmpty()) {
      return true; // the sender reports its damage
    }
    Stream<Snapshot> prepared =
        Optional.ofNullable(Ledger.unitsOf(whole.record()).intent()).map(Intent::next).stream();
    return Stream.concat(Stream.of(whole.record()), prepared)
        .flatMap(record -> Ledger.of(record).outbox().stream())
        .map(PendingMessage::receiver)
        .distinct()
        .anyMatch(receiver -> node.registry()
            .locate(receiver)
            .entry()
            .filter(entry -> isNewer(receiver, entry))
            .isPresent());
  }

  private Snapshot recordOf(int segment, String name) {
    return node.registry()
        .readState(node.lookup().key(segment, name), Consistency.ACKNOWLEDGED)
        .flatMap(ChildEntry::savedState)
        .map(DesiredState.SavedState::state)
        .orElse(Snapshot.NONE);
  }

  private boolean isNewer(String name, ChildEntry atHome) {
    ChildEntry entry = atHome.desired() instanceof DesiredState.Placed
        ? node.registry().locate(name).entry().orElse(atHome)
        : atHome;
    return RestoreOrder.isOccupied(entry) && !RestoreOrder.isRestored(entry, id);
  }

  /** A move erases the mark of a restore, so a resumed one cannot determine whether a moved child has newer writes. */
  private boolean mustStay(SavedChild child, ChildEntry entry) {
    return !replaces(child)
        && !RestoreOrder.isRestored(entry, id)
        && (RestoreOrder.isOccupied(entry)
            || (mode == Mode.RESUME && entry.shouldRun() && entry.moves() > 0));
  }

  /**
   * An existing lock may be held, and needs nothing from the backup: the restore marker raises its fence. An existing
   * rate limit knows the latest permits. A tombstone is no reason to end a child that was started after it.
   */
  private static boolean yields(SavedChild child) {
    return LiveNames.fitsAnyState(child.name())
        || RestoreOrder.isTemporaryTombstone(child.readEntry());
  }

  private boolean replaces(SavedChild child) {
    return (mode == Mode.REPLACE || node.isCoordinatingEntity(child.name())) && !yields(child);
  }

  private void conflict(SavedChild child) {
    if (!yields(child)) {
      skip(BackupLog.LOG.conflict(child.name()));
    }
  }

  private void skip(String warning) {
    if (++skipped <= MAX_WARNINGS) {
      warnings.add(warning);
    }
  }

  private void activate(SavedChild child) {
    steps.incrementAndGet();
    if ((child.wasActive() || !child.work().isNone())
        && !lacksNode(child)
        && node.lookup().segmentOf(child.name()) == segments.destination(child)) {
      activations.add(registrar(child), command(child.withoutState(), 0), outcome -> {});
    }
  }

  private RestoreOrder command(SavedChild child, long moves) {
    long round = moves == 0 && hasOnlyOlderTokens(child.readEntry())
        ? 0
        : summary.trailer().round();
    return new RestoreOrder(RestoreBatches.fitted(child, node), id, replaces(child), moves, round);
  }

  /**
   * Whether a child comes from this cluster or an older one, and was never moved. It then needs no floor for its
   * tokens, which would keep its tombstone for ever.
   */
  private boolean hasOnlyOlderTokens(ChildEntry saved) {
    return RestoreOrder.isOccupied(saved)
        && saved.moves() == 0
        && lastRound <= node.state().get().base().round();
  }

  private boolean lacksNode(SavedChild child) {
    String owner = node.names().nodeIn(child.name());
    return child.segment() == HeldSegments.LOCAL
        && (owner == null || node.state().get().memberNamed(owner).isEmpty());
  }

  private String registrar(SavedChild child) {
    return child.segment() == HeldSegments.LOCAL
        ? node.names().homeRegistrarOf(child.name())
        : RegistrarNames.of(segments.destination(child));
  }

  private int createGroup(int saved) {
    String constraint = summary.trailer().constraints().get(saved);
    Reply reply = ask(
        node.names().homeRegistrarOf(RegistryKey.GROUPS),
        holder -> holder.group(constraint, PlacementGroups.MAX_GROUPS));
    if (!reply.isDone()) {
      throw BackupLog.LOG.tooManyGroups(constraint);
    }
    return reply.asNumber();
  }

  private Reply ask(String registrar, Function<Registrar, CompletionStage<Reply>> command) {
    return node.await(node.submit(registrar, command));
  }
}
