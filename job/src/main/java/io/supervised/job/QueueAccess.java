package io.supervised.job;

import static java.util.Objects.requireNonNullElse;

import io.supervised.CallDeniedException;
import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.NoSuchChildException;
import io.supervised.Supervisor;
import io.supervised.job.Protocol.Command;
import io.supervised.job.Protocol.JobRecord;
import io.supervised.job.Protocol.Opening;
import io.supervised.job.Protocol.Placement;
import io.supervised.job.Protocol.Submission;
import io.supervised.job.Protocol.Withdrawal;
import io.supervised.spi.ChildActivation;
import io.supervised.spi.Failures;
import io.supervised.spi.Outbox;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reaches the entities of one queue for its callers, on the way that commits with their work. Thread-safe. */
final class QueueAccess {

  private static final Method RUN = Stream.of(JobHandler.class.getMethods())
      .filter(method -> method.getName().equals("run"))
      .findAny()
      .orElseThrow();

  /** The creations of one batch that are in flight. */
  private static final int PIPELINE = 32;

  private final Supervisor supervisor;
  private final QueueDefinition definition;
  private final JobValues values;
  private final JobIndex index;
  private final CapacityGuard capacity;
  private final RenameGuard renames;
  private final Outbox outbox;

  /** {@code deployed} has the queues whose handlers this node has. */
  QueueAccess(Supervisor supervisor, QueueDefinition definition, Collection<String> deployed) {
    this.supervisor = supervisor;
    this.definition = definition;
    this.values = JobValues.of(supervisor, definition.handler());
    this.index = new JobIndex(supervisor.entities(JobEntity.class), definition.name());
    this.capacity = new CapacityGuard(
        definition.capacity(),
        () -> index.count(JobStatus.WAITING) + index.count(JobStatus.SCHEDULED),
        () -> supervisor.nodes().size(),
        System::nanoTime);
    this.renames = new RenameGuard(supervisor, definition, values, deployed);
    this.outbox = supervisor.outbox(CommittedRequests.NAME);
  }

  private QueueAccess(QueueAccess queue, Outbox outbox) {
    this.supervisor = queue.supervisor;
    this.definition = queue.definition;
    this.values = queue.values;
    this.index = queue.index;
    this.capacity = queue.capacity;
    this.renames = queue.renames;
    this.outbox = outbox;
  }

  QueueAccess outsideTransaction() {
    return new QueueAccess(this, outbox.outsideTransaction());
  }

  String name() {
    return definition.name();
  }

  Supervisor supervisor() {
    return supervisor;
  }

  Entities<JobEntity> jobs() {
    return index.jobs();
  }

  JobIndex index() {
    return index;
  }

  QueueEntity dispatcher() {
    return supervisor.entities(QueueEntity.class).get(name());
  }

  void checkRoles() {
    supervisor.checkRoles(definition.handler(), RUN);
  }

  byte @Nullable [] encode(@Nullable Object input) {
    return values.encode("input", input);
  }

  @Nullable
  Object decode(byte @Nullable [] result) {
    return values.decodeResult(result);
  }

  Optional<JobRecord> readJob(String job) {
    return outbox.read(CommittedRequests.ofJob(job), () -> jobs().read(job, JobRecord.class));
  }

  Optional<BatchEntity.Committed> readBatch(String batch) {
    return outbox.read(
        CommittedRequests.ofBatch(batch),
        () -> supervisor.entities(BatchEntity.class).read(batch, BatchEntity.Committed.class));
  }

  /** A repeated submission is accepted even by a full queue. */
  void submit(String job, Submission submission) {
    checkRoles();
    renames.check();
    if (capacity.admits(1)) {
      create(Map.of(job, submission), laneOf(submission.placement()));
    } else if (!outbox.hasSent(CommittedRequests.ofJob(job)) && readJob(job).isEmpty()) {
      throw Messages.full(name(), definition.capacity());
    }
  }

  void checkAdmission(int further) {
    renames.check();
    if (!capacity.admits(further)) {
      throw Messages.full(name(), definition.capacity());
    }
  }

  /** Only a queue that runs jobs one at a time shows their order. Others would lose throughput in a lane. */
  private @Nullable String laneOf(Placement placement) {
    return definition.isSerial()
        ? name() + " " + placement.priority() + " " + placement.key()
        : null;
  }

  /** Creates jobs in no particular order. */
  void create(Map<String, Submission> submissions) {
    create(submissions, null);
  }

