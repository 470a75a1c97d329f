package io.supervised.engine.node.event;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.call.CallExchange;
import io.supervised.engine.call.frame.CallFrame;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.node.event.SupervisorEvent.NodeLeaving;
import io.supervised.engine.node.event.SupervisorEvent.Resumed;
import io.supervised.engine.node.event.SupervisorEvent.RunFailed;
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
public final class EventHistorySync {

  /** Several nodes are asked, because one may be gone or have no history. */
  private static final int HISTORY_SOURCES = 3;

  /** The data grid, which carries the requests, may take a while to merge, so they are repeated with exponential backoff. */
  private static final Backoff RETRY = new Backoff(1_000, 32_000);

  private static final long SHARE_DELAY_MILLIS = 2_000;

  private final AtomicBoolean shareScheduled = new AtomicBoolean();
  private final EventHistory history;
  private final EventDispatcher events;
  private final DepartureTracker departures;
  private final CallExchange calls;
  private final Supplier<State> state;
  private final Scheduler timer;
  private final Set<NodeId> answered = new HashSet<>(); // confined to the listener's thread
  private @Nullable NodeId incarnation; // the incarnation that they have answered
  private boolean quorum;

  public EventHistorySync(
      EventHistory history,
      EventDispatcher events,
      DepartureTracker departures,
      CallExchange calls,
      Supplier<State> state,
      Scheduler timer) {
    this.history = history;
    this.events = events;
    this.departures = departures;
    this.calls = calls;
    this.state = state;
    this.timer = timer;
    calls.handle(CallFrame.Past.class, this::receive);
  }

  /** Records that the process did not run, and fetches what has happened meanwhile. */
  public void paused(Duration time) {
    events.postNodeEvent(new Resumed(state.get().self().asNode(), time));
    exchange();
  }

  /** Records a failed scheduled run, and soon sends it to the others, since the registry does not show it. */
  public void runFailed(String child, String method, String cause) {
    events.postChildTask(listener -> {
      listener.onEvent(new RunFailed(state.get().self().asNode(), child, method, cause));
      if (shareScheduled.compareAndSet(false, true)) {
        timer.after(SHARE_DELAY_MILLIS, this::share);
      }
    });
  }

  private void share() {
    shareScheduled.set(false);
    events.postNodeTask(listener -> sendOwnEvents(0));
  }

  /** Observes each state of the protocol, on the event loop. */
  public void onState(State now) {
    for (Member member : departures.pollNewlyLeaving(now)) {
      events.postNodeEvent(new NodeLeaving(member.asNode()));
    }
    if (now.hasQuorum() && !quorum) {
      exchange();
    }
    quorum = now.hasQuorum();
  }

  /** Exchanges events immediately, because this node or those with more history may stop soon. */
  private void exchange() {
    events.postNodeTask(listener -> {
      NodeId current = state.get().self().id();
      if (!current.equals(incarnation)) { // it was evicted, and the others continued without it
        answered.clear();
        incarnation = current;
      }
      sendOwnEvents(HISTORY_SOURCES);
    });
    requestAfter(RETRY.millis());
  }

  private void requestAfter(long millis) {
    timer.after(
        millis,
        () -> events.postNodeTask(listener -> {
          if (sendOwnEvents(HISTORY_SOURCES) && millis < RETRY.maxMillis()) {
            requestAfter(RETRY.following(millis));
          }
        }));
  }

  /**
   * Sends this node's own events to the other members.
   *
   * @param sources how many of the oldest members are asked for their history, unless they have already answered
   * @return whether any member was asked
   */
  private boolean sendOwnEvents(int sources) {
    List<NodeId> others = state.get().others();
    List<NodeId> unanswered = others.stream()
        .limit(sources)
        .filter(other -> !answered.contains(other))
        .toList();
    others.forEach(other ->
        calls.send(other, new CallFrame.Past(false, unanswered.contains(other), history.own())));
    return !unanswered.isEmpty();
  }

  private void receive(NodeId from, CallFrame.Past past) {
    events.postNodeTask(listener -> {
      history.merge(past.events());
      if (past.complete()) {
        answered.add(from);
      }
      if (past.replyRequested()) {
        calls.send(from, new CallFrame.Past(true, false, history.all()));
      }
    });
  }
}
