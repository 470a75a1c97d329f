package io.supervised.workflow;

import io.supervised.engine.base.stub.DiscardedFutures;
import io.supervised.engine.base.stub.LambdaCall;
import java.io.IOException;
import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * What the compiler knew of a step whose body is an object of a class, or a lambda or method reference that is written in
 * the call to {@link Steps}.
 *
 * @param result the type of the local variable that gets the result
 * @param discarded the first call whose future the body discards, and its place, unless its method accepts that
 * @param unreadable the class whose file could not be read and the cause, unless the step's method accepts that
 */
record StepSite(
    ExpectedType result,
    @Nullable String discarded,
    @Nullable String unreadable) {

  private static final StepSite UNKNOWN = new StepSite(ExpectedType.ANY, null, null);
  private static final Set<Class<?>> LIBRARY =
      Set.of(StepSite.class, StepAttempts.class, Replay.class, Steps.class);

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
      site = read(
          StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
              .walk(frames -> frames
                  .filter(frame -> !LIBRARY.contains(frame.getDeclaringClass()))
                  .findFirst())
              .orElseThrow(),
          body.getClass());
      known.set(site);
    }
    return site;
  }

  private static StepSite read(StackFrame caller, Class<?> body) {
    Class<?> owner =
        body.isSynthetic() || Proxy.isProxyClass(body) ? caller.getDeclaringClass() : body;
    try {
      Optional<LambdaCall> call = owner == body
          ? Optional.of(new LambdaCall(Optional.empty(), DiscardedFutures.inMethods(body, "run")))
          : LambdaCall.at(caller, "io/supervised/workflow/Steps\\.(call|run|unit)\\(.*");
      return call.map(found -> new StepSite(
              found
                  .resultType()
                  .map(type -> ExpectedType.parse(type, owner))
                  .orElse(ExpectedType.ANY),
              found.discarded().stream()
                  .filter(each ->
                      !Acceptance.DISCARDED_FUTURE.isIn(owner, each.place().getMethodName())
                          && !Acceptance.DISCARDED_FUTURE.isIn(caller))
                  .map(each -> each.called() + "() at " + each.place())
                  .findFirst()
                  .orElse(null),
              null))
          .orElse(UNKNOWN);
    } catch (IOException unreadable) {
      return Acceptance.UNREADABLE_CLASS.isIn(caller)
          ? UNKNOWN
          : new StepSite(ExpectedType.ANY, null, owner.getName() + " (" + unreadable + ")");
    }
  }
}
