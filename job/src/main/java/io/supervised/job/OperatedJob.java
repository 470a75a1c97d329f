package io.supervised.job;

import io.supervised.job.Protocol.Placement;
import io.supervised.job.core.Answer;
import io.supervised.job.core.Request;
import io.supervised.job.core.Status;
import io.supervised.job.core.Subject;
import io.supervised.job.owner.Micros;
import io.supervised.spi.Operable;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** One job, as an operator inspects, cancels and retries it. */
record OperatedJob(Supplier<QueueGateway> queue, Subject job) implements Operable {

  static List<String> actionsFor(Answer.JobView job) {
    return !job.status().isFinal()
        ? List.of("cancel")
        : job.retryable() ? List.of("retry") : List.of();
  }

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
    facts.put(
        view.status() == Status.SCHEDULED ? "due" : "since",
        Micros.toInstant(view.since()).truncatedTo(ChronoUnit.SECONDS).toString());
    facts.put("priority", Placement.PRIORITIES.get(view.priority()).name());
    facts.put("failures", Integer.toString(view.failedAttempts()));
    Optional.ofNullable(view.node()).ifPresent(worker -> facts.put("worker", worker));
    Optional.ofNullable(view.failure()).ifPresent(last -> facts.put("failure", last));
    return new OperatorView(facts, List.of(), actionsFor(view));
  }

  @Override
  public void performOperatorAction(String action) {
    var _ = ask(new Request.Command(
        job,
        Request.Action.valueOf(action.toUpperCase(Locale.ROOT)),
        UUID.randomUUID().toString()));
  }
}
