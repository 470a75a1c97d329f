package io.supervised.engine.node.event;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.engine.node.event.ChildChanges.Change;
import io.supervised.engine.node.event.ChildChanges.Change.Crashed;
import io.supervised.engine.node.event.ChildChanges.Change.GivenUp;
import io.supervised.engine.node.event.ChildChanges.Change.Moved;
import io.supervised.engine.node.event.ChildChanges.Change.Started;
import io.supervised.engine.node.event.ChildChanges.Change.Stopped;
import io.supervised.engine.node.event.SupervisorEvent.CrashedAnywhere;
import io.supervised.engine.node.event.SupervisorEvent.GivenUpAnywhere;
import io.supervised.engine.node.event.SupervisorEvent.MovedAnywhere;
import io.supervised.engine.node.event.SupervisorEvent.StartedAnywhere;
import io.supervised.engine.node.event.SupervisorEvent.StoppedAnywhere;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.event.ChildEvent;
import io.supervised.event.CrashEvent;
import io.supervised.event.GivenUpEvent;
import io.supervised.event.MoveEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Notifies the listener of the children of all nodes, if it watches the cluster. Changes are ordered on the listener's thread. */
public final class ClusterChildEvents {

  private final EventDispatcher events;
  private final ChildChanges children = new ChildChanges(); // confined to the listener's thread
  private volatile boolean enabled;

  public ClusterChildEvents(EventDispatcher events) {
    this.events = events;
  }

  /** Starts watching. Children that already run on other nodes are not reported as started. */
  public void begin(SupervisorListener listener, ChildRegistry registry, ClusterNode self) {
    if (!listener.watchesCluster()) {
      return;
    }
    enabled = true;
    registry.watch(
        any -> true,
        (name, now) -> events.postChildTask(
            target -> dispatch(target, children.changed(name, now.child()), now.isPassivated())));
    List<ChildInfo> running = new ArrayList<>();
    registry
        .listings()
        .forEachResident(
            (key, entry) -> entry.child().filter(ClusterChildEvents::runs).ifPresent(running::add));
    events.postNodeTask(target -> running.forEach(child -> addRunning(child, target, self)));
  }

  private void addRunning(ChildInfo child, SupervisorListener listener, ClusterNode self) {
    if (child.node().equals(self)) {
      dispatch(listener, children.changed(child.name(), Optional.of(child)), false);
    } else {
      children.begin(child);
    }
  }

  private static boolean runs(ChildInfo child) {
    return child.state() == ChildState.ACTIVE;
  }

  public void gone(ClusterNode node) {
    if (enabled) {
      events.postNodeTask(target -> dispatch(target, children.onNodeDown(node), false));
    }
  }

  private static void dispatch(
      SupervisorListener listener, List<Change> changes, boolean passivated) {
    changes.forEach(change -> dispatch(listener, change, passivated));
  }

  private static void dispatch(SupervisorListener listener, Change change, boolean passivated) {
    if (change instanceof Started started) {
      listener.onEvent(
          new StartedAnywhere(event(started.child()), started.child().since()));
    } else if (change instanceof Stopped stopped) {
      listener.onEvent(new StoppedAnywhere(event(stopped.child()), passivated));
    } else if (change instanceof Moved moved) {
      listener.onEvent(new MovedAnywhere(new MoveEvent(event(moved.child()), moved.from())));
    } else if (change instanceof Crashed crashed) {
      listener.onEvent(new CrashedAnywhere(crash(crashed.child())));
    } else if (change instanceof GivenUp givenUp) {
      listener.onEvent(new GivenUpAnywhere(givenUp(givenUp.child())));
    }
  }

  private static ChildEvent event(ChildInfo child) {
    return new ChildEvent(child.name(), child.bean(), child.node(), child.token());
  }

  private static CrashEvent crash(ChildInfo child) {
    return new CrashEvent(
        event(child),
        child.reason().orElse(""),
        Optional.empty(),
        child.restarts(),
        Optional.empty());
  }

  private static GivenUpEvent givenUp(ChildInfo child) {
    return new GivenUpEvent(event(child), child.reason().orElse(""), child.restarts());
  }
}
