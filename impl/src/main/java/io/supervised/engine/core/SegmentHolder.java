package io.supervised.engine.core;

import io.supervised.Token;
import io.supervised.engine.core.Effect.AwaitIdle;
import io.supervised.engine.core.Effect.CloseSegment;
import io.supervised.engine.core.Effect.DuplicateResolved;
import io.supervised.engine.core.Effect.OpenSegment;
import io.supervised.engine.core.Effect.RetryAfter;
import io.supervised.engine.core.Effect.Send;
import io.supervised.engine.core.Holdings.Phase;
import io.supervised.engine.core.Holdings.Segment;
import io.supervised.engine.core.Message.Grant;
import io.supervised.engine.core.Message.Held;
import io.supervised.engine.core.Message.Move;
import io.supervised.engine.core.Message.Release;
import io.supervised.engine.core.Message.Table;
import io.supervised.engine.core.Message.Yield;
import io.supervised.engine.core.State.Standing;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Manages the segments that a member holds. It keeps them open while the lease is in force, and releases a segment only when
 * nothing runs in it.
 *
 * <pre>{@code
 *   Grant          lease in force          SegmentOpened
 *  -------> CLOSED ---------------> OPENING -------------> OPEN
 *  <-------  ^  ^                    ^   |                  |
 *   Release  |  |           RetryDue |   +---------+--------+
 *            |  |                    |             |
 *            |  +--- to be closed -- FAILED <------+  SegmentClosed by itself
 *            |                                     |
 *            +----- SegmentClosed -- CLOSING <-----+  to be closed
 * }</pre>
 *
 * <p>A segment is closed when the lease lapses, when it is to move, and when the node leaves or is evicted. After a mere lapse,
 * the segment is not released: it reopens with the next lease, under a higher token.
 *
 * <p>Unless the node is leaving or draining, the leader recalls segments only for rebalancing, which does not justify
 * interrupting work. Such a segment stays open until it is idle. The request is not stored, because the leader repeats it.
 */
final class SegmentHolder {

  private static final ExponentialDelay REOPEN_DELAY = new ExponentialDelay(100, 10_000);

  private SegmentHolder() {}

  static Step granted(State state, NodeId from, Grant grant) {
    if (!follows(state, from, grant.epoch())) {
      return Step.of(state);
    }
    Holdings holdings = state.holdings();
    SortedMap<Integer, Segment> granted = new TreeMap<>();
    SortedMap<Integer, GrantId> taken = new TreeMap<>();
    SortedMap<Integer, GrantId> late = new TreeMap<>();
    for (var given : grant.segments().entrySet()) {
      int number = given.getKey();
      GrantId id = new GrantId(grant.epoch(), given.getValue());
      Segment held = holdings.segment(number);
      if (held == null
          && id.number() > holdings.seen(number) // against late grants
          && !holdings.leaving()) {
        granted.put(number, new Segment(id));
        taken.put(number, id);
      } else if (held != null && held.grant().equals(id)) {
        taken.put(number, id);
      } else if (held == null) {
        late.put(number, id);
      }
    }
    return reconcile(state.with(holdings.with(granted).seeing(grant.segments())), taken.keySet())
        .then(now -> tellOfOpen(now, taken.keySet()))
        .then(now -> tell(now, late, new Release(grant.epoch(), late)));
  }

  static Step asked(State state, NodeId from, Move move) {
    return asked(state, from, move, state.holdings().leaving() || state.draining());
  }

