package io.supervised.engine.child;

import org.jspecify.annotations.Nullable;

/** A thread's stack trace as a throwable, for log messages. */
public final class StackOf extends Throwable {

  private static final long serialVersionUID = 1L;

  private StackOf(Thread thread) {
    super("thread '" + thread.getName() + "' is executing here", null, false, true);
    setStackTrace(thread.getStackTrace());
  }

  public static StackOf thread(Thread thread) {
    return new StackOf(thread);
  }

  /** The outermost method of the class on the thread's stack; a question mark if there is none. */
  public static String method(Thread thread, Class<?> type) {
    String method = "?";
    for (StackTraceElement frame : thread.getStackTrace()) { // the innermost first
      if (isOf(frame, type)) {
        method = frame.getMethodName();
      }
    }
    return method;
  }

  private static boolean isOf(StackTraceElement frame, @Nullable Class<?> type) {
    return type != null
        && (frame.getClassName().equals(type.getName()) || isOf(frame, type.getSuperclass()));
  }
}
