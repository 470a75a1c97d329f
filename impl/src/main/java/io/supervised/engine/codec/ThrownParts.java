package io.supervised.engine.codec;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The properties of a throwable, with fallbacks for accessors that throw.
 *
 * @param typeName its class
 * @param message its message
 * @param shortMessage the message, truncated if necessary
 * @param frames its stack trace
 * @param cause its cause, never the throwable itself
 * @param suppressed its suppressed exceptions
 */
record ThrownParts(
    String typeName,
    @Nullable String message,
    @Nullable String shortMessage,
    List<StackTraceElement> frames,
    @Nullable Throwable cause,
    List<Throwable> suppressed) {

  static ThrownParts of(Throwable thrown, int maxChars) {
    String message = attempt(thrown::getMessage, "(message unavailable)");
    return new ThrownParts(
        shortened(thrown.getClass().getName(), 500),
        message,
        message == null ? null : shortened(message, maxChars),
        attempt(() -> List.of(thrown.getStackTrace()), List.of()),
        attempt(() -> causeOf(thrown), null),
        List.of(thrown.getSuppressed()));
  }

  private static @Nullable Throwable causeOf(Throwable thrown) {
    Throwable cause = thrown.getCause();
    return cause == thrown ? null : cause;
  }

  private static <T extends @Nullable Object> T attempt(Supplier<T> method, T otherwise) {
    try {
      return method.get();
    } catch (RuntimeException | LinkageError | StackOverflowError failure) {
      return otherwise;
    }
  }

  private static String shortened(String text, int maxChars) {
    int rest = text.length() - maxChars;
    return rest <= 0 ? text : text.substring(0, maxChars) + "... (" + rest + " characters more)";
  }
}
