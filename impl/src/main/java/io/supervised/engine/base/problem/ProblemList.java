package io.supervised.engine.base.problem;

import io.supervised.engine.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The problems of a cluster, as one node has gathered them. The page, the status, health data and metrics all show this list.
 *
 * @param byNode the problems, by the name of the node that reports them
 * @param silentNodes members whose problems are unknown, because they do not answer or run an older version
 */
public record ProblemList(Map<String, List<Problem>> byNode, List<String> silentNodes) {

  public static final ProblemList EMPTY = new ProblemList(Map.of(), List.of());

  public List<Problem> all() {
    return byNode.values().stream().flatMap(List::stream).toList();
  }

  /** Sums up {@link Problem#count} for each kind. */
  public Map<String, Long> affectedByKind() {
    return all().stream()
        .collect(Collectors.toMap(Problem::kind, Problem::count, Long::sum, TreeMap::new));
  }
}
