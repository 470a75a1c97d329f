package io.supervised.workflow;

import io.supervised.engine.base.stub.CleanUpCode;
import io.supervised.engine.base.stub.CleanUpCode.Caught;
import io.supervised.engine.base.stub.CleanUpCode.Point;
import io.supervised.engine.base.stub.CleanUpCode.Verdict;
import java.io.IOException;
import java.lang.StackWalker.StackFrame;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
      Set.of(Place.class, SkippedHandlers.class, Cancellation.class, Replay.class, Steps.class);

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

  /** A frame in a class that has exception handlers. */
  private record Site(CleanUpCode code, Point point) {
    Verdict verdict() {
      return code.at(point);
    }
  }

  /** The place from which this thread has called the replay. */
  static Place ofCaller() {
    List<StackFrame> callers = callers();
    Place place = of(sitesOf(callers));
    Class<?> caller = callers.stream()
        .<Class<?>>map(StackFrame::getDeclaringClass)
        .filter(type -> type.getClassLoader() != null)
        .findFirst()
        .orElse(null);
    if (caller != null
        && (place == UNKNOWN || (place == FORWARD && CODE.get(caller).isEmpty()))) {
      Messages.logUnknownCleanUps(caller);
      return UNKNOWN;
    }
    return place;
  }

  /** Whether the first handler of a step's failure on this thread is outside every clean-up. */
  static boolean isFailureCaughtOutsideCleanUp() {
    List<Site> sites = sitesOf(callers());
    for (int at = 0; at < sites.size(); at++) {
      Caught caught = sites.get(at).code.caughtAt(sites.get(at).point, WorkflowFailure.class);
      if (caught != Caught.NOWHERE) {
        return caught == Caught.OUTSIDE_CLEAN_UP
            && of(sites.subList(at + 1, sites.size())) == FORWARD;
      }
    }
    return false;
  }

  /** The frames from the operation that this thread has called up to {@code run}. */
  static List<StackFrame> callers() {
    return STACK.walk(frames -> frames
        .dropWhile(frame -> LIBRARY.contains(frame.getDeclaringClass()))
        .takeWhile(frame -> frame.getDeclaringClass() != Replay.class)
        .toList());
  }

  private static List<Site> sitesOf(List<StackFrame> frames) {
    List<Site> sites = new ArrayList<>();
    for (int at = 0; at < frames.size(); at++) {
      StackFrame frame = frames.get(at);
      CleanUpCode code = codeOf(frame.getDeclaringClass()).orElse(null);
      if (code != null) { // the line of a frame is costly
        String callee = at == 0
            ? ""
            : calleeOf(frames.get(at - 1).getClassName(), frames.get(at - 1).getMethodName());
        sites.add(new Site(
            code,
            new Point(
                frame.getMethodName(), frame.getLineNumber(), frame.getByteCodeIndex(), callee)));
      }
    }
    return sites;
  }

  private static String calleeOf(String type, String method) {
    return method.equals("<init>") ? type : method;
  }

  /** The place at which an exception was created, which is also unknown if it has no stack trace. */
  static Place of(Throwable thrown, Class<?> workflow) {
    StackTraceElement[] trace = thrown.getStackTrace();
    if (trace.length == 0) {
      return UNKNOWN;
    }
    List<Site> sites = new ArrayList<>();
    String callee = thrown.getClass().getName();
    for (StackTraceElement frame : trace) {
      if (frame.getClassName().equals(RunDriver.class.getName())) {
        break;
      }
      Point point = new Point(frame.getMethodName(), frame.getLineNumber(), -1, callee);
      codeOf(frame, workflow).ifPresent(code -> sites.add(new Site(code, point)));
      callee = calleeOf(frame.getClassName(), frame.getMethodName());
    }
    return of(sites);
  }

  private static Place of(List<Site> sites) {
    return switch (sites.stream()
        .map(Site::verdict)
        .max(Comparator.naturalOrder())
        .orElse(Verdict.NO)) {
      case NO -> FORWARD;
      case MAYBE -> UNKNOWN;
      case YES -> CLEAN_UP;
    };
  }

  private static Optional<CleanUpCode> codeOf(Class<?> type) {
    return type.getClassLoader() == null
        ? Optional.empty()
        : CODE.get(type).filter(CleanUpCode::hasHandlers);
  }

  private static Optional<CleanUpCode> codeOf(StackTraceElement frame, Class<?> workflow) {
    try {
      return codeOf(Class.forName(frame.getClassName(), false, workflow.getClassLoader()));
    } catch (ClassNotFoundException ofContainer) {
      return Optional.empty();
    }
  }
}
