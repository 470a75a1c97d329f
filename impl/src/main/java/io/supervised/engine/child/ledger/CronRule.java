package io.supervised.engine.child.ledger;

import io.supervised.SupervisedException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.ServiceLoader;

/**
 * The times at which a reminder repeats. It is stored as text, so a node that cannot evaluate it can still read the ledger.
 *
 * @param expression in crontab syntax
 * @param zone the id of a time zone
 */
public record CronRule(String expression, String zone) {

  private static final Optional<CronSyntax> SYNTAX =
      ServiceLoader.load(CronSyntax.class, CronSyntax.class.getClassLoader()).findFirst();

  /**
   * Returns the first time after the given one, in epoch milliseconds.
   *
   * @throws IllegalArgumentException if the rule is malformed, or has no such time
   * @throws SupervisedException if this node cannot evaluate cron expressions
   */
  public long nextAfter(long time) {
    try {
      return SYNTAX
          .orElseThrow(() -> LedgerLog.LOG.noCronLibrary(expression))
          .next(expression, ZoneId.of(zone), Instant.ofEpochMilli(time))
          .orElseThrow(() -> new DateTimeException("that date does not exist"))
          .toEpochMilli();
    } catch (IllegalArgumentException | DateTimeException invalid) {
      throw LedgerLog.LOG.invalidCron(expression, zone, String.valueOf(invalid.getMessage()));
    } catch (NoClassDefFoundError missing) {
      throw LedgerLog.LOG.noCronLibrary(expression);
    }
  }

  /** The rule in its stored form, by which a repeated registration is recognized. Requires that {@link #nextAfter} has succeeded. */
  public CronRule portable() {
    return new CronRule(SYNTAX.orElseThrow().portable(expression), zone);
  }

  /** As {@link #nextAfter}, but empty instead of an exception. */
  OptionalLong tryNextAfter(long time) {
    try {
      return OptionalLong.of(nextAfter(time));
    } catch (IllegalArgumentException | SupervisedException unusable) {
      return OptionalLong.empty(); // each delivery has failed with this exception
    }
  }
}
