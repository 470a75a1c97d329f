package io.supervised.engine.base.thread;

/** Marks the code that serves a request of the admin endpoint. Its token authorizes that code, so it needs no roles. */
public final class OperatorScope {

  private static final TaskLocal<Boolean> ACTIVE = new TaskLocal<>();

  private OperatorScope() {}

  public static <V, X extends Exception> V run(TaskLocal.Block<V, X, X> request) throws X {
    return ACTIVE.with(true, request);
  }

  public static boolean isActive() {
    return ACTIVE.get() != null;
  }
}
