package io.supervised.job;

import static java.util.Objects.requireNonNullElse;

import io.supervised.Supervisor;
import io.supervised.job.Protocol.Placement;
import io.supervised.job.core.Answer;
import io.supervised.job.core.Request;
import io.supervised.job.core.Status;
import io.supervised.job.core.Subject;
import io.supervised.job.owner.Micros;
import io.supervised.spi.Operable;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** One job, as an operator inspects and changes it. */
record OperatedJob(Supervisor supervisor, Supplier<QueueGateway> queue, Subject job)
    implements Operable {

  private Answer ask(Request request) {
    QueueGateway gateway = queue.get();
    Answer answer = gateway.ask(request);
    if (answer == Answer.Plain.UNKNOWN) {
      throw Messages.absent(JobIds.describe(gateway.name(), job));
    }
    return answer;
  }

  @Override
  public OperatorView operatorView() {
    Answer.JobView view = (Answer.JobView) ask(new Request.Look(job, false));
    Map<String, String> facts = new LinkedHashMap<>();
    facts.put("job", view.status().name());
    facts.put(view.status() == Status.SCHEDULED ? "due" : "since", timeOf(view.since()));
    if (view.announcing()) {
      facts.put("waits for", "onFailure");
    }
    facts.put("priority", Placement.PRIORITIES.get(view.priority()).name());
    facts.put("failures", Integer.toString(view.failedAttempts()));
    Optional.ofNullable(view.node()).ifPresent(worker -> facts.put("worker", worker));
    new ProgressReader(supervisor, queue.get().name())
        .percentOf(view)
        .ifPresent(percent -> facts.put("progress", percent + " %"));
    Optional.ofNullable(view.failure()).ifPresent(last -> facts.put("failure", last));
    Answer.Attempts history = (Answer.Attempts) ask(new Request.ReadAttempts(job));
    return new OperatorView(
        facts,
        history.attempts().reversed().stream().map(OperatedJob::rowOf).toList(),
        JobAction.offeredBy(view));
  }

  private static Map<String, String> rowOf(Answer.Attempt attempt) {
    Map<String, String> row = new LinkedHashMap<>();
    row.put("ended", timeOf(attempt.ended()));
    row.put("node", attempt.node());
    row.put(
        "failure",
        requireNonNullElse(attempt.failure(), "none")
            + (attempt.trace() == null ? "" : "\n" + attempt.trace()));
    return row;
  }

  private static String timeOf(long time) {
    return Micros.toInstant(time).truncatedTo(ChronoUnit.SECONDS).toString();
  }

  @Override
  public void performOperatorAction(String action) {
    var _ = ask(JobAction.named(action).on(job));
  }
}
