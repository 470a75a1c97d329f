package io.supervised.cdi.definition;

import io.supervised.engine.child.bean.TickSchedule;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.Optional;
import java.util.function.Function;

/**
 * Places the local times of an expression in a time zone. Each is due once: a skipped time at the end of the gap, and a repeated time at
 * its first occurrence.
 *
 * @param firstFrom finds the first selected time that is not before the given one, which is a whole second
 * @param hourly whether the expression selects every hour. It is then due whenever the clock shows a selected time, and keeps its rhythm.
 */
record WallClockSchedule(
    Function<LocalDateTime, Optional<LocalDateTime>> firstFrom, boolean hourly, ZoneId zone)
    implements TickSchedule {

  @Override
  public Optional<Instant> next(Instant after) {
    Instant second = after.truncatedTo(ChronoUnit.SECONDS);
    return hourly ? nextHourly(second) : nextFixed(second);
  }

  /** Searches each period with a constant offset in turn. */
  private Optional<Instant> nextHourly(Instant after) {
    Instant from = after.plusSeconds(1);
    while (true) {
      ZoneOffset offset = zone.getRules().getOffset(from);
      Optional<Instant> match = firstFrom
          .apply(LocalDateTime.ofInstant(from, offset))
          .map(time -> time.toInstant(offset));
      ZoneOffsetTransition change = zone.getRules().nextTransition(from);
      if (match.isEmpty() || change == null || match.get().isBefore(change.getInstant())) {
        return match;
      }
      from = change.getInstant();
    }
  }

  private Optional<Instant> nextFixed(Instant after) {
    ZonedDateTime local = after.atZone(zone);
    boolean repeated = !local.equals(local.withEarlierOffsetAtOverlap());
    LocalDateTime from = repeated
        ? zone.getRules().getTransition(local.toLocalDateTime()).getDateTimeBefore()
        : local.toLocalDateTime().plusSeconds(1);
    return firstFrom.apply(from).map(time -> {
      ZoneOffsetTransition change = zone.getRules().getTransition(time);
      return change != null && change.isGap()
          ? change.getInstant()
          : time.atZone(zone).toInstant();
    });
  }
}
