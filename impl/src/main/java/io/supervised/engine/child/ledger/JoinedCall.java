package io.supervised.engine.child.ledger;

/**
 * Marks a call as part of a unit of work.
 *
 * @param opens whether it is the first call of an ordinary bean's unit, which makes the called entity the coordinator
 * @param millisLeft the time until the deadline of the unit
 * @param locksLookups whether the lookups of the called method lock their entities
 */
public record JoinedCall(UnitId id, boolean opens, long millisLeft, boolean locksLookups) {

  private static final String LOCKING = "locking ";

  public static JoinedCall parse(String text) {
    boolean locks = text.startsWith(LOCKING);
    String[] parts = text.substring(locks ? LOCKING.length() : 0).split(" ", 3);
    return new JoinedCall(
        UnitId.parse(parts[2]), Boolean.parseBoolean(parts[0]), Long.parseLong(parts[1]), locks);
  }

  /** The wire format. */
  public String text() {
    return (locksLookups ? LOCKING : "") + opens + " " + millisLeft + " " + id.text();
  }
}
