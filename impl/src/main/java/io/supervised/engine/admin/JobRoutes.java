package io.supervised.engine.admin;

import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.http.Permission;
import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.admin.operator.ClusterOperator;
import io.supervised.engine.child.JobRun;
import io.supervised.engine.child.JobStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The routes that list {@code @Every} and {@code @Cron} methods, and run one immediately. */
public record JobRoutes(ClusterOperator cluster) {

  public void addTo(AdminRouteTable routes) {
    routes.get("/api/jobs", Permission.READ, this::list);
    AdminRoutes.CHILD_PATHS.forEach(
        child -> routes.post(child + "/run", this::run, "name", "method"));
  }

  /** The jobs of one child, for its explanation. */
  public List<Map<String, Object>> of(String child) {
    return rows(cluster.survey(node -> node.jobsOf(child)));
  }

  private Response list(Request request) {
    int limit = AdminReports.limit(request.parameters());
    String name = request.optional("name").orElse("");
    Map<String, List<JobStatus>> answers = cluster.survey(node -> node.jobs(name, limit + 1));
    List<Map<String, Object>> rows = rows(answers);
    Map<String, Object> report = MetricRoutes.report(
        cluster, answers.keySet(), "jobs", rows.stream().limit(limit).toList());
    report.put("more", rows.size() > limit);
    return Response.of(report);
  }

  private static List<Map<String, Object>> rows(Map<String, List<JobStatus>> answers) {
    return answers.values().stream()
        .flatMap(List::stream)
        .sorted(Comparator.comparing((JobStatus job) -> !job.hasFailed())
            .thenComparing(JobStatus::child)
            .thenComparing(JobStatus::method))
        .map(JobRoutes::row)
        .toList();
  }

  private static Map<String, Object> row(JobStatus job) {
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("child", job.child());
    row.put("method", job.method());
    row.put("schedule", job.schedule());
    row.put("running", job.running());
    Instant next = job.next();
    row.put("nextRun", next == null ? "" : next.truncatedTo(ChronoUnit.SECONDS));
    row.putAll(fields(job.last(), "none"));
    return row;
  }

  private Response run(Request request) {
    return Response.of(fields(
        cluster.runJob(request.required("name"), request.required("method")).run(), "running"));
  }

  private static Map<String, Object> fields(@Nullable JobRun run, String resultWithoutRun) {
    if (run == null) {
      return Map.of("result", resultWithoutRun);
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("result", run.failure().isEmpty() ? "succeeded" : "failed");
    fields.put("lastRun", run.started());
    fields.put("millis", run.millis());
    fields.put("failure", run.failure());
    return fields;
  }
}
