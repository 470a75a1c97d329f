package io.supervised.engine.child.ledger;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/** Evaluates cron expressions. The runtime integration provides this service, because the library for it is optional. */
public interface CronSyntax {

  /**
   * Returns the first time of an expression after the given one; empty if there is none.
   *
   * @throws IllegalArgumentException if the expression is malformed
   * @throws NoClassDefFoundError if the library is missing
   */
  Optional<Instant> next(String expression, ZoneId zone, Instant after);

  /** Returns a valid expression in its stored form, which has the same times. Most expressions have that form already. */
  default String portable(String expression) {
    return expression;
  }
}
