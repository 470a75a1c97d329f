package io.supervised.engine.cluster.patch;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.ViewId;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.MergeData;
import org.jgroups.protocols.pbcast.Merger;
import org.jgroups.util.MergeId;

/**
 * Merges partitions of the data grid as JGroups does, but without its waits. Only one merge runs at a time, and JGroups alone would wait
 * for nodes that cannot respond: the coordinator of a partition that is still unreachable, and a node that is busy with another merge.
 *
 * <p>Can be removed once JGroups merges without unreachable coordinators, and handles a rejected merge request without a timeout.
 */
final class GridMerger extends Merger {

  /**
   * How long a partition waits for its coordinator, which is the timeout of the failure detector. A merge without the coordinator drops it from the
   * data grid, and a healthy one that is busy can miss several queries, each of which allows it a quarter of a second.
   */
  private static final long COORDINATOR_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The wait of a member that a later view has separated from its coordinator. The failure detector may never replace its outdated view. */
  private static final long SEPARATED_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The views whose coordinator did not respond to the last query. */
  private final Map<ViewId, Long> silentSince = new HashMap<>();

  private long lastQueryNanos;

  /** The members of all partitions in the last merge that this node began. */
  private volatile Set<Address> involved = Set.of();

  GridMerger(GMS membership) {
    super(membership);
  }

  /**
   * Starts a merge of the partitions that are ready.
   *
   * @param views the view of each member that was queried and has responded
   */
  @Override
  public void merge(Map<Address, View> views) {
    Map<Address, View> ready = ready(views, System.nanoTime());
    if (ready.size() > 1 && !gms.isLeaving() && !isMergeTaskRunning() && isCurrent(views)) {
      involved = views.values().stream()
          .flatMap(view -> view.getMembers().stream())
          .collect(Collectors.toSet());
      super.merge(ready);
    }
  }

  private boolean isCurrent(Map<Address, View> views) {
    View own = views.get(gms.getAddress());
    return own == null || own.equals(gms.view());
  }

  /** Omits the members whose coordinator has not responded or, after a delay, treats each of them as a separate partition. */
  synchronized Map<Address, View> ready(Map<Address, View> views, long now) {
    if (now - lastQueryNanos > COORDINATOR_TIMEOUT_NANOS) {
      silentSince.clear(); // a coordinator that was not asked has not been silent
    }
    lastQueryNanos = now;
    Set<ViewId> silent = views.values().stream()
        .map(View::getViewId)
        .filter(id -> !views.containsKey(id.getCreator()))
        .collect(Collectors.toSet());
    silentSince.keySet().retainAll(silent);
    silent.forEach(id -> silentSince.putIfAbsent(id, now));
    Map<Address, View> ready = new HashMap<>();
    views.forEach((member, view) -> {
      Long since = silentSince.get(view.getViewId());
      if (since == null) {
        ready.put(member, view);
      } else if (now - since > timeoutNanos(member, view, views.values())) {
        ready.put(member, new View(member, view.getViewId().getId(), List.of(member)));
      }
    });
    return ready;
  }

  private static long timeoutNanos(Address member, View own, Collection<View> reported) {
    boolean isSeparated = reported.stream()
        .filter(other -> other.getViewId().compareToIDs(own.getViewId()) > 0)
        .filter(later -> !Collections.disjoint(later.getMembers(), own.getMembers()))
        .anyMatch(later -> !later.containsMembers(member, own.getCreator()));
    return isSeparated ? SEPARATED_TIMEOUT_NANOS : COORDINATOR_TIMEOUT_NANOS;
  }

  @Override
  public void handleMergeRequest(
      Address leader, MergeId merge, Collection<? extends Address> members) {
    if (gms.isLeaving() || (isMergeInProgress() && !matchMergeId(merge))) {
      sendMergeRejectedResponse(leader, merge);
    } else {
      super.handleMergeRequest(leader, merge, members);
    }
  }

  /** A rejection cancels the merge. JGroups would continue, and drop the healthy members that are still installing the previous merge. */
  @Override
  public void handleMergeResponse(MergeData response, MergeId merge) {
    if (response.getDigest() == null && matchMergeId(merge)) { // only a rejection has no digest
      merge_rsps.reset();
    } else {
      super.handleMergeResponse(response, merge);
    }
  }

  /** JGroups notifies only coordinators. The other members would ignore the next merge, and be dropped by it. */
  @Override
  protected void sendMergeCancelledMessage(Collection<Address> coordinators, MergeId merge) {
    super.sendMergeCancelledMessage(involved, merge);
  }

  /** A cancellation can overtake its request, which the history then blocks. */
  @Override
  public void handleMergeCancelled(MergeId merge) {
    withLock(() -> merge_id_history.add(merge));
    super.handleMergeCancelled(merge);
  }

  /** Includes a view in the rejection. JGroups alone sends it without one, and then does not read it. */
  @Override
  protected void sendMergeRejectedResponse(Address leader, MergeId merge) {
    gms.getDownProtocol()
        .down(new BytesMessage(leader)
            .setArray(GridMembership.bytes(gms.view()))
            .setFlag(Message.Flag.OOB)
            .putHeader(
                gms.getId(),
                new GMS.GmsHeader(GMS.GmsHeader.MERGE_RSP).mergeId(merge).mergeRejected(true)));
  }
}
