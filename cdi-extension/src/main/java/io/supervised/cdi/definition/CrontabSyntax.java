package io.supervised.cdi.definition;

import com.cronutils.model.CronType;
import io.supervised.engine.child.ledger.CronSyntax;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/** Evaluates the cron expressions of reminders like those of {@code @Cron}. The class loads without cron-utils. */
public final class CrontabSyntax implements CronSyntax {

  @Override
  public Optional<Instant> next(String expression, ZoneId zone, Instant after) {
    return CronTimetable.of(expression, zone).next(after);
  }

  @Override
  public String portable(String expression) {
    return WrappingRanges.asLists(expression, CronType.UNIX);
  }
}
