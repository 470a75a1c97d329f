package io.supervised.tck.upgrade;

import static java.util.Collections.nCopies;
import static java.util.stream.Collectors.joining;
import static org.awaitility.Awaitility.await;

import io.supervised.Entities;
import io.supervised.Supervisor;
import io.supervised.faults.app.AppCommands;
import io.supervised.job.BatchEntity;
import io.supervised.job.Job;
import io.supervised.job.JobEntity;
import io.supervised.job.JobStatus;
import io.supervised.job.Jobs;
import io.supervised.job.QueueEntity;
import io.supervised.job.WorkQueue;
import io.supervised.launcher.TimeFactor;
import io.supervised.tck.upgrade.Errands.Clerk;
import io.supervised.tck.upgrade.Errands.Desk;
import io.supervised.tck.upgrade.Errands.Errand;
import io.supervised.tck.upgrade.Errands.Held;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Executes the commands of {@link JobsUpgradeTest} on a node of either release. It repeats no request, so each failure shows. */
@Singleton
class ErrandCommands implements AppCommands {

  static final int LINE = 20;
  static final int BOOK = 10;

  private static final Duration PATIENCE = TimeFactor.minutes(2);
  private static final Duration WHOLE_TEST = Duration.ofHours(1);

  @Inject
  Jobs jobs;

  @Inject
  Supervisor supervisor;

  @Inject
  Entities<Clerk> clerks;

  @Inject
  Desk desk;

  private final AtomicInteger rounds = new AtomicInteger();
  private volatile boolean loading;
  private CompletableFuture<Void> load = CompletableFuture.completedFuture(null);
  private CompletableFuture<String> waits = new CompletableFuture<>();

  private WorkQueue<String, String> errands() {
    return jobs.of(Errand.class);
  }

  private WorkQueue<String, String> held() {
    return jobs.of(Held.class);
  }

  @Override
  public String execute(List<String> words) {
    switch (words.getFirst()) {
      case "prepare" -> prepare(Integer.parseInt(words.get(1)));
      case "load" -> {
        loading = true;
        load = CompletableFuture.runAsync(this::load, task -> new Thread(task, "load").start());
      }
      case "progress" -> {
        int goal = rounds.get() + 2;
        await().atMost(PATIENCE).until(() -> rounds.get() >= goal || load.isDone());
        load.getNow(null);
      }
      case "unload" -> {
        loading = false;
        load.join();
      }
      case "wait" ->
        waits = errands()
            .job(Errands.FIRST_IN_LINE)
            .result(WHOLE_TEST)
            .thenCombine(
                errands().batch("book").whenDone(WHOLE_TEST),
                (result, book) -> result + " " + book.succeeded())
            .toCompletableFuture();
      case "release" -> {
        errands().job("failed").retry();
        held().job("cancelled").retry();
        held().resume();
      }
      default -> {
        return answer(words);
      }
    }
    return "done";
  }

  private String answer(List<String> words) {
    return switch (words.getFirst()) {
      case "waited" -> waits.join();
      case "heard" -> clerks.get("listener").heard();
      case "errands" -> counts(errands());
      case "held" -> counts(held());
      case "statuses" ->
        Stream.of(
                errands().job("succeeded"),
                errands().job("failed"),
                errands().job("scheduled"),
                errands().job(Errands.FIRST_IN_LINE),
                errands().job("line-1"),
                held().job("cancelled"))
            .map(job -> job.status().name())
            .collect(joining(" "));
      case "results" ->
        Stream.of(errands(), held())
            .flatMap(queue -> queue.jobs(JobStatus.SUCCEEDED))
            .map(job -> job.id() + " " + resultOf(job))
            .collect(joining(","));
      case "former" ->
        Stream.of(JobEntity.class, BatchEntity.class, QueueEntity.class)
            .flatMap(type -> supervisor.entities(type).ids())
            .collect(joining(" "));
      default -> throw new IllegalArgumentException("Unknown command " + words);
    };
  }

  private static String counts(WorkQueue<String, String> queue) {
    return Stream.of(JobStatus.values())
        .filter(status -> queue.count(status) > 0)
        .map(status -> status + "=" + queue.count(status))
        .sorted()
        .collect(joining(" "));
  }

  /** Leaves jobs in each status, with this many in the batch of the paused queue. */
  private void prepare(int backlog) {
    clerks.get("listener").count();
    held().pause();
    held().batch("backlog").submit(nCopies(backlog, "")).whenEnded(desk.callback("backlog"));
    held().submit("cancelled", "").cancel();

    Errands.append("seen", "succeeded", resultOf(errands().submit("succeeded", "")));
    errands().submit("failed", Errands.FAILS);
    errands().after(Duration.ofDays(1)).submit("scheduled", "");
    errands()
        .batch("book")
        .submit(Stream.concat(Stream.of(Errands.BLOCKS), nCopies(BOOK - 1, "").stream())
            .toList())
        .whenEnded(desk.callback("book"));

    Job<String> first = errands().forKey("line").submit(Errands.FIRST_IN_LINE, Errands.BLOCKS);
    first.whenEnded(desk.callback(first.id()));
    await().atMost(PATIENCE).until(() -> first.status() == JobStatus.RUNNING);
    for (int place = 1; place < LINE; place++) {
      desk.submit("line-" + place, "line");
    }
    await()
        .atMost(PATIENCE)
        .until(() -> errands().batch("book").progress().succeeded() == BOOK - 1
            && errands().job("failed").status() == JobStatus.FAILED);
  }

  /** Each round submits a job directly, one from an entity and one from a unit, and waits for their results. */
  private void load() {
    String key = Errands.node();
    while (loading) {
      List<String> ids = Stream.of("direct", "entity", "unit")
          .map(route -> key + "-" + route + "-" + rounds.get())
          .toList();
      desk.submit(ids.get(0), key);
      clerks.get(key).order(ids.get(1), key);
      desk.submitInUnit(ids.get(2), key);

      for (String id : ids) {
        Job<String> job = errands().job(id);
        await(id).pollInSameThread().atMost(PATIENCE).until(() -> job.info().isPresent());
        Errands.append("seen", id, resultOf(job));
      }
      rounds.incrementAndGet();
    }
  }

  private static String resultOf(Job<String> job) {
    return job.result(PATIENCE).toCompletableFuture().join();
  }
}
