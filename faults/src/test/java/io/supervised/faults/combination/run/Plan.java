package io.supervised.faults.combination.run;

import io.supervised.engine.base.limit.Threshold;
import io.supervised.launcher.TimeFactor;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a seed has chosen. Each choice depends only on the seed and its own name, so a further feature changes no other.
 */
public record Plan(long seed, Store store, List<Feature> features, List<Disturbance> disturbances) {

  /** So many consecutive seeds cover every store with both registries. */
  public static final int SET_UPS = 2 * Store.values().length;

  /** {@code only} replaces the chosen features if it names any, and likewise the disturbances. */
  public static Plan of(
      long seed, List<Feature> features, List<Disturbance> disturbances, Collection<String> only) {
    Store store = List.of(Store.values()).get(Math.floorMod(seed, Store.values().length));
    List<Disturbance> chosen = subset(seed, store, disturbances, 0.25, only);
    List<Feature> allowed = features.stream()
        .filter(feature -> chosen.stream().allMatch(each -> each.allows(feature)))
        .toList();
    return new Plan(
        seed,
        store,
        subset(seed, store, allowed, pick(seed, "share", List.of(0.2, 0.4, 0.6)), only),
        chosen);
  }

  /** At least two, in a random order, unless {@code only} names them. */
  private static <T extends Ingredient> List<T> subset(
      long seed, Store store, List<T> all, double share, Collection<String> only) {
    ToDoubleFunction<T> lot = each -> random(seed, each.name()).nextDouble();
    List<T> possible = all.stream()
        .filter(each -> each.worksWith(store))
        .sorted(Comparator.comparingDouble(lot))
        .toList();
    List<T> named = possible.stream().filter(each -> only.contains(each.name())).toList();
    long drawn =
        possible.stream().filter(each -> lot.applyAsDouble(each) < share).count();
    return named.isEmpty() ? possible.stream().limit(Math.max(2, drawn)).toList() : named;
  }

  static Random random(long seed, String purpose) {
    return new Random(new SplittableRandom((seed << Integer.SIZE) + purpose.hashCode()).nextLong());
  }

  private static <T> T pick(long seed, String purpose, List<T> values) {
    return values.get(random(seed, purpose).nextInt(values.size()));
  }

  Stream<Ingredient> ingredients() {
    return Stream.concat(features.stream(), disturbances.stream());
  }

  public List<String> names() {
    return ingredients().map(Ingredient::name).toList();
  }

  /** The options that repeat this plan. */
  public String options() {
    return "-Dcombination.seeds=%d -Dcombination.only=%s"
        .formatted(seed, String.join(",", names()));
  }

  /** Most seeds have a short deadline, so that a stall of seconds fails a call. */
  Duration deadline() {
    return TimeFactor.seconds(
        Timing.FIXED_DEADLINE.orElse(pick(seed, "deadline", List.of(10L, 10L, 10L, 30L))));
  }

  /** The delays of a node's frames or database requests. Some nodes are slower than others, and some have none. */
  Delays delays(String link) {
    return new Delays(
        random(seed, link), Duration.ofMillis(pick(seed, "delay of " + link, List.of(0, 5, 40))));
  }

  public List<String> accounts() {
    return IntStream.range(0, pick(seed, "accounts", List.of(3, 4, 6)))
        .mapToObj(number -> "a" + number)
        .toList();
  }

  int clients() {
    return pick(seed, "clients", List.of(4, 6, 8));
  }

  int standingReminders() {
    return pick(seed, "reminders", List.of(0, 20));
  }

  Duration work() {
    return Duration.ofMillis(pick(seed, "work", List.of(0, 2, 15)));
  }

  /** Whether tombstones are purged within seconds. */
  boolean purges() {
    return pick(seed, "purges", List.of(true, true, false));
  }

  /** Each threshold keeps its usual value in a quarter of the seeds. */
  Map<Threshold, Integer> thresholds() {
    Map<Threshold, Integer> lowered = new EnumMap<>(Threshold.class);
    for (Threshold threshold : Threshold.values()) {
      int factor = pick(seed, threshold.name(), List.of(0, 1, 2, 4));
      if (factor > 0) {
        lowered.put(threshold, factor * least(threshold));
      }
    }
    return lowered;
  }

  /** The lowest value with which the engine still keeps up with a few clients. */
  private static int least(Threshold threshold) {
    return switch (threshold) {
      case RECEIPT_PAGE_BYTES -> 128;
      case UNPAGED_DELIVERIES,
          CONCURRENT_RECEIVERS,
          ARCHIVE_BATCH,
          SCAN_PORTION,
          RESTORE_BATCH,
          SENT_CALLS -> 1;
      case STORE_BATCH -> 2;
      case JOURNAL_BYTES, BACKUP_PIECE_BYTES -> 16 << 10;
      case HANDOFF_PAGE_BYTES -> 512;
    };
  }

  Map<String, String> settings() {
    Map<String, String> settings = new TreeMap<>();
    settings.put("supervised.registry", seed % 2 == 0 ? "replicated" : "distributed");
    if (seed % 2 != 0) {
      settings.put("supervised.replicas", pick(seed, "replicas", List.of("2", "3")));
      // The derivation of keys takes seconds for each node, so only a few seeds pay for it.
      if (store == Store.STRICT_POSTGRESQL && pick(seed, "secret", List.of(true, false, false))) {
        settings.put("supervised.transport.secret", "secret-of-the-test-cluster");
      }
    }
    settings.put("supervised.call.deadline", deadline().toString());
    settings.put("supervised.segments", pick(seed, "segments", List.of("1", "4", "8", "16")));
    settings.put("supervised.names.remember-ended", purges() ? "1s" : "10m");
    settings.put(
        "supervised.bean.account.passivate-after", pick(seed, "idle", List.of("1s", "10m")));
    settings.put("supervised.bean.account.max-active", pick(seed, "active", List.of("1", "100")));
    features.stream()
        .mapToInt(Feature::stateSize)
        .max()
        .ifPresent(size -> settings.put("supervised.state.max-size", Integer.toString(size)));
    ingredients().forEach(each -> settings.putAll(each.settings()));
    return settings;
  }

  @Override
  public String toString() {
    return "seed %d: %s, %s under %s%n  %d clients, %d accounts, %d standing reminders, %d ms of work%n  %s%n  %s"
        .formatted(
            seed,
            store,
            features.stream().map(Feature::name).toList(),
            disturbances.stream().map(Disturbance::name).toList(),
            clients(),
            accounts().size(),
            standingReminders(),
            work().toMillis(),
            settings(),
            thresholds());
  }
}