  /** Handles a recall. An urgent one interrupts work if necessary. */
  private static Step asked(State state, NodeId from, Move move, boolean urgent) {
    if (!follows(state, from, move.epoch())) {
      return Step.of(state);
    }
    Holdings holdings = state.holdings();
    SortedMap<Integer, Segment> going = new TreeMap<>();
    SortedMap<Integer, GrantId> notHeld = new TreeMap<>();
    SortedMap<Integer, Long> never = new TreeMap<>(); // grants to reject if they arrive late
    List<Effect> waits = new ArrayList<>();
    for (var asked : move.segments().entrySet()) {
      Segment segment = holdings.segment(asked.getKey());
      if (segment != null && segment.grant().equals(asked.getValue())) {
        if (segment.mayBeAtWork() && !urgent) {
          waits.add(new AwaitIdle(asked.getKey(), segment.token(), move.epoch()));
        } else {
          going.put(asked.getKey(), segment.toMove());
        }
      } else if (segment == null) {
        notHeld.put(asked.getKey(), asked.getValue());
        if (state.isIn(asked.getValue().epoch())) {
          never.put(asked.getKey(), asked.getValue().number());
        }
      }
    }
    return new Step(state.with(holdings.with(going).seeing(never)), waits)
        .then(now -> reconcile(now, move.segments().keySet()))
        .then(
            now -> tell(now, notHeld, new Release(move.epoch(), notHeld))); // against lost releases
  }

  /**
   * Moves a recalled segment that has become idle. A recall from another epoch is void, because the current leader relies on the
   * reported grants.
   */
  static Step idle(State state, AwaitIdle order) {
    int number = order.segment();
    Segment segment = state.holdings().opened(number, order.token());
    return segment != null && segment.mayBeAtWork() && state.isIn(order.epoch())
        ? reconcile(put(state, number, segment.toMove()), Set.of(number))
        : Step.of(state);
  }

  /** Releases segments that another member holds under a later grant, and reports those that were open twice. */
  static Step yielded(State state, NodeId from, Yield order) {
    if (!follows(state, from, order.epoch())) {
      return Step.of(state);
    }
    SortedMap<Integer, GrantId> grants = new TreeMap<>();
    List<Effect> news = new ArrayList<>();
    order.segments().forEach((number, rival) -> {
      grants.put(number, rival.yields());
      Segment segment = state.holdings().segment(number);
      if (segment != null
          && segment.grant().equals(rival.yields())
          && !segment.moving()
          && segment.isInUse()) {
        news.add(new DuplicateResolved(number, segment.token(), rival.stays().token(0)));
      }
    });
    return new Step(state, news)
        .then(now -> asked(now, from, new Move(order.epoch(), grants), true));
  }

  static Step told(State state, NodeId from, Table table) {
    Routes told = new Routes(table.epoch(), table.version(), table.holders());
    return follows(state, from, table.epoch()) && told.isNewerThan(state.routes())
        ? Step.of(RegistryCatchUp.lookUp(state.with(told)))
        : Step.of(state);
  }

  /** Handles a new epoch: reconciles the segments that waited for it, and adds this node's local segment. */
  static Step membershipAgreed(State state) {
    EpochRecord epoch = state.epoch();
    Holdings holdings = state.holdings();
    Epoch since = epoch == null ? null : epoch.since(state.id());
    if (since != null && !holdings.leaving() && holdings.segment(Holdings.LOCAL) == null) {
      holdings = holdings.with(Holdings.LOCAL, new Segment(new GrantId(since, 0)));
    }
    return reconcile(state.with(holdings));
  }

  static Step leave(State state) {
    return reconcile(state.with(state.holdings().onTheWayOut())).then(Leaver::tick);
  }

  static Step opened(State state, int number, Token token) {
    Segment segment = state.holdings().opened(number, token);
    if (segment == null || segment.phase() != Phase.OPENING) {
      return Step.of(state);
    }
    State open = put(state, number, segment.in(Phase.OPEN));
    return tellOfOpen(number == Holdings.LOCAL ? open : open.serving(), Set.of(number));
  }

  /** Reports to the leader those of these segments that it has granted and that are open. */
  private static Step tellOfOpen(State state, Set<Integer> segments) {
    SortedMap<Integer, GrantId> open = new TreeMap<>();
    for (int number : segments) {
      Segment segment = state.holdings().segment(number);
      if (segment != null
          && number != Holdings.LOCAL
          && segment.grant().epoch().equals(state.base())
          && segment.phase() == Phase.OPEN
          && !segment.moving()) {
        open.put(number, segment.grant());
      }
    }
    return tell(state, open, new Held(state.base(), open));
  }

