package io.supervised.job;

import io.supervised.Removed;
import io.supervised.SerializationException;
import io.supervised.SupervisedException;
import io.supervised.job.core.Answer;
import io.supervised.job.core.Request;
import io.supervised.job.core.Status;
import io.supervised.job.owner.Payload;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the first job of a queue while another queue has jobs for such a handler, and no worker. A handler that is renamed without
 * keeping the name of its queue leaves its accepted jobs behind in that way. Thread-safe.
 */
final class RenameGuard {

  private final Gateways gateways;
  private final QueueDefinition queue;
  private final JobValues values;
  private final Collection<String> deployed;
  private volatile boolean passed;

  /** {@code deployed} has the queues whose handlers this node has. */
  RenameGuard(
      Gateways gateways, QueueDefinition queue, JobValues values, Collection<String> deployed) {
    this.gateways = gateways;
    this.queue = queue;
    this.values = values;
    this.deployed = deployed;
  }

  /** Blocks until it has passed once. */
  void check() {
    if (passed) {
      return;
    }
    Optional<String> predecessor;
    try {
      predecessor = gateways.of(queue.name()).outsideUnit(this::findPredecessor);
    } catch (SupervisedException unavailable) {
      predecessor = Optional.empty(); // an outage must not delay each submission
    }
    if (predecessor.isPresent()) {
      throw Messages.renamedQueue(queue.name(), predecessor.get(), queue.handler());
    }
    passed = true;
  }

  private Optional<String> findPredecessor() {
    if (conditionOf(queue.name()).lastGrant() > 0) {
      return Optional.empty();
    }
    Removed removed = queue.handler().getAnnotation(Removed.class);
    return gateways.names().stream()
        .filter(other -> !deployed.contains(other))
        .filter(other -> removed == null || !List.of(removed.beans()).contains(other))
        .filter(other -> !conditionOf(other).hasTaker())
        .filter(this::hasFittingJob)
        .findFirst();
  }

  private Answer.Condition conditionOf(String name) {
    return (Answer.Condition) gateways.of(name).ask(new Request.Survey());
  }

  private boolean hasFittingJob(String name) {
    QueueGateway other = gateways.of(name);
    // A look adopts a job of the earlier format.
    Stream.of(Status.WAITING, Status.SCHEDULED)
        .flatMap(status -> other.jobs(status).limit(1))
        .forEach(job -> other.ask(new Request.Look(job, false)));
    return ((Answer.Inputs) other.ask(new Request.Sample()))
        .inputs().stream()
            .flatMap(input -> other.owner().pages().bytesOf(input).stream())
            .anyMatch(input -> fits(Payload.decode(input).value()));
  }

  private boolean fits(byte @Nullable [] input) {
    try {
      var _ = values.decodeInput(input);
      return true;
    } catch (SerializationException ofOtherHandler) {
      return false;
    }
  }
}
