package io.supervised.engine.core;

import io.supervised.Token;
import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.core.State.MemberStatus;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Effect;
import io.supervised.engine.core.message.Effect.AwaitIdle;
import io.supervised.engine.core.message.Effect.CloseSegment;
import io.supervised.engine.core.message.Effect.DuplicateResolved;
import io.supervised.engine.core.message.Effect.OpenSegment;
import io.supervised.engine.core.message.Effect.RetryAfter;
import io.supervised.engine.core.message.Effect.Send;
import io.supervised.engine.core.message.GrantId;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Message.Grant;
import io.supervised.engine.core.message.Message.Held;
import io.supervised.engine.core.message.Message.Move;
import io.supervised.engine.core.message.Message.Release;
import io.supervised.engine.core.message.Message.Table;
import io.supervised.engine.core.message.Message.Yield;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.core.state.HeldSegments.Phase;
import io.supervised.engine.core.state.HeldSegments.Segment;
import io.supervised.engine.core.state.SegmentRoutes;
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

  private static final Backoff REOPEN_DELAY = new Backoff(100, 10_000);

  private SegmentHolder() {}

  static Step onGrant(State state, NodeId from, Grant grant) {
    if (!follows(state, from, grant.epoch())) {
      return Step.of(state);
    }
    HeldSegments heldSegments = state.heldSegments();
    SortedMap<Integer, Segment> granted = new TreeMap<>();
    SortedMap<Integer, GrantId> taken = new TreeMap<>();
    SortedMap<Integer, GrantId> late = new TreeMap<>();
    for (var given : grant.segments().entrySet()) {
      int number = given.getKey();
      GrantId id = new GrantId(grant.epoch(), given.getValue());
      Segment held = heldSegments.segment(number);
      if (held == null
          && id.number() > heldSegments.seen(number) // against late grants
          && !heldSegments.leaving()) {
        granted.put(number, new Segment(id));
        taken.put(number, id);
      } else if (held != null && held.grant().equals(id)) {
        taken.put(number, id);
      } else if (held == null) {
        late.put(number, id);
      }
    }
    return reconcile(
            state.with(heldSegments.with(granted).withSeen(grant.segments())), taken.keySet())
        .then(now -> reportOpen(now, taken.keySet()))
        .then(now -> sendToLeader(now, late, new Release(grant.epoch(), late)));
  }

  static Step onMove(State state, NodeId from, Move move) {
    return onMove(state, from, move, state.heldSegments().leaving() || state.draining());
  }

  /** Handles a recall. An urgent one interrupts work if necessary. */
  private static Step onMove(State state, NodeId from, Move move, boolean urgent) {
    if (!follows(state, from, move.epoch())) {
      return Step.of(state);
    }
    HeldSegments heldSegments = state.heldSegments();
    SortedMap<Integer, Segment> moving = new TreeMap<>();
    SortedMap<Integer, GrantId> notHeld = new TreeMap<>();
    SortedMap<Integer, Long> never = new TreeMap<>(); // grants to reject if they arrive late
    List<Effect> waits = new ArrayList<>();
    for (var recalled : move.segments().entrySet()) {
      Segment segment = heldSegments.segment(recalled.getKey());
      if (segment != null && segment.grant().equals(recalled.getValue())) {
        if (segment.isOpeningOrOpen()
            && !urgent
            && !SegmentDestinations.isMisplaced(state, recalled.getKey(), state.id())) {
          waits.add(new AwaitIdle(recalled.getKey(), segment.token(), move.epoch()));
        } else {
          moving.put(recalled.getKey(), segment.toMove());
        }
      } else if (segment == null) {
        notHeld.put(recalled.getKey(), recalled.getValue());
        if (state.isIn(recalled.getValue().epoch())) {
          never.put(recalled.getKey(), recalled.getValue().number());
        }
      }
    }
    return new Step(state.with(heldSegments.with(moving).withSeen(never)), waits)
        .then(now -> reconcile(now, move.segments().keySet()))
        .then(now -> sendToLeader(
            now, notHeld, new Release(move.epoch(), notHeld))); // against lost releases
  }

  /**
   * Moves a recalled segment that has become idle. A recall from another epoch is void, because the current leader relies on the
   * reported grants.
   */
  static Step onIdle(State state, AwaitIdle request) {
    int number = request.segment();
    Segment segment = state.heldSegments().opened(number, request.token());
    return segment != null && segment.isOpeningOrOpen() && state.isIn(request.epoch())
        ? reconcile(put(state, number, segment.toMove()), Set.of(number))
        : Step.of(state);
  }

  /** Releases segments that another member holds under a later grant, and reports those that were open twice. */
  static Step onYield(State state, NodeId from, Yield command) {
    if (!follows(state, from, command.epoch())) {
      return Step.of(state);
    }
    SortedMap<Integer, GrantId> grants = new TreeMap<>();
    List<Effect> effects = new ArrayList<>();
    command.segments().forEach((number, rival) -> {
      grants.put(number, rival.yields());
      Segment segment = state.heldSegments().segment(number);
      if (segment != null
          && segment.grant().equals(rival.yields())
          && !segment.moving()
          && segment.isInUse()) {
        effects.add(new DuplicateResolved(number, segment.token(), rival.stays().token(0)));
      }
    });
    return new Step(state, effects)
        .then(now -> onMove(now, from, new Move(command.epoch(), grants), true));
  }

  static Step onTable(State state, NodeId from, Table table) {
    SegmentRoutes published = new SegmentRoutes(table.epoch(), table.version(), table.holders());
    return follows(state, from, table.epoch()) && published.isNewerThan(state.routes())
        ? Step.of(RegistryCatchUp.updateInSync(state.with(published)))
        : Step.of(state);
  }

  /** Handles a new epoch: reconciles the segments that waited for it, and adds this node's local segment. */
  static Step onEpochInstalled(State state) {
    EpochRecord epoch = state.epoch();
    HeldSegments heldSegments = state.heldSegments();
    Epoch since = epoch == null ? null : epoch.since(state.id());
    if (since != null
        && !heldSegments.leaving()
        && heldSegments.segment(HeldSegments.LOCAL) == null) {
      heldSegments = heldSegments.with(HeldSegments.LOCAL, new Segment(new GrantId(since, 0)));
    }
    return reconcile(state.with(heldSegments));
  }

  static Step leave(State state) {
    return reconcile(state.with(state.heldSegments().asLeaving())).then(Leaver::tick);
  }

  static Step onOpened(State state, int number, Token token) {
    Segment segment = state.heldSegments().opened(number, token);
    if (segment == null || segment.phase() != Phase.OPENING) {
      return Step.of(state);
    }
    State open = put(state, number, segment.in(Phase.OPEN));
    return reportOpen(number == HeldSegments.LOCAL ? open : open.serving(), Set.of(number));
  }

  /** Reports to the leader those of these segments that it has granted and that are open. */
  private static Step reportOpen(State state, Set<Integer> segments) {
    SortedMap<Integer, GrantId> open = new TreeMap<>();
    for (int number : segments) {
      Segment segment = state.heldSegments().segment(number);
      if (segment != null
          && number != HeldSegments.LOCAL
          && segment.grant().epoch().equals(state.base())
          && segment.phase() == Phase.OPEN
          && !segment.moving()) {
        open.put(number, segment.grant());
      }
    }
    return sendToLeader(state, open, new Held(state.base(), open));
  }

  static Step onClosed(State state, int number, Token token, long openMillis) {
    Segment segment = state.heldSegments().opened(number, token);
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
    Segment segment = state.heldSegments().opened(number, token);
    return segment != null && segment.phase() == Phase.FAILED
        ? reconcile(put(state, number, segment.in(Phase.CLOSED)), Set.of(number))
        : Step.of(state);
  }

  static Step reconcile(State state) {
    return reconcile(state, state.heldSegments().bySegment().keySet());
  }

  /** Reconciles the actual phases of these segments with the desired ones. Level-triggered. */
  private static Step reconcile(State state, Collection<Integer> segments) {
    SortedMap<Integer, Segment> changed = new TreeMap<>();
    List<Effect> effects = new ArrayList<>();
    SortedMap<Integer, GrantId> drained = new TreeMap<>();
    for (int number : segments) {
      Segment segment = state.heldSegments().segment(number);
      if (segment == null) {
        continue;
      }
      boolean kept = isKept(state, segment);
      boolean wanted = kept && state.lease().inForce();
      Segment after = wanted ? segment : toClose(segment);
      // Invariant S4: each opening of a segment has a greater token.
      if (wanted && segment.phase() == Phase.CLOSED) {
        GrantId grant = segment.grant(); // against tokens of another epoch
        long restart = segment.token().restart() + 1; // against tokens used twice
        after = segment.opening(grant.token(restart)); // greater than that of the last opening
      }
      if (after.phase() != segment.phase()) {
        changed.put(number, after);
        addEffect(number, after, effects);
      }
      // Invariant S2: the next holder starts only after these children have stopped.
      if (!kept && !after.isInUse()) { // against releasing running segments
        drained.put(number, segment.grant());
      }
    }
    Step step = new Step(state.with(state.heldSegments().with(changed)), effects);
    return drained.isEmpty() ? step : step.then(now -> release(now, drained));
  }

  private static boolean isKept(State state, Segment segment) {
    return !segment.moving()
        && !state.heldSegments().leaving()
        && state.status() == MemberStatus.MEMBER;
  }

  private static void addEffect(int number, Segment segment, List<Effect> effects) {
    if (segment.phase() == Phase.OPENING) {
      effects.add(new OpenSegment(number, segment.token()));
    } else if (segment.phase() == Phase.CLOSING) {
      effects.add(new CloseSegment(number, segment.token()));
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
    HeldSegments heldSegments = state.heldSegments().without(drained.keySet());
    SortedMap<Integer, GrantId> granted = new TreeMap<>(drained);
    granted.remove(HeldSegments.LOCAL);
    EpochRecord epoch = state.epoch();
    State released = state.with(heldSegments);
    return epoch == null || released.status() != MemberStatus.MEMBER
        ? Step.of(released)
        : sendToLeader(released, granted, new Release(epoch.epoch(), granted));
  }

  /** Sends the message to the leader, unless it concerns no segments. */
  private static Step sendToLeader(
      State state, SortedMap<Integer, GrantId> about, Message message) {
    EpochRecord epoch = state.epoch();
    return about.isEmpty() || epoch == null
        ? Step.of(state)
        : Step.of(state, new Send(epoch.epoch().leader(), message));
  }

  private static boolean follows(State state, NodeId from, Epoch epoch) {
    return state.isIn(epoch) // against commands of another epoch
        && epoch.leader().equals(from);
  }

  private static State put(State state, int number, Segment changed) {
    return state.with(state.heldSegments().with(number, changed));
  }
}
