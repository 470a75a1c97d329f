package io.supervised.workflow;

import io.supervised.engine.base.stub.CleanUpCode;
import io.supervised.engine.base.stub.CleanUpCode.Verdict;
import java.io.IOException;
import java.lang.StackWalker.StackFrame;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Where in a workflow's code something happens. All methods from {@code run} to that point count. */
enum Place {
  FORWARD,
  /** In a {@code finally} block, or in the {@code close()} of a resource. */
  CLEAN_UP,
  /** The class file does not tell. */
  UNKNOWN;

  private static final StackWalker STACK =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
  private static final Set<Class<?>> LIBRARY =
      Set.of(Place.class, Cancellation.class, Replay.class, Steps.class);

  private static final ClassValue<Optional<CleanUpCode>> CODE = new ClassValue<>() {
    @Override
    protected Optional<CleanUpCode> computeValue(Class<?> type) {
      try {
        return Optional.of(CleanUpCode.of(type));
      } catch (IOException unreadable) {
        return Optional.empty(); // as for each proxy, so only the direct caller is reported
      }
    }
  };

  /** The place from which this thread has called the replay. */
  static Place ofCaller() {
    List<StackFrame> callers = STACK.walk(frames -> frames
        .dropWhile(frame -> LIBRARY.contains(frame.getDeclaringClass()))
        .takeWhile(frame -> frame.getDeclaringClass() != Replay.class)
        .filter(frame -> frame.getDeclaringClass().getClassLoader() != null)
        .toList());
    Place place = of(callers.stream()
        .flatMap(
            frame -> CODE.get(frame.getDeclaringClass()).map(code -> code.at(frame)).stream()));
    if (place == FORWARD
        && !callers.isEmpty()
        && CODE.get(callers.get(0).getDeclaringClass()).isEmpty()) {
      Messages.logUnknownCleanUps(callers.get(0).getDeclaringClass());
      return UNKNOWN;
    }
    return place;
  }

  /** The place at which an exception was created, which is also unknown if it has no stack trace. */
  static Place of(Throwable thrown, Class<?> workflow) {
    StackTraceElement[] trace = thrown.getStackTrace();
    if (trace.length == 0) {
      return UNKNOWN;
    }
    return of(Stream.of(trace)
        .takeWhile(frame -> !frame.getClassName().equals(RunDriver.class.getName()))
        .flatMap(frame -> codeOf(frame, workflow).map(code -> code.at(frame)).stream()));
  }

  private static Place of(Stream<Verdict> frames) {
    return switch (frames.max(Comparator.naturalOrder()).orElse(Verdict.NO)) {
      case NO -> FORWARD;
      case MAYBE -> UNKNOWN;
      case YES -> CLEAN_UP;
    };
  }

  private static Optional<CleanUpCode> codeOf(StackTraceElement frame, Class<?> workflow) {
    try {
      Class<?> type = Class.forName(frame.getClassName(), false, workflow.getClassLoader());
      return type.getClassLoader() == null ? Optional.empty() : CODE.get(type);
    } catch (ClassNotFoundException ofContainer) {
      return Optional.empty();
    }
  }
}
