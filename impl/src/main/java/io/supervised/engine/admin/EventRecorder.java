package io.supervised.engine.admin;

import io.supervised.ClusterNode;
import io.supervised.engine.node.event.EventHistory;
import io.supervised.engine.node.event.SupervisorEvent;
import io.supervised.engine.node.event.SupervisorEvent.ChildCrashed;
import io.supervised.engine.node.event.SupervisorEvent.ChildStarted;
import io.supervised.engine.node.event.SupervisorEvent.ChildStopped;
import io.supervised.engine.node.event.SupervisorEvent.CrashedAnywhere;
import io.supervised.engine.node.event.SupervisorEvent.GivenUpAnywhere;
import io.supervised.engine.node.event.SupervisorEvent.MovedAnywhere;
import io.supervised.engine.node.event.SupervisorEvent.NodeDown;
import io.supervised.engine.node.event.SupervisorEvent.NodeLeaving;
import io.supervised.engine.node.event.SupervisorEvent.NodeUp;
import io.supervised.engine.node.event.SupervisorEvent.QuorumLost;
import io.supervised.engine.node.event.SupervisorEvent.QuorumRegained;
import io.supervised.engine.node.event.SupervisorEvent.Resumed;
import io.supervised.engine.node.event.SupervisorEvent.RunFailed;
import io.supervised.engine.node.event.SupervisorEvent.StartedAnywhere;
import io.supervised.engine.node.event.SupervisorEvent.StoppedAnywhere;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.event.MoveEvent;
import io.supervised.event.QuorumEvent;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Records the node, quorum and child events of the whole cluster. */
public record EventRecorder(RecentEvents events) implements SupervisorListener {

  static final String NODE_DOWN = "node down";
  static final String LEAVING = "leaves";
  static final String QUORUM_LOST = "quorum lost";
  static final String QUORUM_REGAINED = "quorum regained";
  static final String PAUSED = "stood still";
  static final String RESUMED = "went on";

  /** The detail of a stop. */
  static final String PASSIVATED = "passivated";

  /** The events that only the affected node observes. */
  static final Set<String> OWN = Set.of(QUORUM_LOST, QUORUM_REGAINED, PAUSED, RESUMED);

  private static final double MILLIS = 1_000;

  @Override
  public void onEvent(SupervisorEvent event) {
    switch (event) {
      case NodeUp up -> events.add("node up", up.node(), "");
      case NodeDown down -> events.add(NODE_DOWN, down.node(), down.departure().text());
      case NodeLeaving leaving -> events.add(LEAVING, leaving.node(), "or is drained");
      case Resumed resumed -> {
        String length =
            String.format(Locale.ROOT, "for %.1f s", resumed.pause().toMillis() / MILLIS);
        events.add(PAUSED, resumed.self(), length, resumed.pause());
        events.add(RESUMED, resumed.self(), "");
      }
      case QuorumLost lost -> events.add(QUORUM_LOST, lost.quorum().node(), lost.cause());
      case QuorumRegained regained ->
        events.add(QUORUM_REGAINED, regained.quorum().node(), "with " + names(regained.quorum()));
      default -> onChildEvent(event);
    }
  }

  private void onChildEvent(SupervisorEvent event) {
    if (event instanceof RunFailed run) {
      events.runFailed(run.self(), run.child(), run.method(), run.cause());
    } else if (event instanceof ChildStarted started) {
      events.addLocal("started", started.child(), "");
    } else if (event instanceof ChildStopped stopped) {
      events.addLocal("stopped", stopped.child(), "");
    } else if (event instanceof ChildCrashed crashed) {
      // after a quick restart the registry may never show the crash, since it merges consecutive
      // writes
      events.addLocal("crashed", crashed.crash().child(), crashed.crash().reason());
    } else if (event instanceof StartedAnywhere started) {
      events.started(started.child(), started.since());
    } else if (event instanceof StoppedAnywhere stopped) {
      events.add("stopped", stopped.child(), stopped.passivated() ? PASSIVATED : "");
    } else if (event instanceof CrashedAnywhere crashed) {
      events.add("crashed", crashed.crash().child(), crashed.crash().reason());
    } else if (event instanceof GivenUpAnywhere ended) {
      events.add("given up", ended.givenUp().child(), ended.givenUp().reason());
    } else if (event instanceof MovedAnywhere moved) {
      onMove(moved.move());
    }
  }

  private void onMove(MoveEvent move) {
    // to an operator, a node restarted under its name is the same node
    if (!move.from().name().equals(move.child().node().name())) {
      events.add("moved", move.child(), "from " + move.from().name());
    }
  }

  private static String names(QuorumEvent event) {
    return event.members().stream().map(ClusterNode::name).collect(Collectors.joining(", "));
  }

  @Override
  public Optional<EventHistory> history() {
    return Optional.of(events);
  }

  @Override
  public boolean watchesCluster() {
    return true;
  }
}
