package io.supervised.faults.combination.run;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Counts the requests of each feature that were in flight during each disturbance. Thread-safe. */
public final class Overlaps {
  private final List<Feature> features;
  private final List<Disturbance> disturbances;
  private final Map<String, Integer> counts = new ConcurrentHashMap<>();

  public Overlaps(List<Feature> features, List<Disturbance> disturbances) {
    this.features = features;
    this.disturbances = disturbances;
  }

  void count(Feature feature, Disturbance disturbance) {
    counts.merge(pair(feature, disturbance), 1, Integer::sum);
  }

  Map<String, Integer> counts() {
    return Map.copyOf(counts);
  }

  /** Adds the counts of a run. */
  public void add(Map<String, Integer> more) {
    more.forEach((pair, count) -> counts.merge(pair, count, Integer::sum));
  }

  boolean has(Feature feature, Disturbance disturbance) {
    return counts.containsKey(pair(feature, disturbance));
  }

  /** The possible pairs that have never overlapped. */
  public List<String> missing() {
    return missing(features, disturbances);
  }

  private List<String> missing(List<Feature> features, List<Disturbance> disturbances) {
    return features.stream()
        .flatMap(feature -> disturbances.stream()
            .filter(each -> isPossible(feature, each))
            .map(each -> pair(feature, each)))
        .filter(pair -> !counts.containsKey(pair))
        .toList();
  }

  /** The number of a plan's pairs that have never overlapped. */
  public long missingIn(Plan plan) {
    return missing(plan.features(), plan.disturbances()).size();
  }

  private static boolean isPossible(Feature feature, Disturbance disturbance) {
    return disturbance.allows(feature)
        && Stream.of(Store.values())
            .anyMatch(store -> feature.worksWith(store) && disturbance.worksWith(store));
  }

  private static String pair(Feature feature, Disturbance disturbance) {
    return feature.name() + " during " + disturbance.name();
  }

  /** A table, with a dash for a pair that is impossible. */
  @Override
  public String toString() {
    return row("", Disturbance::name)
        + features.stream()
            .map(feature -> row(
                feature.name(),
                each ->
                    isPossible(feature, each) ? counts.getOrDefault(pair(feature, each), 0) : "-"))
            .collect(joining());
  }

  private String row(String title, Function<Disturbance, Object> cell) {
    return disturbances.stream()
        .map(each -> "%13s".formatted(cell.apply(each)))
        .collect(joining("", "%-16s".formatted(title), "\n"));
  }
}
