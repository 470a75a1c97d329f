package io.supervised.engine.admin;

import io.supervised.ClusterNode;
import io.supervised.Supervisor;
import io.supervised.engine.base.problem.ProblemList;
import io.supervised.engine.cluster.tls.CertificateMonitor;
import io.supervised.engine.problem.Problem;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reports the cluster's problems, then its nodes and child counts. Thread-safe. */
record StatusReport(AdminContext node, ChildCounter counts) {

  /** Longer than the time limit of each node, so that the list is never stale. */
  private static final Duration WAIT = Duration.ofSeconds(2);

  Map<String, Object> problems() {
    ProblemList list = node.problems().apply(WAIT);
    List<Map<String, Object>> rows = new ArrayList<>();
    list.byNode().forEach((name, problems) -> problems.forEach(each -> rows.add(row(name, each))));
    Map<String, Object> report = new LinkedHashMap<>();
    report.put("healthy", rows.isEmpty());
    report.put("silentNodes", list.silentNodes());
    report.put("problems", rows);
    return report;
  }

  private static Map<String, Object> row(String node, Problem problem) {
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("kind", problem.kind());
    row.put("reportedBy", node);
    row.put("count", problem.count());
    row.put("since", problem.since().truncatedTo(ChronoUnit.SECONDS));
    row.put("message", problem.message());
    return row;
  }

  Map<String, Object> status() {
    Supervisor supervisor = node.supervisor();
    Map<String, Object> status = problems();
    ChildCounter.Count count = counts.snapshot();
    status.put("cluster", node.cluster());
    status.put("answeredBy", supervisor.localNode().name());
    status.put("quorum", supervisor.hasQuorum());
    status.put("ready", node.health().get().ready());
    status.putAll(count.all().fields());
    status.put("passivated", count.passivated());
    status.put(
        "certificates",
        node.certificates().stream().map(StatusReport::certificate).toList());
    status.put("nodes", nodes(count));
    return status;
  }

  private List<Map<String, Object>> nodes(ChildCounter.Count count) {
    Set<String> drained = node.drainedNodes().get();
    List<Map<String, Object>> rows = new ArrayList<>();
    for (ClusterNode member : node.supervisor().nodes()) {
      Map<String, Object> row = new LinkedHashMap<>();
      row.put("node", member.name());
      row.putAll(
          count.nodes().getOrDefault(member.name(), new ChildCounter.Tally()).fields());
      row.put("drained", drained.contains(member.name()));
      rows.add(row);
    }
    return rows;
  }

  private static Map<String, Object> certificate(CertificateMonitor certificate) {
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("certificate", certificate.use());
    certificate.expiry().ifPresent(expiry -> row.put("expires", expiry));
    return row;
  }
}
