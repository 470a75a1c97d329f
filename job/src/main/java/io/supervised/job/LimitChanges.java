package io.supervised.job;

import io.supervised.job.QueueDefinition.Rate;
import io.supervised.job.core.Limits;
import io.supervised.spi.DurationSyntax;
import io.supervised.spi.JobCatalog.Limit;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Converts the limits that operators change from and to the texts of the configuration. */
final class LimitChanges {

  private static final String RESET = "reset";

  private LimitChanges() {}

  /** Throws {@link IllegalArgumentException} for an invalid value. */
  static Limits parse(Map<String, String> given) {
    Function<String, Optional<String>> texts =
        key -> Optional.ofNullable(given.get(key)).map(String::strip);
    QueueMembers members = new QueueMembers(JobHandler.class, "", texts, problem -> {
      throw new IllegalArgumentException(problem);
    });
    Rate rate = members
        .setting("rate")
        .map(text -> text.equalsIgnoreCase(RESET)
            ? new Rate(Limits.DECLARED, 0)
            : text.equalsIgnoreCase(QueueMembers.OFF)
                ? new Rate(Limits.NONE, 0)
                : members.rate(text))
        .orElse(Rate.NONE);
    return new Limits(
        change(members, "concurrency", member -> members.limit(member, 1)),
        change(
            members, "perNode", member -> members.number(member, 1, QueueDefinition.MOST_PER_NODE)),
        change(members, "perKey", member -> members.limit(member, 1)),
        rate.starts(),
        rate.period());
  }

  private static int change(QueueMembers members, String member, ToIntFunction<String> reader) {
    return members
        .setting(member)
        .map(text -> text.equalsIgnoreCase(RESET) ? Limits.DECLARED : reader.applyAsInt(member))
        .orElse(0);
  }

  /** While no node takes jobs, only the changed ones are known. */
  static List<Limit> describe(@Nullable Limits inEffect, Limits changed) {
    Limits shown = inEffect == null ? changed : inEffect;
    String rate = shown.period() == 0
        ? QueueMembers.OFF
        : shown.starts() + "/"
            + DurationSyntax.format(Duration.of(shown.period(), ChronoUnit.MICROS));
    return List.of(
        new Limit("concurrency", textOf(shown.concurrency()), changed.concurrency() != 0),
        new Limit("per-node", textOf(shown.perNode()), changed.perNode() != 0),
        new Limit("per-key", textOf(shown.perKey()), changed.perKey() != 0),
        new Limit(
            "rate", inEffect == null && changed.starts() == 0 ? "" : rate, changed.starts() != 0));
  }

  private static String textOf(int limit) {
    return limit == 0
        ? ""
        : limit == Limits.NONE ? QueueMembers.UNLIMITED : Integer.toString(limit);
  }
}
