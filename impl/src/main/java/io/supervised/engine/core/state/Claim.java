package io.supervised.engine.core.state;

import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.message.Time;

/**
 * This node's right to support leases of one cluster generation. Times are local and monotonic.
 *
 * @param generation its number and founder; {@link Epoch#NONE} if the node claims nothing
 * @param heldSince since when the claim has been valid without interruption
 * @param exclusiveAt for a founder, when all leases of earlier generations have expired
 */
public record Claim(Epoch generation, Time until, long heldSince, long exclusiveAt) {

  public static final Claim NONE = of(Epoch.NONE);

  /** A claim that the database has not confirmed yet. */
  public static Claim of(Epoch generation) {
    return new Claim(generation, Time.NEVER, 0, Long.MAX_VALUE);
  }

  public Claim confirmed(Time now, Time end) {
    return new Claim(generation, end, now.isBefore(until) ? heldSince : now.mono(), exclusiveAt);
  }

  public Claim exclusiveFrom(long time) {
    return new Claim(generation, until, heldSince, Math.min(exclusiveAt, time));
  }
}
