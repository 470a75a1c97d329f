package io.supervised.faults.combination.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.IdempotencyKey;
import io.supervised.UnitOfWork;
import io.supervised.cdi.transaction.UnitReceipt;
import io.supervised.faults.combination.bank.Account;
import io.supervised.faults.combination.bank.Bank;
import io.supervised.faults.combination.bank.Transfer;
import io.supervised.faults.combination.run.Audit;
import io.supervised.faults.combination.run.Client;
import io.supervised.faults.combination.run.Feature;
import io.supervised.faults.combination.run.Timing;
import io.supervised.job.AttemptRecord;
import io.supervised.job.BatchProgress;
import io.supervised.job.Job;
import io.supervised.job.JobContext;
import io.supervised.job.JobFailure;
import io.supervised.job.JobHandler;
import io.supervised.job.JobInfo;
import io.supervised.job.JobQueue;
import io.supervised.job.JobStatus;
import io.supervised.job.Jobs;
import io.supervised.job.QueueCatalog;
import io.supervised.job.SubmitOutcome;
import io.supervised.job.WorkQueue;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * A job books a transfer in a unit with the job's key, and some attempts fail or postpone it after that. A job is submitted directly, in a unit
 * or, with a database, in a transaction. One whose unit or transaction fails, or that is cancelled or replaced before its start, books nothing. One that
 * fails for good books its transfer when its handler learns of that.
 */
public final class QueuedJobs implements Feature {

  private static final int BATCH = 60;

  @JobQueue(
      concurrency = 3,
      perKey = 2,
      retention = "7d",
      maxAttempts = 1_000,
      backoff = "20ms",
      maxBackoff = "500ms")
  public static class Payout implements JobHandler<Transfer, String> {
    @Inject
    PayoutDesk desk;

    @Override
    public String run(Transfer transfer, JobContext job) throws IOException {
      desk.book(job.idempotencyKey(), transfer);
      if (job.attempt() == 1 && transfer.number() % 3 == 0) {
        throw new IOException("the confirmation is lost");
      } else if (ThreadLocalRandom.current().nextInt(4) == 0) {
        job.postpone(Duration.ofMillis(20));
      }
      return job.id();
    }
  }

  /** Each job fails, at the end of a postponement or at once. */
  @JobQueue(keepOrder = true, backoff = "20ms", maxBackoff = "500ms")
  public static class Refund implements JobHandler<Transfer, String> {
    @Inject
    PayoutDesk desk;

    @Override
    public String run(Transfer transfer, JobContext job) {
      job.postpone(Duration.ofMillis(20L * ThreadLocalRandom.current().nextInt(2)));
      throw new JobFailure("the card has expired");
    }

    @Override
    public void onFailure(Transfer transfer, String failure, JobContext job) throws IOException {
      desk.book(job.idempotencyKey(), transfer);
      if (job.attempt() == 1 && transfer.number() % 3 == 0) {
        throw new IOException("the confirmation is lost");
      }
    }
  }

  @ApplicationScoped
  public static class PayoutDesk {
    @Inject
    Bank bank;

    @UnitOfWork
    public void book(@IdempotencyKey String key, Transfer transfer) {
      bank.book(transfer);
    }

    @UnitOfWork
    public void order(Transfer transfer, boolean declined) {
      submit(payouts(bank), transfer);
      if (declined) {
        throw new Account.DeclinedException();
      }
    }

    @UnitOfWork
    public void orderAndCancel(String batch, List<Transfer> transfers) {
      submitAndCancel(bank, batch, transfers);
    }

    @Transactional(rollbackOn = Account.DeclinedException.class)
    public void orderInTransaction(Transfer transfer, boolean declined) {
      submit(payouts(bank), transfer);
      if (declined) {
        throw new Account.DeclinedException();
      }
    }
  }

  /** The requests that submit a job together with other work. */
  private interface Order {
    void place(PayoutDesk desk, Transfer transfer, boolean declined);
  }

