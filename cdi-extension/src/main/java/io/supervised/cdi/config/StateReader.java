package io.supervised.cdi.config;

import io.supervised.Durability;
import io.supervised.engine.node.options.SupervisionOptions;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Reads {@code supervised.state.*}, and the durability settings of each bean. */
record StateReader(Keys keys) {

  private static final int SMALLEST = 1_024;
  private static final int LARGEST = 256 << 20;
  private static final Duration SHORTEST = Duration.ofMillis(10);
  private static final Duration LONGEST = Duration.ofDays(1);
  private static final String INTERVALS = "a duration from 10ms to 24h";
  private static final Map<String, Durability> WORDS = Map.of(
      "handoff", Durability.HANDOFF, "each-call", Durability.EACH_CALL, "every", Durability.EVERY);

  int maxSize() {
    return keys.number(
        "supervised.state.max-size", SMALLEST, LARGEST, SupervisionOptions.DEFAULT_MAX_STATE);
  }

  /** The durability of the beans that name none. */
  Durability usualDurability() {
    return durability("supervised.defaults.durability").orElse(Durability.EACH_CALL);
  }

  /** The bean's key overrides the annotation. */
  Durability durability(String bean, Durability annotated) {
    return durability(of(bean, "durability")).orElse(annotated);
  }

  private Optional<Durability> durability(String key) {
    return keys.word(key, "'handoff', 'each-call' or 'every'", WORDS::containsKey)
        .map(WORDS::get);
  }

  Duration interval(String bean, Duration annotated) {
    return keys.duration(of(bean, "save-every"), SHORTEST, LONGEST, INTERVALS, annotated);
  }

  boolean checkpoints(String bean) {
    return keys.flag(of(bean, "checkpoints"), true);
  }

  /** Reports the state settings of a bean without state as problems. */
  void hasNone(String bean) {
    for (String member : new String[] {"durability", "save-every", "checkpoints"}) {
      String key = of(bean, member);
      keys.raw(key)
          .ifPresent(given -> keys.problem(key, given, "no value, since the bean has no state"));
    }
  }

  private static String of(String bean, String member) {
    return "supervised.bean." + bean + "." + member;
  }
}
