package io.supervised.engine.child.activation;

import io.supervised.engine.child.CallFigures;
import io.supervised.engine.child.CallReport;
import io.supervised.engine.child.ChildWork;
import io.supervised.engine.child.metrics.NodeMetrics;
import io.supervised.engine.metrics.LatencyHistogram;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the call statistics of this node's children for the last minute. */
record CallStatistics(Map<String, LiveChild> children, NodeMetrics metrics, boolean counted) {

  /** Reports the named children and that many of the busiest others. */
  CallReport report(Collection<String> named, int busiest) {
    long now = System.nanoTime();
    Map<String, LatencyHistogram> beans = new HashMap<>();
    Map<String, LatencyHistogram> called = new HashMap<>();
    metrics
        .methods(now)
        .forEach(method -> beans.merge(method.bean(), method.calls(), LatencyHistogram::plus));
    for (LiveChild child : busiest == 0 ? among(named).toList() : children.values()) {
      LatencyHistogram latencies = child.calls().latencies(now);
      if (latencies.calls() > 0) {
        called.put(child.plan().name(), latencies);
      }
    }
    Set<String> reported = new HashSet<>(named);
    called.entrySet().stream()
        .sorted(Comparator.comparingDouble(
            (Map.Entry<String, LatencyHistogram> child) -> -child.getValue().busy()))
        .limit(busiest)
        .forEach(child -> reported.add(child.getKey()));
    called.keySet().retainAll(reported);
    return new CallReport(counted, forWire(beans), forWire(called), work(named));
  }

  private static Map<String, CallFigures> forWire(Map<String, LatencyHistogram> histograms) {
    Map<String, CallFigures> latencies = new HashMap<>();
    histograms.forEach(
        (name, histogram) -> latencies.put(name, new CallFigures(histogram.counts())));
    return latencies;
  }

  private Stream<LiveChild> among(Collection<String> named) {
    return named.stream().flatMap(name -> Stream.ofNullable(children.get(name)));
  }

  private Map<String, ChildWork> work(Collection<String> named) {
    return among(named)
        .collect(Collectors.toMap(
            child -> child.plan().name(),
            child -> child.calls().watchdog().work(),
            (one, next) -> next));
  }
}