  private static Order anyOrder(Client client) {
    return client.store().isDatabase() && client.random().nextBoolean()
        ? PayoutDesk::orderInTransaction
        : PayoutDesk::order;
  }

  private static WorkQueue<Transfer, String> payouts(Bank bank) {
    return bank.bean(Jobs.class).of(Payout.class);
  }

  private static WorkQueue<Transfer, String> refunds(Bank bank) {
    return bank.bean(Jobs.class).of(Refund.class);
  }

  private static Job<String> submit(WorkQueue<Transfer, String> queue, Transfer transfer) {
    return queue.forKey(transfer.payer()).submit(transfer.key(), transfer);
  }

  @Override
  public List<Class<?>> beans() {
    return List.of(Jobs.class, Payout.class, Refund.class, PayoutDesk.class, UnitReceipt.class);
  }

  @Override
  public void operate(Client client) {
    switch (client.random().nextInt(10)) {
      case 0 -> decline(client);
      case 1 -> cancel(client);
      case 2 -> cancelBatch(client);
      case 3 -> replace(client);
      case 4 -> refund(client);
      case 5 -> intervene(client);
      default -> pay(client);
    }
  }

  private static void pay(Client client) {
    Optional<Order> order =
        Optional.of(anyOrder(client)).filter(any -> client.random().nextInt(3) > 0);
    Optional<Transfer> submitted = client.transfer(Transfer.Kind.UNIT, (bank, transfer) -> {
      if (order.isPresent()) {
        order.get().place(bank.bean(PayoutDesk.class), transfer, false);
      } else {
        submit(payouts(bank), transfer);
      }
    });
    awaitResult(client, submitted);
  }

  private static void awaitResult(Client client, Optional<Transfer> submitted) {
    if (submitted.isPresent()) {
      String result = client.ask(
          "awaits its job",
          bank -> payouts(bank)
              .job(client.key())
              .result(Duration.ofHours(1))
              .toCompletableFuture()
              .get());
      assertThat(result).as("the result of " + client.key()).isEqualTo(client.key());
    }
  }

  /** Neither job starts within the test. */
  private static void replace(Client client) {
    Transfer draft = client.draft(Transfer.Kind.UNIT);
    JobInfo moved = client.ask("replaces and moves a job", bank -> {
      WorkQueue<Transfer, String> later = payouts(bank).after(Duration.ofDays(1));
      Job<String> job = submit(later, draft);
      assertThat(later.replacing().expiringAfter(Duration.ofDays(1)).trySubmit(draft.key(), draft))
          .as("the replacement of " + draft.key())
          .isEqualTo(SubmitOutcome.REPLACED);
      job.startAt(Instant.now().plus(Duration.ofDays(4)));
      return job.info().orElseThrow();
    });
    assertThat(moved.since())
        .as("the start of " + client.key())
        .isAfter(Instant.now().plus(Duration.ofDays(3)));
  }

  /** An operator changes a limit, and starts a job that is scheduled beyond the test. */
  private static void intervene(Client client) {
    String limit = client.pick(List.of("2", "5", "reset"));
    awaitResult(client, client.transfer(Transfer.Kind.UNIT, (bank, transfer) -> {
      submit(payouts(bank).after(Duration.ofDays(1)), transfer);
      QueueCatalog queues = bank.bean(QueueCatalog.class);
      queues.changeLimits("payout", Map.of("concurrency", limit));
      queues
          .item("supervised-job/payout/" + transfer.key())
          .orElseThrow()
          .performOperatorAction("start");
    }));
  }

  private static void refund(Client client) {
    if (client
        .transfer(Transfer.Kind.UNIT, (bank, transfer) -> submit(refunds(bank), transfer))
        .isPresent()) {
      List<AttemptRecord> attempts = client.ask("awaits the failure of its job", bank -> {
        Job<String> job = refunds(bank).job(client.key());
        Throwable end = job.result(Duration.ofHours(1))
            .handle((_, failure) -> failure)
            .toCompletableFuture()
            .get();
        if (!(end.getCause() instanceof JobFailure)) {
          throw new ExecutionException(end.getCause());
        }
        return job.attempts();
      });
      assertThat(attempts).as("the attempts of " + client.key()).isNotEmpty();
    }
  }

