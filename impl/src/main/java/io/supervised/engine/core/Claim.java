package io.supervised.engine.core;

/**
 * This node's right to support leases of one cluster generation. Times are local and monotonic.
 *
 * @param generation its number and founder; {@link Epoch#NONE} if the node claims nothing
 * @param heldSince since when the claim has been valid without interruption
 * @param exclusiveAt for a founder, when all leases of earlier generations have expired
 */
record Claim(Epoch generation, Time until, long heldSince, long exclusiveAt) {

  static final Claim NONE = of(Epoch.NONE);

  /** A claim that the database has not confirmed yet. */
  static Claim of(Epoch generation) {
    return new Claim(generation, Time.NEVER, 0, Long.MAX_VALUE);
  }

  Claim confirmed(Time now, Time end) {
    return new Claim(generation, end, now.isBefore(until) ? heldSince : now.mono(), exclusiveAt);
  }

  Claim exclusiveFrom(long time) {
    return new Claim(generation, until, heldSince, Math.min(exclusiveAt, time));
  }
}
