package io.supervised.engine.feature.unit;

import io.supervised.engine.child.unit.Verdict;

/**
 * The rules of units of work, as pure functions. See docs/internals/design/units.md.
 *
 * <pre>{@code
 * coordinator:  RUNNING --- the method returns ---> DECIDING --- write acknowledged ---> COMMITTED --- all applied ---> forgotten
 *                  |                                   |
 *                  +-- exception, conflict, overdue    +-- the activation ends: the record of its successor decides
 *                  v
 *               ABORTED ---> forgotten
 *
 * participant:  free --- a joined call writes the intent ---> locked --- COMMIT, ABORT or the answer to ASK ---> free
 * }</pre>
 */
public final class UnitProtocol {

  /** What an activation of the coordinator knows about an attempt. */
  public enum Phase {
    /** It can still commit or abort. */
    OPEN,
    /** It has failed before any decision was made. */
    FAILED,
    /** A write with its decision is acknowledged. */
    COMMITTED,
    /** It has ended without an acknowledged decision, or another activation has begun it. */
    UNKNOWN
  }

  private UnitProtocol() {}

  /**
   * The answer to a participant in doubt.
   *
   * @param fenced whether a write that began after the question is acknowledged. Until then, a decision of an earlier
   *     activation can still become current, or a later one may exist.
   */
  public static Verdict answer(Phase phase, boolean fenced) {
    return switch (phase) {
      case OPEN -> Verdict.UNDECIDED;
      case FAILED -> Verdict.ABORTED;
      case COMMITTED -> Verdict.COMMITTED;
      case UNKNOWN -> fenced ? Verdict.ABORTED : Verdict.UNDECIDED;
    };
  }
}
