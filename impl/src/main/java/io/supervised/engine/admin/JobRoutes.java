package io.supervised.engine.admin;

import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.http.Fields.Inline;
import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.admin.operator.ClusterOperator;
import io.supervised.engine.child.JobRun;
import io.supervised.engine.child.JobStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The routes that list {@code @Every} and {@code @Cron} methods, run one immediately, and pause or resume one. */
public record JobRoutes(ClusterOperator cluster) {

  public void addTo(AdminRouteTable routes) {
    routes.report("/api/jobs", this::list);
    for (String child : AdminRoutes.CHILD_PATHS) {
      routes.post(child + "/run", this::run, "name", "method");
      routes.post(child + "/pause-job", request -> setPaused(request, true), "name", "method");
      routes.post(child + "/resume-job", request -> setPaused(request, false), "name", "method");
    }
  }

  /** The jobs of one child, for its explanation. */
  public List<?> of(String child) {
    return rows(cluster.survey(node -> node.jobsOf(child)));
  }

  private Record list(Request request) {
    int limit = request.limit();
    String name = request.optional("name").orElse("");
    Map<String, List<JobStatus>> answers = cluster.survey(node -> node.jobs(name, limit + 1));
    List<Job> rows = rows(answers);
    record Report(List<String> silentNodes, List<Job> jobs, boolean more) {}
    return new Report(
        cluster.silent(answers), rows.stream().limit(limit).toList(), rows.size() > limit);
  }

  private static List<Job> rows(Map<String, List<JobStatus>> answers) {
    return answers.values().stream()
        .flatMap(List::stream)
        .sorted(Comparator.comparing((JobStatus job) -> !job.hasFailed())
            .thenComparing(job -> !job.isPaused())
            .thenComparing(JobStatus::child)
            .thenComparing(JobStatus::method))
        .map(JobRoutes::row)
        .toList();
  }

  private record Job(
      String child,
      String method,
      String schedule,
      boolean running,
      String nextRun,
      @Nullable Instant pausedSince,
      @Inline Object last) {}

  private static Job row(JobStatus job) {
    Instant next = job.next();
    String nextRun = next == null ? "" : next.truncatedTo(ChronoUnit.SECONDS).toString();
    Object last = result(job.last(), "none");
    return new Job(
        job.child(), job.method(), job.schedule(), job.running(), nextRun, pausedSince(job), last);
  }

  private static @Nullable Instant pausedSince(JobStatus job) {
    Instant since = job.pausedSince();
    return since == null ? null : since.truncatedTo(ChronoUnit.SECONDS);
  }

  private Response setPaused(Request request, boolean paused) {
    String child = request.required("name");
    String method = request.required("method");
    JobStatus job = cluster.askHolder(
        child, (node, segment) -> node.setJobPaused(segment, child, method, paused));
    record Result(boolean done, @Nullable Instant pausedSince, boolean running) {}
    return Response.of(new Result(true, pausedSince(job), job.running()));
  }

  private Response run(Request request) {
    String child = request.required("name");
    String method = request.required("method");
    var progress = cluster.askHolder(child, (node, segment) -> node.runJob(segment, child, method));
    return Response.of(result(progress.run(), "running"));
  }

  private static Object result(@Nullable JobRun run, String resultWithoutRun) {
    if (run == null) {
      return Map.of("result", resultWithoutRun);
    }
    record Run(String result, Instant lastRun, long millis, String failure) {}
    String result = run.failure().isEmpty() ? "succeeded" : "failed";
    return new Run(result, run.started(), run.millis(), run.failure());
  }
}