  private void create(Map<String, Submission> submissions, @Nullable String lane) {
    if (joinsTransaction()) {
      Map<String, byte[]> messages = new LinkedHashMap<>();
      submissions.forEach((job, submission) -> messages.put(
          CommittedRequests.ofJob(job), CommittedRequests.codecOf(supervisor).encode(submission)));
      outbox.send(messages, lane);
      return;
    }
    submissions.keySet().forEach(job -> outbox.awaitOwn(CommittedRequests.ofJob(job)));
    Optional<ChildContext> sender = committingEntity();
    if (sender.isPresent()) {
      submissions.forEach(
          (job, submission) -> sender.get().sendReliably(jobs().child(job), submission));
    } else if (submissions.size() == 1 || supervisor.isInUnitOfWork()) {
      submissions.forEach((job, submission) -> jobs().get(job).submit(submission));
    } else {
      Deque<CompletableFuture<Void>> inFlight = new ArrayDeque<>();
      submissions.forEach((job, submission) -> {
        if (inFlight.size() == PIPELINE) {
          awaitCreation(inFlight.remove());
        }
        inFlight.add(
            jobs().child(job).runAsync(entity -> entity.submit(submission)).toCompletableFuture());
      });
      inFlight.forEach(QueueAccess::awaitCreation);
    }
  }

  /** Waits with a latch, because a worker of a fork-join pool would run other tasks in {@code get}. */
  private static void awaitCreation(CompletableFuture<Void> call) {
    CountDownLatch ended = new CountDownLatch(1);
    var _ = call.whenComplete((none, failure) -> ended.countDown());
    try {
      ended.await();
      call.join();
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw Messages.partlySubmitted(stop);
    } catch (CompletionException failed) {
      throw Messages.partlySubmitted(requireNonNullElse(failed.getCause(), failed));
    }
  }

  /**
   * Sends a message if this thread has a JTA transaction or runs the call of an entity, and otherwise makes the call that has the
   * same effect.
   *
   * @param subject a {@link Job} or a {@link Batch}
   */
  <T> void send(Object subject, Child<T> entity, Object message, Consumer<T> call) {
    checkRoles();
    String key = keyOf(subject);
    if (joinsTransaction()) {
      if (!(message instanceof Opening || outbox.hasSent(key) || exists(subject))) {
        throw Messages.unknown(subject);
      }
      if (message == Command.CANCEL) {
        withdrawUncommitted(subject);
      }
      outbox.send(Map.of(key, CommittedRequests.codecOf(supervisor).encode(message)), null);
      return;
    }
    var _ = outbox.awaitCommitted(key);
    Optional<ChildContext> sender = committingEntity();
    if (sender.isPresent()) {
      sender.get().sendReliably(entity, message);
    } else {
      var _ = direct(subject, () -> {
        call.accept(entity.proxy());
        return message;
      });
    }
  }

  /** A job that this transaction submits could otherwise begin before its cancellation arrives. */
  private void withdrawUncommitted(Object subject) {
    Stream<String> keys = subject instanceof Batch<?, ?> batch
        ? IntStream.range(0, Batch.MAX_SIZE)
            .mapToObj(index -> CommittedRequests.ofJob(JobIds.inBatch(batch.entityId(), index)))
        : Stream.of(keyOf(subject));
    byte[] withdrawal = CommittedRequests.codecOf(supervisor).encode(new Withdrawal());
    outbox.sendFirst(
        keys.takeWhile(outbox::hasSent).collect(Collectors.toMap(key -> key, _ -> withdrawal)));
  }

  /** An entity whose state follows the transaction commits its requests together with that state. */
  private boolean joinsTransaction() {
    return outbox.joinsTransaction() && !outbox.isFollowedByEntity();
  }

  private static String keyOf(Object subject) {
    return subject instanceof Job<?> job
        ? CommittedRequests.ofJob(job.entityId())
        : CommittedRequests.ofBatch(((Batch<?, ?>) subject).entityId());
  }

  private boolean exists(Object subject) {
    return subject instanceof Job<?> job
        ? readJob(job.entityId()).isPresent()
        : readBatch(((Batch<?, ?>) subject).entityId()).isPresent();
  }

  <V extends @Nullable Object> V direct(Object subject, Supplier<V> call) {
    try {
      return call.get();
    } catch (NoSuchChildException absent) {
      throw Messages.unknown(subject);
    }
  }

  /** In a unit, a call joins that unit, which need not be the work of the entity. */
  private Optional<ChildContext> committingEntity() {
    return supervisor.isInUnitOfWork()
        ? Optional.empty()
        : supervisor.currentActivation().flatMap(ChildActivation::committingEntity);
  }

  /** Maps the result of a wait, which ends if the returned stage is cancelled. */
  <T, V extends @Nullable Object> CompletionStage<V> await(
      Object subject, Supplier<CompletionStage<T>> begin, Function<T, V> mapping) {
    try {
      checkRoles();
    } catch (CallDeniedException denied) {
      return CompletableFuture.failedFuture(denied);
    }
    CompletableFuture<T> wait = outbox.await(keyOf(subject), begin);
    CompletableFuture<V> result = wait.exceptionallyCompose(
            failed -> CompletableFuture.failedFuture(
                Failures.withCauses(failed).anyMatch(NoSuchChildException.class::isInstance)
                    ? Messages.absent(subject)
                    : failed))
        .thenApply(mapping);
    var _ = result.whenComplete((value, cancelled) -> wait.cancel(false));
    return result;
  }
}
