package io.supervised.engine.cluster.jgroups;

import java.util.concurrent.TimeUnit;
import org.jgroups.MergeView;
import org.jgroups.View;
import org.jgroups.protocols.MFC;
import org.jgroups.protocols.UFC;
import org.jgroups.protocols.pbcast.GMS;

/**
 * Ends two waits of a node that returns before it has noticed its exclusion, through the management methods of JGroups.
 * The writes of all members would share them.
 *
 * <ul>
 *   <li>The node expects its previous members to acknowledge the merged view, and delivers nothing else from the leader
 *       of the merge meanwhile. Only a coordinator needs these acknowledgements, because it sends the next view.
 *   <li>The others grant no flow control credits for what it has sent as an outsider, and it would ask only after 5 s.
 * </ul>
 */
final class MergeWaits {

  /** The default of JGroups. */
  private static final long ACKNOWLEDGEMENT_MILLIS = 2_000;

  /** Credits are also lost on the members that install the view later. */
  private static final long REPEAT_MILLIS = 200;

  private MergeWaits() {}

  /** Must run within the installation of each view, which precedes the wait for its acknowledgements. */
  static void shorten(GMS membership, View view) {
    boolean joins = view instanceof MergeView && !membership.getAddress().equals(view.getCoord());
    membership.setViewAckCollectionTimeout(joins ? 1 : ACKNOWLEDGEMENT_MILLIS);
    if (view instanceof MergeView) {
      Runnable refill = () -> {
        membership.getProtocolStack().<UFC>findProtocol(UFC.class).unblock();
        membership.getProtocolStack().<MFC>findProtocol(MFC.class).unblock();
      };
      refill.run();
      var _ = membership
          .getTransport()
          .getTimer()
          .schedule(refill, REPEAT_MILLIS, TimeUnit.MILLISECONDS);
    }
  }
}
