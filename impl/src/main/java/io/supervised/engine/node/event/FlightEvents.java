package io.supervised.engine.node.event;

import io.supervised.ClusterNode;
import io.supervised.event.ChildEvent;
import io.supervised.event.CrashEvent;
import io.supervised.event.GivenUpEvent;
import jdk.jfr.Category;
import jdk.jfr.Description;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;

/** The events of a recording. Users search for their names and fields, so these must not change. */
final class FlightEvents {

  private FlightEvents() {}

  /** Records an event of a node, of the quorum or of a local child, and ignores all others. */
  static void commit(SupervisorEvent event) {
    if (event instanceof SupervisorEvent.NodeUp up) {
      new NodeUp(up.node()).commit();
    } else if (event instanceof SupervisorEvent.NodeDown down) {
      new NodeDown(down.node()).commit();
    } else if (event instanceof SupervisorEvent.QuorumLost lost) {
      new QuorumLost(lost.quorum().node()).commit();
    } else if (event instanceof SupervisorEvent.QuorumRegained regained) {
      new QuorumRegained(regained.quorum().node()).commit();
    } else if (event instanceof SupervisorEvent.ChildStarted started) {
      new ChildStarted(started.child()).commit();
    } else if (event instanceof SupervisorEvent.ChildStopped stopped) {
      new ChildStopped(stopped.child()).commit();
    } else if (event instanceof SupervisorEvent.ChildMoved moved) {
      new ChildMoved(moved).commit();
    } else if (event instanceof SupervisorEvent.ChildCrashed crashed) {
      new ChildCrashed(crashed.crash()).commit();
    } else if (event instanceof SupervisorEvent.ChildGivenUp ended) {
      new ChildGivenUp(ended.givenUp()).commit();
    }
  }

  @Category("Supervised")
  @StackTrace(false)
  abstract static class NodeFlightEvent extends Event {

    @Label("Node")
    final String node;

    NodeFlightEvent(ClusterNode node) {
      this.node = node.name();
    }
  }

  @Name("supervised.NodeUp")
  @Label("Node Up")
  static final class NodeUp extends NodeFlightEvent {

    NodeUp(ClusterNode node) {
      super(node);
    }
  }

  @Name("supervised.NodeDown")
  @Label("Node Down")
  static final class NodeDown extends NodeFlightEvent {

    NodeDown(ClusterNode node) {
      super(node);
    }
  }

  @Name("supervised.QuorumLost")
  @Label("Quorum Lost")
  static final class QuorumLost extends NodeFlightEvent {

    QuorumLost(ClusterNode node) {
      super(node);
    }
  }

  @Name("supervised.QuorumRegained")
  @Label("Quorum Regained")
  static final class QuorumRegained extends NodeFlightEvent {

    QuorumRegained(ClusterNode node) {
      super(node);
    }
  }

  /** An event of a child on this node. */
  abstract static class ChildFlightEvent extends NodeFlightEvent {

    @Label("Child")
    final String child;

    @Label("Bean")
    final String bean;

    ChildFlightEvent(ChildEvent event) {
      super(event.node());
      child = event.name();
      bean = event.bean();
    }
  }

  @Name("supervised.ChildStarted")
  @Label("Child Started")
  static final class ChildStarted extends ChildFlightEvent {

    ChildStarted(ChildEvent event) {
      super(event);
    }
  }

  @Name("supervised.ChildStopped")
  @Label("Child Stopped")
  static final class ChildStopped extends ChildFlightEvent {

    ChildStopped(ChildEvent event) {
      super(event);
    }
  }

  @Name("supervised.ChildMoved")
  @Label("Child Moved")
  @Description("A child moved or failed over to this node")
  static final class ChildMoved extends ChildFlightEvent {

    @Label("From")
    final String from;

    @Label("Reason")
    final String reason;

    ChildMoved(SupervisorEvent.ChildMoved moved) {
      super(moved.move().child());
      from = moved.move().from().name();
      reason = moved.reason().toString();
    }
  }

  /** A child has failed. */
  abstract static class Failed extends ChildFlightEvent {

    @Label("Reason")
    final String reason;

    @Label("Restarts")
    @Description("Number of previous restarts")
    final long restarts;

    Failed(ChildEvent event, String reason, long restarts) {
      super(event);
      this.reason = reason;
      this.restarts = restarts;
    }
  }

  @Name("supervised.ChildCrashed")
  @Label("Child Crashed")
  static final class ChildCrashed extends Failed {

    ChildCrashed(CrashEvent event) {
      super(event.child(), event.reason(), event.restarts());
    }
  }

  @Name("supervised.ChildGivenUp")
  @Label("Child Given Up")
  static final class ChildGivenUp extends Failed {

    ChildGivenUp(GivenUpEvent event) {
      super(event.child(), event.reason(), event.restarts());
    }
  }
}
