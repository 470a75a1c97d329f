package io.supervised.cdi.config;

import io.supervised.Durability;
import io.supervised.engine.node.options.SupervisionOptions;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Reads {@code supervised.state.*}, and the durability settings of each bean. */
final class StateReader {

  static final String DEFAULT_DURABILITY = "supervised.defaults.durability";

  private static final int SMALLEST = 1_024;
  private static final int LARGEST = 256 << 20;
  private static final Duration SHORTEST = Duration.ofMillis(10);
  private static final Duration LONGEST = Duration.ofDays(1);
  private static final String INTERVALS = "a duration from 10ms to 24h";
  private static final Map<String, Durability> WORDS = Map.of(
      "handoff", Durability.HANDOFF, "each-call", Durability.EACH_CALL, "every", Durability.EVERY);

  private final Keys keys;

  StateReader(Keys keys) {
    this.keys = keys;
  }

  int maxSize() {
    return keys.number(
        "supervised.state.max-size", SMALLEST, LARGEST, SupervisionOptions.DEFAULT_MAX_STATE);
  }

  /** The bean's key overrides the annotation. The default for all beans applies if the annotation has its default value. */
  Durability durability(String bean, Durability annotated) {
    Durability usual = durability(DEFAULT_DURABILITY).orElse(Durability.HANDOFF);
    return durability(of(bean, "durability"))
        .orElse(annotated == Durability.HANDOFF ? usual : annotated);
  }

  /** Whether the store is strict, while no key sets the durability of the bean. */
  boolean lacksDurabilityForStrictStore(String bean) {
    return keys.raw(StoreReader.ON_FAILURE).filter("refuse"::equalsIgnoreCase).isPresent()
        && keys.raw(DEFAULT_DURABILITY).isEmpty()
        && keys.raw(of(bean, "durability")).isEmpty();
  }

  private Optional<Durability> durability(String key) {
    return keys.word(key, "'handoff', 'each-call' or 'every'", WORDS::containsKey)
        .map(given -> WORDS.getOrDefault(given, Durability.HANDOFF));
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
