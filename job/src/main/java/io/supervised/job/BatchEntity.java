package io.supervised.job;

import io.supervised.Callback;
import io.supervised.ChildContext;
import io.supervised.Creates;
import io.supervised.Deadline;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Secret;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.job.Protocol.Change;
import io.supervised.job.Protocol.Command;
import io.supervised.job.Protocol.Due;
import io.supervised.job.Protocol.Opening;
import io.supervised.job.core.Request;
import io.supervised.job.core.Subject;
import io.supervised.spi.Relay;
import io.supervised.spi.Superseded;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * <b>Internal:</b> one batch in the earlier format, until the owner of its queue has adopted it. It passes on the messages that
 * were sent to it. The names of its kept fields and the signatures of its methods are stored and wire formats.
 */
@Relay
@Superseded(level = Migration.LEVEL)
@SupervisedEntity(name = "supervised-job-batch", passivateAfter = "1m", expireAfter = "1d")
@SuppressWarnings("FieldCanBeFinal") // the node assigns them
public class BatchEntity {

  record Committed(BatchTally tally, @Nullable Integer cancelling) {}

  @Inject
  ChildContext self;

  @Inject
  Supervisor supervisor;

  @Inject
  Gateways gateways;

  @Keep
  private BatchTally tally = new BatchTally();

  /** Null unless a cancellation is in progress. */
  @Keep
  private @Nullable Integer cancelling;

  /** See {@link Callbacks}. The bound allows that class in a state. */
  @Keep
  @Secret
  private List<? super Callbacks.Waiting> callbacks = List.of();

  /** For the container. */
  public BatchEntity() {}

  /** Gives the batch to the owner of its queue, which has counted its jobs at their adoption, and deletes this entity. */
  @Deadline("30s")
  void handOver() {
    Subject batch = JobIds.batchNamed(self.id());
    List<Request> requests = new ArrayList<>();
    if (tally.size != null) {
      requests.add(new Request.Open(batch, tally.size, JobQueue.UNLIMITED));
    }
    if (cancelling != null) {
      requests.add(new Request.Command(batch, Request.Action.CANCEL, batch.toString()));
    }
    requests.addAll(Callbacks.requestsFor(callbacks, batch, gateways.postings()));
    var _ = gateways.of(JobIds.queueOf(self.id())).owner().ask(requests);
    tally = new BatchTally();
    supervisor.terminateChild(self.name());
  }

  private void passOn(Object message) {
    gateways.post(self, JobIds.queueOf(self.id()), JobIds.batchNamed(self.id()), message);
    endUnlessStored();
  }

  private void endUnlessStored() {
    if (tally.size == null && callbacks.isEmpty()) {
      supervisor.terminateChild(self.name());
    }
  }

  @Creates
  @Receive
  void open(Opening opening) {
    passOn(opening);
  }

  /** The caller has waited for the earlier release, and now asks the owner. */
  void cancel() {
    throw Messages.absent(self.name());
  }

  @Creates
  @Receive
  void receive(Command cancellation) {
    passOn(cancellation);
  }

  @Creates
  @Receive
  void listen(Callback callback) {
    passOn(callback);
  }

  @Creates
  @Receive
  void record(Change change) {
    endUnlessStored();
  }

  /** The reminder keeps the entity from expiring until its adoption. */
  @Receive
  void withdrawSome(Due reminder) {
    self.remind("due", Duration.ofDays(1), reminder);
  }

  /** Null until all jobs have ended. */
  @ReadOnly
  @Nullable
  BatchProgress outcome() {
    BatchProgress progress = tally.progress();
    return progress != null && progress.isDone() ? progress : null;
  }
}
