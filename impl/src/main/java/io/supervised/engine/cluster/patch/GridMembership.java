package io.supervised.engine.cluster.patch;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import org.jgroups.Address;
import org.jgroups.MergeView;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.GmsImpl.Request;
import org.jgroups.util.ByteArray;
import org.jgroups.util.Digest;
import org.jgroups.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The JGroups membership protocol, extended to report that other members had excluded this node, and to repeat a view. Public for JGroups, which
 * creates it.
 *
 * <p>Can be removed together with {@link PendingRequestRetrier}, {@link StalledTopologyMonitor} and {@link GridMerger}.
 */
public final class GridMembership extends GMS {

  /** Names no member, so JGroups only orders it among the other changes. */
  private static final Request REPEAT = new Request(Request.SUSPECT, new UUID(0, 0));

  private volatile Runnable afterExclusion = () -> {};

  /** Uses the protocol id of GMS, to interoperate with the standard GMS of other nodes. */
  public GridMembership() {
    setId(ClassConfigurator.getProtocolId(GMS.class));
  }

  @Override
  public void init() throws Exception {
    super.init();
    merger = new GridMerger(this);
  }

  @Override
  public void installView(View view, @Nullable Digest digest) {
    lock.lock();
    try {
      if (view instanceof MergeView merged && wasDropped(merged)) {
        afterExclusion.run();
      }
      super.installView(view, digest);
    } finally {
      lock.unlock();
    }
  }

  /** Sets a task to run before a merge with members that had excluded this node without its knowledge, and so have discarded its messages. */
  public void afterExclusion(Runnable task) {
    afterExclusion = task;
  }

  private boolean wasDropped(MergeView merged) {
    View current = view();
    return current != null
        && merged.getViewId().compareToIDs(current.getViewId()) > 0
        && merged.containsMember(local_addr)
        && merged.getSubgroups().stream()
            .filter(part -> !part.containsMember(local_addr))
            .anyMatch(part -> !Collections.disjoint(part.getMembers(), current.getMembers()));
  }

  /** Removes the selected members from the view unless they answer a probe. Returns at once. */
  public void probe(Predicate<Address> suspected) {
    View current = view();
    List<Address> suspects = new ArrayList<>(current == null ? List.of() : current.getMembers());
    suspects.removeIf(suspected.negate());
    stack.<SuspectVerifier>findProtocol(SuspectVerifier.class).suspect(suspects, true);
  }

  /** On the coordinator, installs the same members in a new view. May block. */
  public void repeatView() {
    if (isCoord()) {
      view_handler.add(REPEAT);
    }
  }

  @Override
  protected void process(Collection<Request> requests) {
    boolean repeat = requests.contains(REPEAT);
    super.process(requests);
    if (repeat && isCoord() && !isLeaving()) {
      View next = getNextView(List.of(), List.of(), List.of());
      castViewChangeAndSendJoinRsps(next, null, next.getMembers(), null, null);
    }
  }

  /** Serializes a view for a message, without a digest. */
  static ByteArray bytes(View view) {
    return marshal(view, null);
  }
}
