package io.supervised.workflow;

import io.supervised.engine.base.stub.LambdaCall;
import java.io.IOException;
import java.lang.StackWalker.StackFrame;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the compiler knew of a step whose body is a lambda or method reference, written in the call to {@link Steps}.
 *
 * @param result the type of the local variable that gets the result
 * @param discarded the method with which the body ends, if that returns a future
 */
record StepSite(ExpectedType result, @Nullable String discarded) {

  private static final StepSite UNKNOWN = new StepSite(ExpectedType.ANY, null);
  private static final Set<Class<?>> LIBRARY = Set.of(StepSite.class, Replay.class, Steps.class);
  private static final Set<String> FUTURES = Set.of(
      "java.util.concurrent.Future",
      "java.util.concurrent.CompletionStage",
      "java.util.concurrent.Flow$Publisher",
      "org.reactivestreams.Publisher",
      "io.smallrye.mutiny.Uni");

  /** Each lambda expression has a class of its own. */
  private static final ClassValue<AtomicReference<StepSite>> BY_BODY = new ClassValue<>() {
    @Override
    protected AtomicReference<StepSite> computeValue(Class<?> body) {
      return new AtomicReference<>();
    }
  };

  /** The site of the step that this thread has reached. */
  static StepSite of(Object body) {
    AtomicReference<StepSite> known = BY_BODY.get(body.getClass());
    StepSite site = known.get();
    if (site == null) {
      site = read(StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
          .walk(frames -> frames
              .filter(frame -> !LIBRARY.contains(frame.getDeclaringClass()))
              .findFirst())
          .orElseThrow());
      known.set(site);
    }
    return site;
  }

  private static StepSite read(StackFrame caller) {
    Class<?> owner = caller.getDeclaringClass();
    try {
      return LambdaCall.at(caller, "io/supervised/workflow/Steps\\.(call|run|unit)\\(.*")
          .map(call -> new StepSite(
              call.resultType()
                  .map(type -> ExpectedType.parse(type, owner))
                  .orElse(ExpectedType.ANY),
              call.lastCall()
                  .filter(last ->
                      isFuture(ExpectedType.parse(last.substring(last.indexOf(')') + 1), owner)
                          .raw()))
                  .map(last -> last.substring(0, last.indexOf('(')))
                  .orElse(null)))
          .orElse(UNKNOWN);
    } catch (IOException unreadable) {
      Messages.logUnchecked(owner, unreadable);
      return UNKNOWN;
    }
  }

  private static boolean isFuture(@Nullable Class<?> type) {
    return type != null
        && (FUTURES.contains(type.getName())
            || isFuture(type.getSuperclass())
            || Stream.of(type.getInterfaces()).anyMatch(StepSite::isFuture));
  }
}
