package io.supervised.job;

import io.supervised.job.core.Failure;
import io.supervised.spi.Failures;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes the exception of an attempt for the history of its job. A trace has no message, so the attempts of a job usually
 * share it.
 *
 * @param application the prefix of the classes whose frames it retains
 */
record FailureTraces(String application) {

  private static final int MAX_LENGTH = 3_000;
  private static final int MOST_EXCEPTIONS = 3;
  private static final int FIRST_FRAMES = 3;

  /** The application is what shares the first two names of the handler's package. */
  static FailureTraces of(Class<?> handler) {
    return new FailureTraces(
        Stream.of(handler.getPackageName().split("\\.")).limit(2).collect(Collectors.joining(".")));
  }

  /** Failures have one cause if their exceptions have the same classes and origins, whatever their messages are. */
  Failure describe(String text, Throwable printable) {
    String kind = chainOf(printable).stream()
        .map(each -> each.getClass().getName() + " "
            + Stream.of(each.getStackTrace()).findFirst() + " "
            + Stream.of(each.getStackTrace()).filter(this::isOfApplication).findFirst())
        .collect(Collectors.joining("\n"));
    return Failure.of(text, kind, traceOf(printable));
  }

  /** The outermost exception and the innermost ones. */
  private static List<Throwable> chainOf(Throwable printable) {
    List<Throwable> chain = new ArrayList<>(Failures.withCauses(printable).toList());
    chain.subList(1, Math.max(1, chain.size() - MOST_EXCEPTIONS + 1)).clear();
    return chain;
  }

  private boolean isOfApplication(StackTraceElement frame) {
    return frame.getClassName().startsWith(application);
  }

  String traceOf(Throwable printable) {
    List<Throwable> chain = chainOf(printable);
    String separator = "\nCaused by: ";
    return chain.stream()
        .map(each -> linesOf(each, MAX_LENGTH / chain.size() - separator.length()))
        .collect(Collectors.joining(separator));
  }

  private String linesOf(Throwable exception, int room) {
    StringBuilder lines = new StringBuilder(exception.getClass().getName());
    StackTraceElement[] frames = exception.getStackTrace();
    for (int at = 0, shown = -1; at < frames.length && lines.length() <= room; at++) {
      if (at < FIRST_FRAMES || isOfApplication(frames[at])) {
        lines.append(at == shown + 1 ? "" : "\n  ...").append("\n  at ").append(frames[at]);
        shown = at;
      }
    }
    int lastBreak = lines.lastIndexOf("\n", room);
    return lines.substring(
        0, lines.length() <= room ? lines.length() : lastBreak < 0 ? room : lastBreak);
  }
}
