package io.supervised.engine.registry.replica;

import io.supervised.engine.base.wire.FrameChannel;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.registry.ReplicaGuard;
import io.supervised.engine.registry.log.RegistryLog;
import io.supervised.engine.registry.replica.ReplicaRequest.Copy;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Keeps a node from reading its copy of a replicated registry while that copy is stale or incomplete. An evicted node can be admitted again
 * before its data grid has noticed the eviction, and the copy is set aside before the data grid transfers the current entries. A node that
 * has become an owner can also still lack the entries that another one writes back. Thread-safe.
 */
public final class CatchUpGuard implements ReplicaGuard, FrameChannel.Receiver {

  private static final long READ_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(15);
  private static final long REPLY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long POLL_MILLIS = 20;

  /** Reported by a node that may have entries that the others lack. It matches no view. */
  private static final GridView OWING = new GridView(-2, Set.of());

  /**
   * This node's membership at one moment.
   *
   * @param peers the other members
   */
  record Membership(NodeId incarnation, boolean hasQuorum, boolean isInSync, List<UUID> peers) {}

  private final Supplier<Membership> membership;
  private final ToIntFunction<String> segmentOf;
  private final ReplicaChannel channel;
  private volatile Supplier<GridView> readable = () -> GridView.NONE;

  private volatile BooleanSupplier owesEntries = () -> false;

  /** The incarnation that receives all entries when its cache starts, if their sources survive and are current. */
  private final NodeId first;

  /** The incarnation that is known to have missed no write. */
  private volatile NodeId current = NodeId.NONE;

  public CatchUpGuard(ReplicaContext context, FrameChannel frames) {
    this(
        () -> membership(context),
        context.segmentOf(),
        new ReplicaChannel(frames, context.threadName("replica-requests")));
  }

  CatchUpGuard(
      Supplier<Membership> membership, ToIntFunction<String> segmentOf, ReplicaChannel channel) {
    this.membership = membership;
    this.segmentOf = segmentOf;
    this.channel = channel;
    this.first = membership.get().incarnation();
    channel.handle(ReplicaRequest.COPY, (from, _) -> copy());
  }

  private static Membership membership(ReplicaContext context) {
    State state = context.state().get();
    List<UUID> peers = state.members().stream()
        .map(Member::data)
        .filter(data -> !data.equals(state.self().data()))
        .toList();
    return new Membership(state.self().id(), state.hasQuorum(), state.isInSync(), peers);
  }

  /**
   * Connects the guard to the cache.
   *
   * @param view is {@link GridView#NONE} until this node has received all entries
   * @param owing whether this node may have entries that the other owners lack
   */
  public void attach(Supplier<GridView> view, BooleanSupplier owing) {
    owesEntries = owing;
    readable = view;
  }

  /** To be called once. */
  public ImportTurns importTurns(ReplicaContext context) {
    return new ImportTurns(context, channel);
  }

  private Copy copy() {
    Membership now = membership.get();
    GridView view =
        readable.get(); // first, because a node owes its entries before its view changes
    return owesEntries.getAsBoolean()
        ? new Copy(false, OWING)
        : new Copy(now.isInSync() && now.incarnation().equals(current), view);
  }

  @Override
  public <T> T read(int segment, Supplier<T> read) {
    long deadline = System.nanoTime() + READ_TIMEOUT_NANOS;
    try {
      while (System.nanoTime() - deadline < 0) {
        Membership now = membership.get();
        GridView view = readable.get();
        if (!view.equals(GridView.NONE)
            && (now.incarnation().equals(current) || confirm(now, view))) {
          T result = read.get();
          if (view.hasLastedUntil(readable.get())) {
            return result;
          }
        } else if (now.hasQuorum()) {
          Thread.sleep(POLL_MILLIS);
        } else {
          break;
        }
      }
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
    throw RegistryLog.REPLICA_LOG.unavailable(segment);
  }

  @Override
  public <T> T read(String key, Supplier<T> read) {
    return read(segmentOf.applyAsInt(key), read);
  }

  /**
   * The copy is current if a member with a current copy has the same view, or if all members with a copy do. For the first incarnation, their
   * views need only include the same nodes.
   */
  private boolean confirm(Membership now, GridView view) {
    boolean isFirst = now.incarnation().equals(first);
    if (!now.hasQuorum()) {
      return isFirst; // a starting node reads before it joins, and starts no child without quorum
    } else if (view.members().isEmpty()) {
      return false;
    }
    boolean confirmed = isConfirmedBy(
        now.peers(),
        view,
        isFirst ? other -> other.members().containsAll(view.members()) : view::equals);
    if (confirmed) {
      current = now.incarnation();
    }
    return confirmed;
  }

  /** Whether this node has received all entries in a view that it shares with these nodes. Blocks for up to a second. */
  public boolean hasCaughtUpWith(Set<UUID> peers) {
    GridView view = readable.get();
    return !view.members().isEmpty()
        && view.members().containsAll(peers)
        && isConfirmedBy(peers, view, view::equals);
  }

  private boolean isConfirmedBy(Collection<UUID> peers, GridView view, Predicate<GridView> agrees) {
    long deadline = System.nanoTime() + REPLY_TIMEOUT_NANOS;
    Map<UUID, Boolean> requests = ReplicaChannel.toAll(peers, true);
    Collection<Copy> copies = channel
        .ask(ReplicaRequest.COPY, requests, node -> System.nanoTime() - deadline < 0)
        .values();
    return copies.contains(new Copy(true, view))
        || (copies.size() == peers.size()
            && copies.stream().map(Copy::view).allMatch(agrees.or(GridView.NONE::equals)));
  }

  @Override
  public void receive(UUID from, byte[] bytes, int offset, int length) {
    channel.receive(from, bytes, offset, length);
  }

  public void close() {
    channel.close();
  }
}
