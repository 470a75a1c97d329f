package io.supervised.cdi.definition;

import static java.time.temporal.ChronoUnit.DAYS;
import static java.time.temporal.ChronoUnit.HOURS;
import static java.time.temporal.ChronoUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Cron;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.bean.TickSchedule;
import io.supervised.engine.child.ledger.CronRule;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.StringJoiner;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Compares {@code @Cron} and the rule of a reminder with a model that watches a clock. {@code -Dcron.rounds=100} runs longer, from {@code
 * -Dcron.seed}.
 */
class CronPropertiesTest {
  private static final int FIRST_SEED = Integer.getInteger("cron.seed", 1);
  private static final int ROUNDS = Integer.getInteger("cron.rounds", 1);

  private static final List<String> MONTHS =
      List.of("JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC".split(" ", -1));
  private static final List<String> WEEKDAYS =
      List.of("SUN MON TUE WED THU FRI SAT".split(" ", -1));

  static class Job {
    @Cron(value = "${expression}", zone = "${zone}")
    void run() {}
  }

  private record Field(String text, BitSet values) {

    static Field all(int first, int last) {
      BitSet values = new BitSet();
      values.set(first, last + 1);
      return new Field("*", values);
    }

    /** A list of values, ranges and steps. Its first item starts at {@code near} or just before it. */
    static Field draw(Random random, int first, int last, List<String> names, int near) {
      int cycle = last - first + 1;
      StringJoiner text = new StringJoiner(",");
      BitSet values = new BitSet();
      int from = first + Math.floorMod(near - first - random.nextInt(3) / 2, cycle);
      do {
        int kind = random.nextInt(6);
        int step = kind < 4 ? 1 : 2 + random.nextInt(cycle / 2);
        int length = kind < 2 ? 0 : 1 + random.nextInt(cycle - 1);
        String item = spell(random, from, first, names);
        if (kind == 5) {
          item = "*";
          from = first;
          length = cycle - 1;
        } else if (length > 0) {
          item += "-" + spell(random, first + (from - first + length) % cycle, first, names);
        }
        text.add(step == 1 ? item : item + "/" + step);
        for (int ahead = 0; ahead <= length; ahead += step) {
          values.set(first + (from - first + ahead) % cycle);
        }
        from = first + random.nextInt(cycle);
      } while (random.nextInt(3) == 0);
      return new Field(text.toString(), values);
    }

    private static String spell(Random random, int value, int first, List<String> names) {
      if (names.isEmpty() || random.nextBoolean()) {
        return names.equals(WEEKDAYS) && value == 0 && random.nextBoolean() ? "7" : "" + value;
      }
      String name = names.get(value - first);
      return random.nextBoolean() ? name : name.toLowerCase(Locale.ROOT);
    }

    boolean isAll() {
      return text.equals("*");
    }
  }

  private record Model(Field minute, Field hour, Field day, Field month, Field weekday) {

    /** An expression that probably selects times around the given one, and restricts each date field once in {@code odds} draws. */
    static Model draw(Random random, LocalDateTime near, int odds) {
      return new Model(
          Field.draw(random, 0, 59, List.of(), near.getMinute()),
          random.nextInt(5) == 0
              ? Field.all(0, 23)
              : Field.draw(random, 0, 23, List.of(), near.getHour()),
          random.nextInt(odds) > 0
              ? Field.all(1, 31)
              : Field.draw(random, 1, 31, List.of(), near.getDayOfMonth()),
          random.nextInt(odds) > 0
              ? Field.all(1, 12)
              : Field.draw(random, 1, 12, MONTHS, near.getMonthValue()),
          random.nextInt(odds) > 0
              ? Field.all(0, 6)
              : Field.draw(random, 0, 6, WEEKDAYS, near.getDayOfWeek().getValue() % 7));
    }

    String expression() {
      return String.join(" ", minute.text, hour.text, day.text, month.text, weekday.text);
    }

    boolean selects(LocalDateTime time) {
      boolean inMonth = day.values.get(time.getDayOfMonth());
      boolean inWeek = weekday.values.get(time.getDayOfWeek().getValue() % 7);
      return minute.values.get(time.getMinute())
          && hour.values.get(time.getHour())
          && month.values.get(time.getMonthValue())
          && ((day.isAll() || weekday.isAll()) ? (inMonth && inWeek) : (inMonth || inWeek));
    }

    /** Looks at the clock each minute. A fixed time is due when the clock first reaches or passes it. */
    NavigableSet<Instant> ticks(ZoneId zone, Instant start, Instant end) {
      NavigableSet<Instant> ticks = new TreeSet<>();
      LocalDateTime reached = LocalDateTime.ofInstant(start, zone);
      for (Instant now = start.plus(1, MINUTES); now.isBefore(end); now = now.plus(1, MINUTES)) {
        LocalDateTime shown = LocalDateTime.ofInstant(now, zone);
        boolean passed = false;
        while (reached.isBefore(shown)) {
          reached = reached.plusMinutes(1);
          passed |= selects(reached);
        }
        if (hour.values.cardinality() == 24 ? selects(shown) : passed) {
          ticks.add(now);
        }
      }
      return ticks;
    }
  }

