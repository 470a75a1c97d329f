package io.supervised.engine.child.ledger;

/**
 * Marks a call as part of a unit of work.
 *
 * @param opens whether it is the first call of an ordinary bean's unit, which makes the called entity the coordinator
 * @param millisLeft the time until the deadline of the unit
 * @param locksLookups whether the lookups of the called method lock their entities
 * @param waits whether the unit runs once, and therefore waits for older units too. Its lookups lock their entities.
 */
public record JoinedCall(
    UnitId id, boolean opens, long millisLeft, boolean locksLookups, boolean waits) {

  /** The format level from which a unit {@link #waits}. */
  public static final int WAITING_LEVEL = 9;

  private static final String LOCKING = "locking ";
  private static final String WAITING = "waiting ";

  public static JoinedCall parse(String text) {
    boolean waits = text.startsWith(WAITING);
    boolean locks = waits || text.startsWith(LOCKING);
    String[] parts = text.substring(locks ? text.indexOf(' ') + 1 : 0).split(" ", 3);
    return new JoinedCall(
        UnitId.parse(parts[2]),
        Boolean.parseBoolean(parts[0]),
        Long.parseLong(parts[1]),
        locks,
        waits);
  }

  /** The wire format. */
  public String text() {
    return (waits ? WAITING : locksLookups ? LOCKING : "") + opens + " " + millisLeft + " "
        + id.text();
  }
}
