package io.supervised.cdi.repetition;

import io.supervised.engine.codec.image.ValueImage;
import io.supervised.engine.feature.unit.ArgumentImages;
import io.supervised.engine.feature.unit.UnitLog;
import jakarta.interceptor.InvocationContext;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of one run of a method, which an interceptor may pass to another run or to a fallback. If the run is
 * rolled back, they must be as they were before it. An object that is not a value is passed on as it is, as MicroProfile
 * Fault Tolerance specifies, unless it is a cursor or only too large. Used by one thread at a time.
 */
final class RunArguments {

  private final Method method;
  private final @Nullable Object[] objects;
  private final ArgumentImages images;
  private final boolean inUnit;

  /** Null until the run has failed. */
  private @Nullable Throwable failure;

  private Optional<String> changed = Optional.empty();

  RunArguments(InvocationContext invocation, ArgumentImages images, boolean inUnit) {
    this.inUnit = inUnit;
    this.method = invocation.getMethod();
    this.objects = invocation.getParameters().clone();
    this.images = images;
  }

  ArgumentImages images() {
    return images;
  }

  /** Whether the method can change an object of its caller. */
  boolean areMutable() {
    return images.areMutable();
  }

  boolean areValues() {
    return images.notValue().isEmpty();
  }

  /** Whether an invocation has these arguments, and not others that an interceptor has set. */
  @SuppressWarnings("ReferenceEquality")
  boolean areThoseOf(InvocationContext invocation) {
    Object[] others = invocation.getParameters();
    return IntStream.range(0, objects.length)
        .allMatch(at -> objects[at] == others[at]
            || (!images.isMutable(at) && objects[at] != null && objects[at].equals(others[at])));
  }

  /** Compares them now, because a later change is that of the interceptor. */
  void runFailed(Throwable thrown) {
    failure = thrown;
    changed = images.changed().map(UnitLog.LOG::changedBeforeRetry);
  }

  /** Throws unless the method can run with them again. */
  void checkRepeatable() {
    if (failure == null) { // the interceptor has rejected the result
      runFailed(new IllegalStateException(RepetitionLog.LOG.resultRejected()));
    }
    refuse(changed.or(() -> images.notValue(part -> part.kind() != ValueImage.Kind.OPAQUE)));
  }

  /** Throws if a fallback would get other values than the failed run. */
  void checkUnchanged() {
    refuse(changed);
  }

  private void refuse(Optional<String> obstacle) {
    if (obstacle.isPresent() && failure != null) {
      throw inUnit
          ? UnitLog.aborted(method, obstacle.get(), failure)
          : RepetitionLog.LOG.notRepeatable(UnitLog.nameOf(method), obstacle.get(), failure);
    }
  }
}