  private static void decline(Client client) {
    Transfer transfer = client.draft(Transfer.Kind.UNIT);
    Order order = anyOrder(client);
    boolean exists = client.ask("submits a job with work that fails", bank -> {
      try {
        order.place(bank.bean(PayoutDesk.class), transfer, true);
        return true;
      } catch (Account.DeclinedException expected) {
        return payouts(bank).job(transfer.key()).info().isPresent();
      }
    });
    assertThat(exists).as("the declined job " + client.key() + " exists").isFalse();
  }

  private static void cancel(Client client) {
    Transfer transfer = client.draft(Transfer.Kind.UNIT);
    JobStatus status = client.ask("cancels a scheduled job", bank -> {
      Job<String> job = submit(payouts(bank).after(Duration.ofDays(1)), transfer);
      job.cancel();
      return job.status();
    });
    assertThat(status).as("the status of " + client.key()).isEqualTo(JobStatus.CANCELLED);
  }

  private static void submitAndCancel(Bank bank, String batch, List<Transfer> transfers) {
    payouts(bank).after(Duration.ofDays(1)).batch(batch).submit(transfers).cancel();
  }

  /** Its rows fill the log of the queue. With small states, they also fill its runs, and several pages of a unit. */
  private static void cancelBatch(Client client) {
    List<Transfer> transfers = Collections.nCopies(BATCH, client.draft(Transfer.Kind.UNIT));
    boolean inUnit = client.random().nextBoolean();
    client.ask("cancels a scheduled batch" + (inUnit ? " in a unit" : ""), bank -> {
      if (inUnit) {
        bank.bean(PayoutDesk.class).orderAndCancel(client.key(), transfers);
      } else {
        submitAndCancel(bank, client.key(), transfers);
      }
      return "done";
    });
    BatchProgress progress = client.ask(
        "awaits its batch",
        bank -> payouts(bank)
            .batch(client.key())
            .whenDone(Duration.ofHours(1))
            .toCompletableFuture()
            .get());
    assertThat(progress)
        .as("the batch " + client.key())
        .isEqualTo(new BatchProgress(BATCH, 0, 0, BATCH));
  }

  /** The refunds and their observer fail on purpose. */
  @Override
  public Set<String> warnings() {
    return Set.of("SUPV08930", "SUPV08944");
  }

  /** Low enough for the queue to write runs and to merge them. */
  @Override
  public int stateSize() {
    return 16 << 10;
  }

  /** A backup can have a job that was about to be cancelled, which stays scheduled. */
  @Override
  public void awaitRest(Audit audit) {
    awaitRest(payouts(audit.bank()));
    awaitRest(refunds(audit.bank()));
  }

  private static void awaitRest(WorkQueue<Transfer, String> queue) {
    Instant distant = Instant.now().plus(Duration.ofHours(1));
    // The lists are read one after the other, and a failed attempt moves its job back to the first.
    List<JobStatus> course = List.of(JobStatus.SCHEDULED, JobStatus.WAITING, JobStatus.RUNNING);
    Timing.patiently("the end of each job")
        .untilAsserted(() -> assertThat(Stream.of(course, course)
                .flatMap(List::stream)
                .flatMap(queue::jobs)
                .filter(job -> job.info().orElseThrow().since().isBefore(distant))
                .map(Job::id))
            .as("the jobs that have just been unfinished")
            .isEmpty());
  }

  @Override
  public void audit(Audit audit) {
    assertThat(payouts(audit.bank()).jobs(JobStatus.FAILED).map(Job::id))
        .as("failed jobs")
        .isEmpty();
  }
}
