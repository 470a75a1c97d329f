package io.supervised.engine.passivation;

import io.supervised.engine.bean.CronMethod;
import io.supervised.engine.bean.OnDemand;
import io.supervised.engine.bean.SupervisedBean;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** Fires when a cron schedule of passivated children may be due. Not thread-safe. */
public final class CronWakeup {

  /** Children that sleep can come from other nodes, with ticks that were missed. */
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

  private final List<CronMethod> timetables;
  private final Clock clock;
  private final Consumer<Instant> bell;
  private Instant next = Instant.MIN;

  /**
   * A clock for the beans of a node.
   *
   * @param bell gets the time
   */
  public CronWakeup(List<SupervisedBean> beans, Clock clock, Consumer<Instant> bell) {
    this.timetables = beans.stream()
        .filter(bean -> bean.policy().onDemand().filter(OnDemand::sleeps).isPresent())
        .flatMap(bean -> bean.crons().stream())
        .toList();
    this.clock = clock;
    this.bell = bell;
  }

  /** Whether there is a bean whose children may have to be woken. */
  public boolean isNeeded() {
    return !timetables.isEmpty();
  }

  /** To be called again and again. */
  public void look() {
    Instant now = clock.instant();
    if (now.isBefore(next) && next.isBefore(now.plus(LONGEST_PAUSE))) {
      return;
    }
    bell.accept(now);
    next = timetables.stream()
        .flatMap(timetable -> timetable.times().next(now).stream())
        .min(Comparator.naturalOrder())
        .filter(now.plus(LONGEST_PAUSE)::isAfter)
        .orElse(now.plus(LONGEST_PAUSE));
  }
}