  private record Change(ZoneId zone, ZoneOffsetTransition transition) {}

  /** One change of the clocks for each combination of local time and amount that any zone has from 1980 to 2040. */
  private static List<Change> changes() {
    Map<List<Object>, Change> kinds = new LinkedHashMap<>();
    Instant end = Instant.parse("2040-01-01T00:00:00Z");
    for (String id : new TreeSet<>(ZoneId.getAvailableZoneIds())) {
      ZoneId zone = ZoneId.of(id);
      ZoneRules rules = zone.getRules();
      for (ZoneOffsetTransition at = rules.nextTransition(Instant.parse("1980-01-01T00:00:00Z"));
          at != null && at.getInstant().isBefore(end);
          at = rules.nextTransition(at.getInstant())) {
        kinds.putIfAbsent(
            List.of(at.getDateTimeBefore().toLocalTime(), at.getDuration()), new Change(zone, at));
      }
    }
    return List.copyOf(kinds.values());
  }

  @Test
  void ticks_agree_with_the_model_around_every_kind_of_clock_change() {
    List<Change> changes = changes();
    assertThat(changes)
        .extracting(change -> change.transition().getDuration().toMinutes())
        .contains(60L, -60L, 30L, -30L, 120L, -120L, 24 * 60L);
    for (int seed = FIRST_SEED; seed < FIRST_SEED + ROUNDS; seed++) {
      Random random = new Random(seed * 0x9E3779B97F4A7C15L);
      for (Change change : changes) {
        ZoneOffsetTransition at = change.transition();
        LocalDateTime affected = at.isGap() ? at.getDateTimeBefore() : at.getDateTimeAfter();
        Model model = Model.draw(random, affected.plusMinutes(15L * random.nextInt(3)), 4);
        Instant instant = at.getInstant();
        NavigableSet<Instant> ticks =
            model.ticks(change.zone(), instant.minus(3, HOURS), instant.plus(26, HOURS));
        List<Instant> starts = new ArrayList<>(List.of(instant.minusMillis(1), instant));
        for (int count = 0; count < 3; count++) {
          Instant start = instant.plusMillis(random.nextInt(-10_000_000, 10_000_000));
          starts.add(start);
          Optional.ofNullable(ticks.floor(start)).ifPresent(starts::add);
        }
        compare(seed, model, change.zone(), ticks, starts, instant.plus(26, HOURS));
      }
    }
  }

  @Test
  void ticks_agree_with_the_model_across_the_ends_of_months() {
    for (int seed = FIRST_SEED; seed < FIRST_SEED + ROUNDS; seed++) {
      Random random = new Random(seed * 0x9E3779B97F4A7C15L);
      for (int month = 0; month < 24; month++) {
        LocalDateTime near = LocalDate.of(2027, 1, 28).plusMonths(month).atStartOfDay();
        Model model = Model.draw(random, near, 2);
        Instant first = near.toInstant(ZoneOffset.UTC).minus(1, DAYS);
        Instant end = first.plus(9, DAYS);
        List<Instant> starts = first
            .atZone(ZoneOffset.UTC)
            .toLocalDate()
            .datesUntil(LocalDate.ofInstant(end, ZoneOffset.UTC))
            .map(day -> day.atStartOfDay().toInstant(ZoneOffset.UTC))
            .toList();
        compare(seed, model, ZoneOffset.UTC, model.ticks(ZoneOffset.UTC, first, end), starts, end);
      }
    }
  }

  private static void compare(
      int seed,
      Model model,
      ZoneId zone,
      NavigableSet<Instant> ticks,
      List<Instant> starts,
      Instant end) {
    Map<String, String> config = Map.of("expression", model.expression(), "zone", zone.getId());
    List<String> errors = new ArrayList<>();
    SupervisedBean bean = Schedules.of(
            Job.class, key -> Optional.ofNullable(config.get(key)), List.of(), errors::add)
        .applyTo(SupervisedBean.of("job", Job.class, InstanceFactory.of(Job::new)));
    assertThat(errors).as("-Dcron.seed=%d", seed).isEmpty();
    TickSchedule annotated = bean.crons().get(0).schedule();
    for (Instant start : starts) {
      Instant expected = ticks.higher(start);
      assertThat(annotated.next(start).filter(end::isAfter))
          .as("-Dcron.seed=%d: '%s' in %s after %s", seed, model.expression(), zone, start)
          .isEqualTo(Optional.ofNullable(expected));
    }
    // A rule parses its expression for each answer, which is too slow for all starts.
    Instant start = starts.get(starts.size() - 1);
    CronRule stored = new CronRule(model.expression(), zone.getId()).portable();
    assertThat(annotated.next(start))
        .as("-Dcron.seed=%d: %s after %s", seed, stored, start)
        .contains(Instant.ofEpochMilli(stored.nextAfter(start.toEpochMilli())));
  }
}
