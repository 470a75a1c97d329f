package io.supervised.engine.child;

import io.supervised.engine.metrics.LatencyHistogram;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Map.Entry;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The call statistics of a node's children for the last minute. Its name and components are part of the wire format.
 *
 * @param counted whether the node counts calls, which it does only if it has an admin endpoint
 * @param beans by bean name, covering all children of the bean on the node, including those that have ended
 * @param children selected children, by name
 * @param work the current work of the requested children, by name
 */
public record CallReport(
    boolean counted,
    Map<String, CallFigures> beans,
    Map<String, CallFigures> children,
    Map<String, ChildWork> work) {

  /** As {@link ChildHost#calls}. */
  static CallReport of(ChildHost host, Collection<String> named, int busiest) {
    long now = System.nanoTime();
    Map<String, LatencyHistogram> beans = new HashMap<>();
    Map<String, LatencyHistogram> called = new HashMap<>();
    host.metrics()
        .methods(now)
        .forEach(method -> beans.merge(method.bean(), method.calls(), LatencyHistogram::plus));
    for (LiveChild child : host.all()) {
      LatencyHistogram latencies = child.calls().latencies(now);
      if (latencies.calls() > 0) {
        called.put(child.plan().name(), latencies);
      }
    }
    Set<String> reported = new HashSet<>(named);
    called.entrySet().stream()
        .sorted(Comparator.comparingDouble(
            (Entry<String, LatencyHistogram> child) -> -child.getValue().busy()))
        .limit(busiest)
        .forEach(child -> reported.add(child.getKey()));
    called.keySet().retainAll(reported);
    return new CallReport(host.countsCalls(), forWire(beans), forWire(called), work(host, named));
  }

  private static Map<String, CallFigures> forWire(Map<String, LatencyHistogram> histograms) {
    Map<String, CallFigures> latencies = new HashMap<>();
    histograms.forEach(
        (name, histogram) -> latencies.put(name, new CallFigures(histogram.counts())));
    return latencies;
  }

  private static Map<String, ChildWork> work(ChildHost host, Collection<String> named) {
    Set<String> wanted = new HashSet<>(named);
    return host.all().stream()
        .filter(child -> wanted.contains(child.plan().name()))
        .collect(Collectors.toMap(
            child -> child.plan().name(), child -> child.calls().work(), (one, next) -> next));
  }
}
