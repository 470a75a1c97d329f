package io.supervised.workflow;

import io.supervised.CallDeniedException;
import io.supervised.Entities;
import io.supervised.spi.Outbox;
import io.supervised.spi.ValueCodec;
import io.supervised.workflow.Protocol.RunCommand;
import io.supervised.workflow.Protocol.RunOutcome;
import io.supervised.workflow.Protocol.RunRequest;
import io.supervised.workflow.Protocol.SentSignal;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A reference to one run of a workflow. Its methods fail as {@linkplain io.supervised.Child calls} do, and each can
 * safely be repeated after an {@link io.supervised.OutcomeUnknownException}. In a unit of work, a start, signal or
 * cancellation commits with the unit, which waits for a running step. Thread-safe.
 *
 * <p>In a JTA transaction, {@link #start}, {@link #signal}, {@link #cancel} and {@link #resume} take effect if, and only after,
 * that transaction commits. Until then, the other methods do not see them. They throw {@link IllegalStateException} unless
 * the store is in a data source that joins the transaction. A request for a run that has ended by then has no effect.
 *
 * <p>Every operation fails with {@link io.supervised.CallDeniedException} unless the user satisfies
 * the security annotations of both the workflow's class and its method {@code run}.
 *
 * <p>{@code @PermitAll} on a subclass does not open a method {@code run} that it inherits from a restricted class.
 *
 * @param <I> the input
 * @param <R> the result
 */
public final class WorkflowRun<I extends @Nullable Object, R extends @Nullable Object> {

  private final Values values;
  private final Entities<? extends Workflow<I, R>> runs;
  private final RunAccess access;
  private final Outbox outbox;

  /** Encodes the messages of the outbox. */
  private final ValueCodec messages;

  /** Precedes each operation, because a request in a transaction may reach no run before the commit. */
  private final Runnable roleCheck;

  WorkflowRun(
      Entities<? extends Workflow<I, R>> runs,
      RunAccess access,
      Outbox outbox,
      ValueCodec messages,
      Values values,
      Runnable roleCheck) {
    this.runs = runs;
    this.access = access;
    this.outbox = outbox;
    this.messages = messages;
    this.values = values;
    this.roleCheck = roleCheck;
  }

  /** {@return this run, for requests that take effect whether or not the JTA transaction of their thread commits} */
  public WorkflowRun<I, R> outsideTransaction() {
    return new WorkflowRun<>(
        runs, access, outbox.outsideTransaction(), messages, values, roleCheck);
  }

  /**
   * Starts the run, and returns once that is replicated. Its steps get the call context of this thread.
   * Outside units of work, it does not wait for a step of a run that already exists.
   *
   * @param input copied now; may be null
   * @return false if a run with this id exists, even one that has ended or has another input. JTA transactions that overlap
   *     can each get true; only one of their starts takes effect.
   * @throws io.supervised.SerializationException if the input cannot be stored
   */
  public boolean start(I input) {
    roleCheck.run();
    Object stored = values.store(input);
    var _ = access.name(); // refuses an invalid id
    boolean deferred = outbox.joinsTransaction();
    if (read().isPresent() || (deferred && outbox.hasSent(access.subject()))) {
      return false;
    } else if (!deferred) {
      return access.start(stored);
    }
    Journal.checkRoom(new Journal(stored, List.of()), values);
    send(Collections.singletonList(stored));
    return true;
  }

  /**
   * Sends a signal, and returns once it is replicated. It is buffered, in order, until the run awaits it or ends.
   *
   * @param <T> the value
   * @param signal its kind
   * @param key 1 to 200 characters. A further signal of this kind with this key is ignored, whatever its value.
   * @param value copied now; not null
   * @throws RunNotActiveException if the run does not exist, or has ended without this signal
   * @throws IllegalStateException if the run has received {@value Steps#MAX_OPERATIONS} signals, or has no room for
   *     the value within {@code supervised.state.max-size}
   * @throws IllegalArgumentException if the key or the value is invalid
   */
  public <T> void signal(Signal<T> signal, String key, T value) {
    WorkflowRules.checkName(key);
    if (!signal.accepts(value)) {
      throw Messages.invalidSignal(signal);
    }
    post(new SentSignal(signal.name(), key, values.store(value)));
  }

  /**
   * Asks the run to stop after its running step, and to compensate. Returns once the request is replicated. It has no
   * effect on a run that already compensates or {@linkplain Steps#onEnd cleans up}, that an earlier signal ends, or
   * that ends during this call. A run also completes if the running step is its last one and it has registered no
   * compensation. This method waits for a running {@linkplain Steps#unit unit}.
   *
   * <p>The cancellation takes the place of the first operation of {@code run} that has not ended. A running attempt ends
   * first. If it succeeds, the code continues up to the next operation, and so registers its compensation. A step that waits
   * for its next attempt is not attempted again, but one that was due at a crash, or that a stop has interrupted, is
   * attempted once more. Compensations and clean-ups run with their retries and waits.
   *
   * <p>An {@code await} still takes a signal that was sent before this call, if the run reaches it without another step or
   * sleep. A later signal reaches only compensations and clean-ups. A cancellation by an operator, or one that arrives just
   * as the run reaches a unit, may be accepted only after further steps, so the run can complete. A repeated cancellation
   * succeeds, and has no effect.
   *
   * @throws RunNotActiveException if the run does not exist, or has ended in another way
   * @throws IllegalStateException in the JTA transaction that starts the run
   */
  public void cancel() {
    post(RunCommand.CANCEL);
  }

  /**
   * Asks the run to try again if it is stuck. Returns once the request is replicated.
   *
   * @throws RunNotActiveException if the run does not exist or has ended
   */
  public void resume() {
    post(RunCommand.RESUME);
  }

  private void post(RunRequest request) {
    roleCheck.run();
    boolean deferred = outbox.joinsTransaction();
    if (!deferred) {
      var _ = outbox.awaitCommitted(access.subject());
    }
    Optional<RunAccess.Committed> run = deferred ? read() : access.read();
    if (run.isEmpty() && deferred && outbox.hasSent(access.subject())) {
      if (request == RunCommand.CANCEL) {
        throw Messages.cancelledBeforeCommit(access.name());
      }
      send(request); // the same transaction starts the run
      return;
    }
    Journal journal = run.orElseThrow(access::unknown).journal();
    if (!access.admits(journal, request)) {
      return;
    } else if (request instanceof SentSignal signal && !journal.hasRoomFor(signal, values)) {
      throw Messages.noRoomForSignal(access.name(), signal.name());
    } else if (deferred) {
      send(request);
    } else {
      access.post(journal, request);
    }
  }

  private void send(Object message) {
    outbox.send(Map.of(access.subject(), messages.encode(message)), null);
  }

  private Optional<RunAccess.Committed> read() {
    return outbox.read(access.subject(), access::read);
  }

  /** {@return the committed progress; empty if the run does not exist} It does not activate the run. */
  public Optional<History> history() {
    roleCheck.run();
    return read().map(RunAccess.Committed::history);
  }

  /**
   * Returns the journal for {@link Workflows#checkReplay}.
   *
   * @return the input, results, signals and call context, including any secrets in them
   * @throws RunNotActiveException if the run does not exist
   */
  public byte[] export() {
    roleCheck.run();
    return values
        .codec()
        .encode(List.of(access.id(), read().orElseThrow(access::unknown).journal()));
  }

  /**
   * Waits for the end of the run without a thread, also while it is stuck.
   *
   * @param timeout positive; it ends only the wait
   * @return a stage with a copy of the result. It fails with a {@link WorkflowFailure} if the run has failed or was
   *     cancelled, with a {@link io.supervised.NoSuchChildException} if it does not exist, or as
   *     {@link io.supervised.Child#await} does.
   */
  @SuppressWarnings("NullAway") // the condition excludes null
  public CompletionStage<R> result(Duration timeout) {
    try {
      roleCheck.run();
    } catch (CallDeniedException denied) {
      return CompletableFuture.failedFuture(denied);
    }
    CompletableFuture<RunOutcome> wait = outbox.await(
        access.subject(),
        () -> runs.child(access.id())
            .<RunOutcome>await(run -> run.runOutcome(), Objects::nonNull, timeout));
    CompletableFuture<R> result = wait.thenApply(this::resultOf);
    var _ = result.whenComplete((value, cancelled) -> wait.cancel(false));
    return result;
  }

  @SuppressWarnings({"unchecked", "NullAway"}) // run has returned it
  private R resultOf(RunOutcome outcome) {
    if (outcome.failure != null) {
      throw new WorkflowFailure(outcome.failure);
    }
    return (R) values.load(outcome.result);
  }

  @Override
  public String toString() {
    return "run '" + access.id() + "' of the " + runs;
  }
}
