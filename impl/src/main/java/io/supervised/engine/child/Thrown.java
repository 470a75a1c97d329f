package io.supervised.engine.child;

import io.supervised.engine.base.failure.ApplicationFrames;
import io.supervised.engine.child.log.ChildLog;
import java.io.PrintWriter;
import java.io.Writer;

/** Formats the exceptions of children defensively, because the methods of an exception may themselves throw. */
public final class Thrown {

  private static final int MAX_LENGTH = 500;
  private static final int MAX_CAUSES = 100; // causes may form a cycle

  private Thrown() {}

  /** Class and message of its innermost cause, at most 500 characters: the outer exceptions are often wrappers of the container. */
  public static String text(Throwable thrown) {
    String text = safeToString(innermost(thrown));
    return text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH - 1) + "…" : text;
  }

  private static Throwable innermost(Throwable thrown) {
    Throwable found = thrown;
    try {
      for (int depth = 0; depth < MAX_CAUSES; depth++) {
        Throwable cause = found.getCause();
        if (cause == null || cause instanceof StackOf) {
          return found;
        }
        found = cause;
      }
    } catch (RuntimeException | Error broken) {
      return found;
    }
    return thrown;
  }

  private static String safeToString(Throwable thrown) {
    try {
      return String.valueOf(thrown);
    } catch (RuntimeException | Error broken) {
      return thrown.getClass().getName();
    }
  }

  /** Returns the exception as the log shows it, or a substitute if it cannot be printed. Its stack trace stays complete only at the debug level. */
  public static Throwable printable(Throwable thrown) {
    try {
      thrown.printStackTrace(new PrintWriter(Writer.nullWriter()));
      return ChildLog.LOG.isDebugEnabled() ? thrown : ApplicationFrames.first(thrown);
    } catch (RuntimeException | Error broken) {
      return new Unprintable(thrown.getClass().getName(), broken.getStackTrace());
    }
  }

  /** Replaces an exception that cannot be printed. */
  private static final class Unprintable extends Exception {

    private static final long serialVersionUID = 1L;

    Unprintable(String type, StackTraceElement[] where) {
      super(
          type + ", which cannot be printed; the stack trace shows where printing failed",
          null,
          false,
          true);
      setStackTrace(where);
    }
  }
}
