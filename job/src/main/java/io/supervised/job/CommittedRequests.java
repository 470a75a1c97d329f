package io.supervised.job;

import io.supervised.Callback;
import io.supervised.Child;
import io.supervised.NoSuchChildException;
import io.supervised.Supervisor;
import io.supervised.job.Protocol.Command;
import io.supervised.job.Protocol.Opening;
import io.supervised.job.Protocol.Submission;
import io.supervised.job.Protocol.Withdrawal;
import io.supervised.spi.OutboxReceiver;
import io.supervised.spi.ValueCodec;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/**
 * <b>Internal:</b> carries out the requests that JTA transactions have committed. It needs no handler, and does not check the
 * capacity of a queue, because a committed request is never refused. Thread-safe.
 */
@ApplicationScoped
public class CommittedRequests implements OutboxReceiver {

  /** The messages of this outbox are those that the entities receive. They and their subjects are a stored format. */
  static final String NAME = "supervised-job";

  private static final String JOB = "job ";
  private static final String BATCH = "batch ";

  @Inject
  Supervisor supervisor;

  /** For the container. */
  public CommittedRequests() {}

  static String ofJob(String entity) {
    return JOB + entity;
  }

  static String ofBatch(String entity) {
    return BATCH + entity;
  }

  static ValueCodec codecOf(Supervisor supervisor) {
    return supervisor.codec(JobEntity.class);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void receive(String subject, String id, byte[] message) {
    Object request = codecOf(supervisor).decode(message);
    try {
      if (subject.startsWith(BATCH)) {
        toBatch(
            supervisor.entities(BatchEntity.class).child(subject.substring(BATCH.length())),
            id,
            request);
      } else {
        toJob(
            supervisor.entities(JobEntity.class).child(subject.substring(JOB.length())),
            id,
            request);
      }
    } catch (NoSuchChildException expired) {
      // It has ended long ago, and its retention has passed since the request was checked.
    }
  }

  /** Only a submission is idempotent by itself: a second cancellation could end a job that was retried meanwhile. */
  private static void toJob(Child<JobEntity> job, String id, Object request) {
    switch (request) {
      case Submission submission -> job.proxy().submit(submission);
      case Withdrawal withdrawal -> job.withIdempotencyKey(id).proxy().withdraw(withdrawal);
      case Command command -> job.withIdempotencyKey(id).proxy().perform(command);
      default -> job.withIdempotencyKey(id).proxy().listen((Callback) request);
    }
  }

  private static void toBatch(Child<BatchEntity> batch, String id, Object request) {
    if (request instanceof Opening opening) {
      try {
        batch.proxy().open(opening);
      } catch (IllegalArgumentException otherSize) {
        Messages.logBatchNotOpened(otherSize);
      }
    } else if (request == Command.CANCEL) {
      batch.withIdempotencyKey(id).proxy().cancel();
    } else {
      batch.withIdempotencyKey(id).proxy().listen((Callback) request);
    }
  }
}
