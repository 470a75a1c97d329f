package io.supervised.engine.child.mailbox;

import io.supervised.engine.child.ledger.JoinedCall;
import io.supervised.engine.child.ledger.UnitId;

/**
 * The hold of a unit of work on a {@link Mailbox}. Other calls wait, unless they are refused.
 *
 * @param admitsHolder whether the calls of the holder may run
 * @param keepsTurn whether the holder's rollback leaves the turn to a call that {@linkplain Mailbox#lend lends} it
 */
public record Reservation(UnitId holder, boolean admitsHolder, boolean keepsTurn) {

  /** What a unit does whose call, or whose deadlock probe, meets a reservation. */
  public enum Conflict {
    /** It waits. If that closes a cycle, a younger unit gives way. */
    WAIT,
    /** It waits, and its probe follows the holder, because it would be the youngest unit of a cycle. */
    WAIT_AND_PROBE,
    /** It is rolled back. */
    GIVE_WAY
  }

  /**
   * A unit that can be repeated waits only for younger ones, and keeps its age. One that {@linkplain JoinedCall#waits
   * runs once} waits for any other unit, and gives way only if its probe returns. The oldest unit thus never gives way
   * to another, and the youngest unit of each cycle does (U7).
   */
  public Conflict conflictOf(UnitId unit, boolean waits) {
    if (unit.precedes(holder)) {
      return Conflict.WAIT;
    }
    return waits && !unit.unit().equals(holder.unit())
        ? Conflict.WAIT_AND_PROBE
        : Conflict.GIVE_WAY;
  }

  /** Whether the rollback of this unit would not free the turn. */
  public boolean keepsTurnOf(UnitId unit) {
    return keepsTurn && holder.equals(unit);
  }

  boolean admits(UnitId unit) {
    return admitsHolder && holder.equals(unit);
  }

  boolean admits(Delivery delivery) {
    JoinedCall joined = delivery.joins();
    return joined != null && admits(joined.id());
  }

  boolean refuses(Delivery delivery) {
    JoinedCall joined = delivery.joins();
    return joined != null
        && !admits(joined.id())
        && conflictOf(joined.id(), joined.waits()) == Conflict.GIVE_WAY;
  }
}