  static Step closed(State state, int number, Token token, long openMillis) {
    Segment segment = state.holdings().opened(number, token);
    if (segment == null || !segment.isInUse()) {
      return Step.of(state);
    }
    if (segment.phase() == Phase.CLOSING) {
      return reconcile(put(state, number, segment.in(Phase.CLOSED)), Set.of(number));
    }
    int failures = REOPEN_DELAY.failuresAfter(segment.failures(), openMillis);
    return Step.of(
        put(state, number, segment.failed(failures)),
        new RetryAfter(number, token, REOPEN_DELAY.after(failures)));
  }

  static Step retry(State state, int number, Token token) {
    Segment segment = state.holdings().opened(number, token);
    return segment != null && segment.phase() == Phase.FAILED
        ? reconcile(put(state, number, segment.in(Phase.CLOSED)), Set.of(number))
        : Step.of(state);
  }

  /** Closes all segments of an evicted node, without reporting their release. */
  static Step closeEverything(State state) {
    return reconcile(state);
  }

  static Step reconcile(State state) {
    return reconcile(state, state.holdings().bySegment().keySet());
  }

  /** Reconciles the actual phases of these segments with the desired ones. Level-triggered. */
  private static Step reconcile(State state, Collection<Integer> segments) {
    SortedMap<Integer, Segment> changed = new TreeMap<>();
    List<Effect> orders = new ArrayList<>();
    SortedMap<Integer, GrantId> drained = new TreeMap<>();
    for (int number : segments) {
      Segment segment = state.holdings().segment(number);
      if (segment == null) {
        continue;
      }
      boolean kept = isKept(state, segment);
      boolean wanted = kept && state.lease().inForce();
      Segment after = wanted ? segment : toClose(segment);
      if (wanted && segment.phase() == Phase.CLOSED) {
        GrantId grant = segment.grant(); // against tokens of another epoch
        long restart = segment.token().restart() + 1; // against tokens used twice
        after = segment.opening(grant.token(restart)); // greater than that of the last opening
      }
      if (after.phase() != segment.phase()) {
        changed.put(number, after);
        order(number, after, orders);
      }
      if (!kept && !after.isInUse()) { // against giving up what still runs
        drained.put(number, segment.grant());
      }
    }
    Step step = new Step(state.with(state.holdings().with(changed)), orders);
    return drained.isEmpty() ? step : step.then(now -> release(now, drained));
  }

  private static boolean isKept(State state, Segment segment) {
    return !segment.moving() && !state.holdings().leaving() && state.standing() == Standing.MEMBER;
  }

  private static void order(int number, Segment segment, List<Effect> orders) {
    if (segment.phase() == Phase.OPENING) {
      orders.add(new OpenSegment(number, segment.token()));
    } else if (segment.phase() == Phase.CLOSING) {
      orders.add(new CloseSegment(number, segment.token()));
    }
  }

  /** Keeps the last token, because the segment may stay on this node after all. */
  private static Segment toClose(Segment segment) {
    return switch (segment.phase()) {
      case OPENING, OPEN -> segment.in(Phase.CLOSING);
      case FAILED -> segment.in(Phase.CLOSED);
      case CLOSING, CLOSED -> segment;
    };
  }

  /** Releases closed segments. */
  private static Step release(State state, SortedMap<Integer, GrantId> drained) {
    Holdings holdings = state.holdings().without(drained.keySet());
    SortedMap<Integer, GrantId> granted = new TreeMap<>(drained);
    granted.remove(Holdings.LOCAL);
    EpochRecord epoch = state.epoch();
    State released = state.with(holdings);
    return epoch == null || released.standing() != Standing.MEMBER
        ? Step.of(released)
        : tell(released, granted, new Release(epoch.epoch(), granted));
  }

  /** Sends the message to the leader, unless it concerns no segments. */
  private static Step tell(State state, SortedMap<Integer, GrantId> about, Message message) {
    EpochRecord epoch = state.epoch();
    return about.isEmpty() || epoch == null
        ? Step.of(state)
        : Step.of(state, new Send(epoch.epoch().leader(), message));
  }

  private static boolean follows(State state, NodeId from, Epoch epoch) {
    return state.isIn(epoch) // against orders of another epoch
        && epoch.leader().equals(from);
  }

  private static State put(State state, int number, Segment changed) {
    return state.with(state.holdings().with(number, changed));
  }
}
