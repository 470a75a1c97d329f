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
public record TimerRoutes(ClusterOperator cluster) {

  public void addTo(AdminRouteTable routes) {
    routes.report("/api/jobs", this::list);
    for (String child : AdminRoutes.CHILD_PATHS) {
      routes.post(child + "/run", this::run, "name", "method");
      routes.post(child + "/pause-job", request -> setPaused(request, true), "name", "method");
      routes.post(child + "/resume-job", request -> setPaused(request, false), "name", "method");
    }
  }

  /** The timers of one child, for its explanation. */
  public List<?> of(String child) {
    return rows(cluster.survey(node -> node.jobsOf(child)));
  }

  private Record list(Request request) {
    int limit = request.limit();
    String name = request.optional("name").orElse("");
    Map<String, List<JobStatus>> answers = cluster.survey(node -> node.jobs(name, limit + 1));
    List<TimerRow> rows = rows(answers);
    record Report(List<String> silentNodes, List<TimerRow> jobs, boolean more) {}
    return new Report(
        cluster.silent(answers), rows.stream().limit(limit).toList(), rows.size() > limit);
  }

  private static List<TimerRow> rows(Map<String, List<JobStatus>> answers) {
    return answers.values().stream()
        .flatMap(List::stream)
        .sorted(Comparator.comparing((JobStatus timer) -> !timer.hasFailed())
            .thenComparing(timer -> !timer.isPaused())
            .thenComparing(JobStatus::child)
            .thenComparing(JobStatus::method))
        .map(TimerRoutes::row)
        .toList();
  }

  private record TimerRow(
      String child,
      String method,
      String schedule,
      boolean running,
      String nextRun,
      @Nullable Instant pausedSince,
      @Inline Object last) {}

  private static TimerRow row(JobStatus timer) {
    Instant next = timer.next();
    String nextRun = next == null ? "" : next.truncatedTo(ChronoUnit.SECONDS).toString();
    Object last = result(timer.last(), "none");
    return new TimerRow(
        timer.child(),
        timer.method(),
        timer.schedule(),
        timer.running(),
        nextRun,
        pausedSince(timer),
        last);
  }

  private static @Nullable Instant pausedSince(JobStatus timer) {
    Instant since = timer.pausedSince();
    return since == null ? null : since.truncatedTo(ChronoUnit.SECONDS);
  }

  private Response setPaused(Request request, boolean paused) {
    String child = request.required("name");
    String method = request.required("method");
    JobStatus timer = cluster.askHolder(
        child, (node, segment) -> node.setJobPaused(segment, child, method, paused));
    record Result(boolean done, @Nullable Instant pausedSince, boolean running) {}
    return Response.of(new Result(true, pausedSince(timer), timer.running()));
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
