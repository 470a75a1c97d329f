package io.supervised.engine.node;

import io.supervised.engine.call.CallExchange;
import io.supervised.engine.core.Member;
import io.supervised.engine.core.NodeId;
import io.supervised.engine.core.State;
import io.supervised.engine.event.EventDispatcher;
import io.supervised.engine.event.EventMemory;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Synchronizes the event history between nodes: a joining node fetches it, and a returning node sends the events
 * of its absence.
 */
final class EventHistorySync {

  /** Several nodes are asked, because one may be gone or have no history. */
  private static final int ASKED = 3;

  /** The data grid, which carries the requests, may take a while to merge, so they are repeated with exponential backoff. */
  private static final long FIRST_PAUSE_MILLIS = 1_000;

  private static final long LAST_PAUSE_MILLIS = 32_000;

  private static final long SHARE_DELAY_MILLIS = 2_000;

  private final AtomicBoolean shareScheduled = new AtomicBoolean();
  private final EventDispatcher events;
  private final DepartureTracker departures;
  private final CallExchange calls;
  private final Supplier<State> state;
  private final Timer timer;
  private final Set<NodeId> answered = new HashSet<>(); // confined to the listener's thread
  private @Nullable NodeId life; // the incarnation that they have answered
  private boolean quorum;

  EventHistorySync(
      EventDispatcher events,
      DepartureTracker departures,
      CallExchange calls,
      Supplier<State> state,
      Timer timer) {
    this.events = events;
    this.departures = departures;
    this.calls = calls;
    this.state = state;
    this.timer = timer;
    calls.receivePast(this::receive);
  }

  /** Records that the process did not run, and fetches what has happened meanwhile. */
  void paused(Duration time) {
    events.ofNode(listener -> listener.stoodStill(state.get().self().asNode(), time));
    exchange();
  }

  /** Records a failed scheduled run, and soon sends it to the others, since the registry does not show it. */
  void runFailed(String child, String method, String cause) {
    events.ofChild(listener -> {
      listener.runFailed(state.get().self().asNode(), child, method, cause);
      if (shareScheduled.compareAndSet(false, true)) {
        timer.after(SHARE_DELAY_MILLIS, this::share);
      }
    });
  }

  private void share() {
    shareScheduled.set(false);
    events.ofNode(listener -> tell(listener.memory(), 0));
  }

  /** Observes each state of the protocol, on the event loop. */
  void see(State now) {
    for (Member member : departures.begun(now)) {
      events.ofNode(listener -> listener.nodeLeaves(member.asNode()));
    }
    if (now.hasQuorum() && !quorum) {
      exchange();
    }
    quorum = now.hasQuorum();
  }

  /** Exchanges events immediately, because this node or those with more history may stop soon. */
  private void exchange() {
    events.ofNode(listener -> {
      NodeId present = state.get().self().id();
      if (!present.equals(life)) { // it was evicted, and the others continued without it
        answered.clear();
        life = present;
      }
      tell(listener.memory(), ASKED);
    });
    askAfter(FIRST_PAUSE_MILLIS);
  }

  private void askAfter(long millis) {
    timer.after(
        millis,
        () -> events.ofNode(listener -> {
          if (tell(listener.memory(), ASKED) && millis < LAST_PAUSE_MILLIS) {
            askAfter(2 * millis);
          }
        }));
  }

  /**
   * Sends this node's own events to the other members.
   *
   * @param asked how many of the oldest members are asked for their history, unless they have already answered
   * @return whether any member was asked
   */
  private boolean tell(EventMemory memory, int asked) {
    NodeId self = state.get().self().id();
    List<NodeId> others = state.get().members().stream()
        .map(Member::id)
        .filter(id -> !id.equals(self))
        .toList();
    List<NodeId> unheard =
        others.stream().limit(asked).filter(other -> !answered.contains(other)).toList();
    others.forEach(other -> calls.tellPast(other, false, unheard.contains(other), memory.own()));
    return !unheard.isEmpty();
  }

  private void receive(NodeId from, boolean whole, boolean asking, List<String> lines) {
    events.ofNode(listener -> {
      listener.memory().learn(lines);
      if (whole) {
        answered.add(from);
      }
      if (asking) {
        calls.tellPast(from, true, false, listener.memory().all());
      }
    });
  }
}
