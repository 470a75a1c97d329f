package io.supervised.engine.registry.replica;

import io.supervised.engine.base.wire.WireCodec;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.GridView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates the nodes of a data grid while they import their stores, so that each entry is sent once, and not at all if a member has done so
 * already. A node publishes its phase before it asks for the others', so of two nodes at least one sees the other.
 * Only the starting thread calls the methods.
 */
public final class ImportTurns {

  private static final long POLL_MILLIS = 50;
  private static final Set<Phase> ACCEPTING = Set.of(Phase.READING, Phase.RECEIVING);

  /** The names are wire format. */
  enum Phase {
    /** The node has not opened a store. */
    NONE,
    /** It reads its store, or compares it with the data grid. */
    READING,
    /** It has the turn to write in bulk, or claims it. */
    WRITING,
    /** It has no more entries to write, and still accepts those of others. */
    RECEIVING,
    /** It writes the data grid's entries to its own store. */
    SAVING,
    /** It has imported a directory. */
    DONE,
    /** The data grid has the entries of the shared store. */
    COMPLETE
  }

  /** A node's phase, and the last round that it knows of. */
  record Status(Phase phase, long round) {

    static final WireCodec<Status> CODEC = WireCodec.record(
        Status.class, WireCodec.TEXT.as(Phase::valueOf, Phase::name), WireCodec.LONG);
  }

  /** Entries that the node with the turn sends straight to the members of its view. */
  public record EntryBatch(GridView view, Map<String, byte[]> entries) {

    static final WireCodec<EntryBatch> CODEC =
        WireCodec.record(EntryBatch.class, ReplicaCodec.VIEW, WireCodec.BYTES.by(WireCodec.TEXT));
  }

  private final ReplicaContext context;
  private final ReplicaChannel channel;
  private final StoreComparison comparison;

  /** The last reply of each other member. A busy member that does not reply in time keeps its phase. */
  private final Map<UUID, Status> others = new HashMap<>();

  private Supplier<Set<UUID>> members = Set::of;
  private @Nullable BiPredicate<UUID, EntryBatch> receiver; // guarded by this
  private volatile Status own = new Status(Phase.NONE, 0);

  ImportTurns(ReplicaContext context, ReplicaChannel channel) {
    this.context = context;
    this.channel = channel;
    this.comparison = new StoreComparison(context, channel);
    channel.handle(ReplicaRequest.IMPORT, (from, _) -> {
      Status status = own;
      EpochRecord epoch = context.state().get().epoch();
      return new Status(
          status.phase(),
          Math.max(status.round(), epoch == null ? 0 : epoch.epoch().round()));
    });
    channel.handle(ReplicaRequest.IMPORTED, this::receive);
  }

  /** The step that precedes the turns, with directories. */
  public StoreComparison comparison() {
    return comparison;
  }

  /** Begins the import, among the members of the data grid. */
  public void begin(Supplier<Set<UUID>> grid) {
    members = grid;
    enter(Phase.READING);
  }

  /** Ends the import. The round is the last one in which a stored entry was written. */
  public void end(boolean sharedStore, long lastRound) {
    comparison.end();
    own = new Status(sharedStore ? Phase.COMPLETE : Phase.DONE, lastRound);
  }

  private void enter(Phase phase) {
    own = new Status(phase, 0);
  }

  /** Waits until this node has the turn, and returns true; or returns false as soon as it no longer needs one. */
  public boolean acquireWhile(BooleanSupplier needed) throws InterruptedException {
    while (true) {
      askWhile(() -> anyIn(Phase.WRITING));
      if (!needed.getAsBoolean()) {
        return false;
      }
      enter(Phase.WRITING);
      // of two nodes that claim the turn together, the one with the greater address withdraws
      askWhile(() -> anyIn(Phase.WRITING) && !mustWithdraw());
      if (!anyIn(Phase.WRITING) && needed.getAsBoolean()) {
        return true;
      }
      enter(Phase.READING);
    }
  }

  private boolean mustWithdraw() {
    UUID self = context.self().data();
    return others.entrySet().stream()
        .anyMatch(other ->
            other.getValue().phase() == Phase.WRITING && other.getKey().compareTo(self) < 0);
  }

  /** The last round, if a member that was asked for the turn has reported that the data grid has the entries of the shared store. */
  public OptionalLong completeUntil() {
    return others.values().stream()
        .filter(status -> status.phase() == Phase.COMPLETE)
        .mapToLong(Status::round)
        .max();
  }

  /** Passes the batches of other members to a receiver, one at a time and until {@link #beginSaving}. It returns whether it has applied one. */
  public synchronized void receiveWith(BiPredicate<UUID, EntryBatch> next) {
    receiver = next;
  }

  private synchronized boolean receive(UUID from, EntryBatch batch) {
    return receiver != null && receiver.test(from, batch);
  }

  /** Whether every other member has yet to save the data grid's entries, and so accepts {@link #distribute}. */
  public boolean othersSaveLater() {
    if (!allOthersAccept()) {
      ask();
    }
    return allOthersAccept();
  }

  private boolean allOthersAccept() {
    return withoutSelf(members.get()).stream()
        .allMatch(member ->
            others.containsKey(member) && ACCEPTING.contains(others.get(member).phase()));
  }

  /** Sends a batch to the other members of its view, and returns whether all of them have applied it. */
  public boolean distribute(EntryBatch batch) {
    boolean confirmed = channel.confirm(
        ReplicaRequest.IMPORTED,
        ReplicaChannel.toAll(withoutSelf(batch.view().members()), batch),
        context.connected());
    if (!confirmed) {
      ask();
    }
    return confirmed;
  }

  /**
   * Gives up the turn, waits for the end of another's, and from then on refuses batches, which bypass this node's store.
   *
   * @param patient whether to wait also for members that may still claim a turn
   */
  public void beginSaving(BooleanSupplier patient) throws InterruptedException {
    enter(Phase.RECEIVING);
    askWhile(() -> anyIn(Phase.WRITING) || (anyIn(Phase.READING) && patient.getAsBoolean()));
    synchronized (this) {
      receiver = null;
    }
    enter(Phase.SAVING);
  }

  /** Whether another member is still importing. */
  public boolean isAnyImporting() {
    ask();
    return Stream.of(Phase.READING, Phase.WRITING, Phase.RECEIVING, Phase.SAVING)
        .anyMatch(this::anyIn);
  }

  private void ask() {
    Set<UUID> asked = withoutSelf(members.get());
    others.putAll(
        channel.ask(ReplicaRequest.IMPORT, ReplicaChannel.toAll(asked, true), context.connected()));
    others.keySet().retainAll(members.get());
  }

  private Set<UUID> withoutSelf(Set<UUID> nodes) {
    Set<UUID> rest = new HashSet<>(nodes);
    rest.remove(context.self().data());
    return rest;
  }

  private boolean anyIn(Phase phase) {
    return others.values().stream().anyMatch(status -> status.phase() == phase);
  }

  private void askWhile(BooleanSupplier busy) throws InterruptedException {
    for (ask(); busy.getAsBoolean(); ask()) {
      Thread.sleep(POLL_MILLIS);
    }
  }
}
