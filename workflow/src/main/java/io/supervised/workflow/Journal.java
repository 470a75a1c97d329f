package io.supervised.workflow;

import io.supervised.SerializationException;
import io.supervised.spi.Failures;
import io.supervised.spi.ValueCodec;
import io.supervised.workflow.History.Kind;
import io.supervised.workflow.History.State;
import io.supervised.workflow.Protocol.RunCommand;
import io.supervised.workflow.Protocol.RunRequest;
import io.supervised.workflow.Protocol.SentSignal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The state of a run. Its field names are a stored format, and its values are as {@link Values} stores them. */
final class Journal {

  /** A signal must leave this part of the journal's size free, so that the run can still compensate. */
  private static final int RESERVE_DIVISOR = 64;

  /** Distinguishes the runs that have had one id. */
  final UUID run;

  final @Nullable Object input;
  final List<String> context;

  /** Only the last one can be pending, apart from {@linkplain Operation#premature premature} ones. */
  final List<Operation> operations = new ArrayList<>();

  /** A signal that was taken remains without its value, so that its repetition is recognized. */
  final List<SentSignal> signals = new ArrayList<>();

  boolean cancellationRequested;

  /** Whether the last activation has stopped gracefully, and had not begun the pending call. */
  boolean handedOff;

  /** The number of operations when the cancellation took effect. */
  @Nullable
  Integer cancelledAt;

  /** Set when the run begins to compensate. */
  @Nullable
  Failure failure;

  @Nullable
  Blockage blockage;

  @Nullable
  WorkflowStatus ending;

  /** Before the run has ended, it is not null if the run {@linkplain #isCompleting completes}. */
  @Nullable
  Object result;

  /** Why a run is stuck, whether it is checked again without an operator, and since when in epoch milliseconds. */
  record Blockage(String reason, boolean rechecked, long since) {}

  Journal(@Nullable Object input, List<String> context) {
    this.run = UUID.randomUUID();
    this.input = input;
    this.context = new ArrayList<>(context);
  }

  WorkflowStatus status() {
    if (ending != null) {
      return ending;
    }
    return blockage == null ? WorkflowStatus.RUNNING : WorkflowStatus.STUCK;
  }

  boolean needsOperator() {
    return blockage != null && !blockage.rechecked();
  }

  @Nullable
  Operation pending() {
    Operation last = operations.isEmpty() ? null : operations.get(operations.size() - 1);
    return last != null && last.state == State.PENDING ? last : null;
  }

  void endPending(State outcome, long now) {
    Operation pending = pending();
    if (pending != null && !pending.premature) {
      pending.end(outcome, now);
    }
  }

  boolean hasFinishedStep() {
    return operations.stream()
        .anyMatch(
            each -> each.state == State.DONE && (each.kind == Kind.CALL || each.kind == Kind.UNIT));
  }

  String keyOf(Operation step) {
    return UUID.nameUUIDFromBytes((run + step.name).getBytes(StandardCharsets.UTF_8))
        .toString();
  }

  /** Throws a {@link SerializationException} unless a content leaves the reserve of {@code supervised.state.max-size} free. */
  static void checkRoom(Object content, Values values) {
    ValueCodec codec = values.codec();
    int size = codec.encode(content).length;
    var _ = codec.encode(new byte[size + size / RESERVE_DIVISOR]);
  }

  /** Whether a request has taken effect, so that its repetition has none. */
  boolean hasTaken(RunRequest request) {
    return request instanceof SentSignal signal
        ? signal.isAmong(signals)
        : request == RunCommand.CANCEL && cancelledAt != null;
  }

  /** Whether the journal stays within {@code supervised.state.max-size} with that signal. */
  boolean hasRoomFor(SentSignal signal, Values values) {
    try {
      checkRoom(List.of(this, signal), values);
      return true;
    } catch (SerializationException refused) {
      if (values.failures().isTooLarge(refused)) {
        return false;
      }
      throw refused;
    }
  }

  boolean hasSignalBeforeCancellation(String name) {
    return signals.stream()
        .takeWhile(signal -> !signal.equals(SentSignal.CANCELLATION))
        .anyMatch(signal -> signal.value() != null && signal.name().equals(name));
  }

  /** Returns the value of the oldest signal of that name; null if there is none. */
  @Nullable
  Object take(String name) {
    for (int at = 0; at < signals.size(); at++) {
      SentSignal signal = signals.get(at);
      if (signal.value() != null && signal.name().equals(name)) {
        signals.set(at, signal.withoutValue());
        return signal.value();
      }
    }
    return null;
  }

  void requestCancellation() {
    cancellationRequested = true;
    if (!SentSignal.CANCELLATION.isAmong(signals)) {
      signals.add(SentSignal.CANCELLATION);
    }
  }

  /** Whether a cancellation was requested before the outcome was decided. */
  boolean isCancelling() {
    return cancelledAt != null || (cancellationRequested && !isDecided());
  }

  /** Whether the run has begun to compensate or to complete. */
  boolean isDecided() {
    return failure != null || isCompleting();
  }

  /** Whether the method has returned, and the code of {@link Steps#onEnd} has recorded an operation since. */
  boolean isCompleting() {
    return ending == null ? result != null : ending == WorkflowStatus.COMPLETED;
  }

  /** It has no field of its own, of which each node of an earlier release would warn. */
  void setCompleting(boolean completing) {
    if (ending == null) {
      result = completing ? Boolean.TRUE : null;
    }
  }

  /** Makes the cancellation take effect here, unless it already has. */
  void recordCancellation(long now) {
    if (cancelledAt == null) {
      endPending(State.CANCELLED, now);
      cancelledAt = operations.size();
      failure = Failure.of(null, Messages.cancelled());
    }
  }

  /** The step whose failure has caused an exception. */
  Optional<Operation> failedStepOf(Throwable thrown) {
    return Failures.withCauses(thrown)
        .filter(WorkflowFailure.class::isInstance)
        .flatMap(cause -> ((WorkflowFailure) cause).step().stream())
        .flatMap(name -> operations.stream()
            .filter(each -> each.state == State.FAILED && each.name.equals(name)))
        .findFirst();
  }

  /** The step with whose failure the method has ended. */
  Optional<Operation> failedStep() {
    String name = failure == null ? null : failure.step();
    return operations.stream()
        .filter(each -> each.state == State.FAILED && each.name.equals(name))
        .findFirst();
  }

  /** Lets a failed step run again when the run is resumed. It moves behind the operations that its failure has led to. */
  void reopen(Operation step) {
    operations
        .subList(operations.indexOf(step) + 1, operations.size())
        .forEach(later -> later.premature = true);
    moveToEnd(step);
    step.state = State.PENDING;
  }

  void moveToEnd(Operation operation) {
    int at = operations.indexOf(operation);
    operations.add(operations.remove(at));
    if (cancelledAt != null && at < cancelledAt) {
      cancelledAt--;
    }
  }

  /** Whether an operation was recorded before the method ended, as far as the journal shows that. */
  boolean mayStemFromMethod(Operation operation) {
    return !isDecided()
        || operation.mayStemFromFinally()
        || (cancelledAt != null && operations.indexOf(operation) < cancelledAt);
  }

  History history(Instant started) {
    return new History(
        status(),
        started,
        operations.stream().map(Operation::describe).toList(),
        blockage != null
            ? Optional.of(blockage.reason())
            : Optional.ofNullable(failure).map(Failure::describe));
  }
}
