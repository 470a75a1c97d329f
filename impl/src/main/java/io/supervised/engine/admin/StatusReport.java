package io.supervised.engine.admin;

import io.supervised.ClusterNode;
import io.supervised.Supervisor;
import io.supervised.engine.admin.ChildCounter.Figures;
import io.supervised.engine.admin.http.Fields.Inline;
import io.supervised.engine.admin.operator.LibraryRules;
import io.supervised.engine.base.problem.ProblemList;
import io.supervised.engine.problem.Problem;
import io.supervised.spi.OperatorRules;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reports the cluster's problems, then its nodes and child counts. Thread-safe. */
record StatusReport(AdminContext node, ChildCounter counts, LibraryRules libraries) {

  /** Longer than the time limit of each node, so that the list is never stale. */
  private static final Duration WAIT = Duration.ofSeconds(2);

  record Problems(
      boolean healthy, Optional<String> summary, List<String> silentNodes, List<Row> problems) {}

  record Row(String kind, String reportedBy, long count, Instant since, String message) {}

  record Status(
      @Inline Problems problems,
      String cluster,
      String answeredBy,
      boolean quorum,
      boolean ready,
      @Inline Figures figures,
      Optional<Long> passivated,
      Optional<Boolean> passivatedUnavailable,
      long unavailable,
      int formatLevel,
      Optional<Instant> lastBackup,
      List<Certificate> certificates,
      List<Member> nodes) {}

  record Certificate(String certificate, Optional<Instant> expires) {}

  record Member(
      String node, @Inline Figures figures, boolean drained, Optional<Integer> formatLevel) {}

  Problems problems() {
    ProblemList list = node.monitor().problems(WAIT);
    List<Row> rows = new ArrayList<>();
    list.byNode().forEach((name, problems) -> problems.forEach(each -> rows.add(row(name, each))));
    libraries.ofRuns().forEach(rules -> mergeStuckRuns(rows, rules));
    rows.sort(ProblemRanking.MOST_SEVERE_FIRST);
    return new Problems(
        rows.isEmpty(), ProblemRanking.summary(rows, Instant.now()), list.silentNodes(), rows);
  }

  /** Each node counts only its own runs. */
  private void mergeStuckRuns(List<Row> rows, OperatorRules.OfRuns rules) {
    List<Row> parts =
        rows.stream().filter(row -> row.kind().equals(rules.problemKind())).toList();
    Optional<String> first = parts.size() > 1 ? node.firstStuckRun().get() : Optional.empty();
    if (first.isPresent()) {
      long count = parts.stream().mapToLong(Row::count).sum();
      rows.removeAll(parts);
      rows.add(new Row(
          rules.problemKind(),
          parts.stream().map(Row::reportedBy).collect(Collectors.joining(", ")),
          count,
          Collections.min(parts, Comparator.comparing(Row::since)).since(),
          rules.problemMessage(Math.toIntExact(count), first.get())));
    }
  }

  private static Row row(String node, Problem problem) {
    Instant since = problem.since().truncatedTo(ChronoUnit.SECONDS);
    return new Row(problem.kind(), node, problem.count(), since, problem.message());
  }

  Status status() {
    Supervisor supervisor = node.supervisor();
    Problems problems = problems();
    ChildCounter.Count count = counts.snapshot();
    Set<String> drained = node.monitor().drainedNodes();
    ChildCounter.Reading<Long> passivated = counts.passivated();
    FormatReport formats = node.formats().get();
    return new Status(
        problems,
        node.cluster(),
        supervisor.localNode().name(),
        supervisor.hasQuorum(),
        node.health().get().ready(),
        count.all().figures(),
        passivated.last(),
        passivated.failure().map(cause -> true),
        count.all().unavailable(),
        formats.level(),
        node.lastBackup().get().map(time -> time.truncatedTo(ChronoUnit.SECONDS)),
        node.monitor().certificates().stream()
            .map(each -> new Certificate(each.use(), each.expiry()))
            .toList(),
        supervisor.nodes().stream()
            .map(ClusterNode::name)
            .map(name ->
                new Member(name, count.ofNode(name), drained.contains(name), formats.levelOf(name)))
            .toList());
  }
}
