package io.supervised.engine.admin;

import io.supervised.ClusterNode;
import io.supervised.engine.node.event.DepartureKind;
import io.supervised.engine.node.event.EventHistory;
import io.supervised.engine.node.event.ForwardingListener;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.event.ChildEvent;
import io.supervised.event.CrashEvent;
import io.supervised.event.GivenUpEvent;
import io.supervised.event.MoveEvent;
import io.supervised.event.QuorumEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Records the node, quorum and child events of the whole cluster. */
public record EventRecorder(RecentEvents events, SupervisorListener next)
    implements ForwardingListener {

  static final String NODE_DOWN = "node down";
  static final String LEAVING = "leaves";
  static final String QUORUM_LOST = "quorum lost";
  static final String QUORUM_REGAINED = "quorum regained";
  static final String PAUSED = "stood still";
  static final String RESUMED = "went on";

  /** The events that only the affected node observes. */
  static final Set<String> OWN = Set.of(QUORUM_LOST, QUORUM_REGAINED, PAUSED, RESUMED);

  private static final double MILLIS = 1_000;

  @Override
  public void nodeUp(ClusterNode node) {
    events.add("node up", node, "");
    next.nodeUp(node);
  }

  @Override
  public void nodeDown(ClusterNode node, DepartureKind departure) {
    events.add(NODE_DOWN, node, departure.text());
    next.nodeDown(node, departure);
  }

  @Override
  public void nodeLeaving(ClusterNode node) {
    events.add(LEAVING, node, "or is drained");
    next.nodeLeaving(node);
  }

  @Override
  public void resumedAfterPause(ClusterNode self, Duration time) {
    events.add(
        PAUSED, self, String.format(Locale.ROOT, "for %.1f s", time.toMillis() / MILLIS), time);
    events.add(RESUMED, self, "");
    next.resumedAfterPause(self, time);
  }

  @Override
  public void runFailed(ClusterNode self, String child, String method, String cause) {
    events.runFailed(self, child, method, cause);
    next.runFailed(self, child, method, cause);
  }

  @Override
  public void quorumLost(QuorumEvent event) {
    events.add(QUORUM_LOST, event.node(), "too few of " + names(event) + " are reachable");
    next.quorumLost(event);
  }

  @Override
  public void quorumRegained(QuorumEvent event) {
    events.add(QUORUM_REGAINED, event.node(), "with " + names(event));
    next.quorumRegained(event);
  }

  private static String names(QuorumEvent event) {
    return event.members().stream().map(ClusterNode::name).collect(Collectors.joining(", "));
  }

  @Override
  public EventHistory history() {
    return events;
  }

  @Override
  public boolean watchesCluster() {
    return true;
  }

  @Override
  public void childStarted(ChildEvent event) {
    events.addLocal("started", event, "");
    next.childStarted(event);
  }

  @Override
  public void childStopped(ChildEvent event) {
    events.addLocal("stopped", event, "");
    next.childStopped(event);
  }

  /** After a quick restart the registry may never show the crash, since it merges consecutive writes. */
  @Override
  public void childCrashed(CrashEvent event) {
    events.addLocal("crashed", event.child(), event.reason());
    next.childCrashed(event);
  }

  @Override
  public void childStartedAnywhere(ChildEvent event, Instant since) {
    events.started(event, since);
    childStartedAnywhere(event);
  }

  @Override
  public void childStoppedAnywhere(ChildEvent event) {
    events.add("stopped", event, "");
    ForwardingListener.super.childStoppedAnywhere(event);
  }

  @Override
  public void childCrashedAnywhere(CrashEvent event) {
    events.add("crashed", event.child(), event.reason());
    ForwardingListener.super.childCrashedAnywhere(event);
  }

  @Override
  public void childGivenUpAnywhere(GivenUpEvent event) {
    events.add("given up", event.child(), event.reason());
    ForwardingListener.super.childGivenUpAnywhere(event);
  }

  @Override
  public void childMovedAnywhere(MoveEvent event) {
    // to an operator, a node restarted under its name is the same node
    if (!event.from().name().equals(event.child().node().name())) {
      events.add("moved", event.child(), "from " + event.from().name());
    }
    ForwardingListener.super.childMovedAnywhere(event);
  }
}
