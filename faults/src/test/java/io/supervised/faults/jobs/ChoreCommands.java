package io.supervised.faults.jobs;

import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.Supervisor;
import io.supervised.faults.app.AppCommands;
import io.supervised.job.Job;
import io.supervised.job.JobInfo;
import io.supervised.job.JobStatus;
import io.supervised.job.Jobs;
import io.supervised.job.owner.QueueOwner;
import io.supervised.launcher.TimeFactor;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/** Executes the test's commands on a node, and repeats each request that an outage has failed. */
@Singleton
class ChoreCommands implements AppCommands {

  private static final Duration PATIENCE = TimeFactor.minutes(2);

  private final ExecutorService clients = Executors.newFixedThreadPool(8);
  private List<CompletableFuture<String>> submissions = List.of();

  @Inject
  Jobs jobs;

  @Inject
  Gate gate;

  @Inject
  Supervisor supervisor;

  @Override
  public String execute(List<String> words) {
    switch (words.get(0)) {
      case "close" -> gate.close();
      case "open" -> gate.open(Integer.parseInt(words.get(1)));
      case "release" -> gate.release(Integer.parseInt(words.get(1)));
      case "held" -> {
        return Integer.toString(gate.held());
      }
      case "owner" -> {
        String child = supervisor.entities(QueueOwner.class).child(Chore.QUEUE).name();
        return supervisor.nodeFor(child).orElseThrow().name();
      }
      case "submit" -> submissions = forRange(words, this::submit);
      case "await-submissions" -> submissions.forEach(CompletableFuture::join);
      case "outcomes" -> {
        return forRange(words, this::outcome).stream()
            .map(CompletableFuture::join)
            .collect(Collectors.joining(" "));
      }
      default -> throw new IllegalArgumentException("Unknown command " + words);
    }
    return "done";
  }

  private List<CompletableFuture<String>> forRange(List<String> words, IntFunction<String> task) {
    return IntStream.range(Integer.parseInt(words.get(1)), Integer.parseInt(words.get(2)))
        .mapToObj(number -> CompletableFuture.supplyAsync(() -> task.apply(number), clients))
        .toList();
  }

  private String submit(int number) {
    return repeat(
        "the submission of job " + number,
        () -> jobs.of(Chore.class).submit(Integer.toString(number), number).id());
  }

  /** Waits for the end of a job, and returns its status, the number of its failed attempts and its result. */
  private String outcome(int number) {
    Job<Long> job = jobs.of(Chore.class).job(Integer.toString(number));
    return repeat("the end of " + job, () -> {
      JobInfo info = job.info().orElseThrow(() -> new IllegalStateException(job + " is lost"));
      if (!info.status().isFinal()) {
        return null;
      }
      Long result = info.status() == JobStatus.SUCCEEDED
          ? job.result(PATIENCE).toCompletableFuture().join()
          : null;
      return info.status() + "/" + info.failedAttempts() + "/" + result;
    });
  }

  private static String repeat(String what, Callable<String> request) {
    return Awaitility.await(what)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .dontCatchUncaughtExceptions()
        .ignoreExceptionsMatching(failure ->
            failure instanceof NotExecutedException || failure instanceof OutcomeUnknownException)
        .atMost(PATIENCE)
        .until(request, Objects::nonNull);
  }
}
