package io.supervised.cdi;

import io.supervised.cdi.log.ExtensionLog;
import org.jspecify.annotations.Nullable;

/**
 * Shuts the node down gracefully when the JVM is asked to exit, as by SIGTERM, before the container has stopped it: not every Java SE
 * container handles that. Applies only if this library is on the JVM's class path; a server, which has its own class loaders for
 * applications, stops the application first. Thread-safe.
 */
final class EndOfProcess {

  private final Runnable stop;
  private @Nullable Thread hook;

  EndOfProcess(Runnable stop) {
    this.stop = stop;
  }

  @SuppressWarnings("ReferenceEquality")
  synchronized void await() {
    if (hook != null || EndOfProcess.class.getClassLoader() != ClassLoader.getSystemClassLoader()) {
      return;
    }
    Thread ending = new Thread(stop, "supervised-end-of-process");
    try {
      Runtime.getRuntime().addShutdownHook(ending);
      hook = ending;
    } catch (IllegalStateException endsAlready) {
      ExtensionLog.LOG.trace("the JVM is already shutting down", endsAlready);
    }
  }

  /** Removes the shutdown hook once the node has stopped. */
  synchronized void forget() {
    Thread waiting = hook;
    hook = null;
    if (waiting == null) {
      return;
    }
    try {
      Runtime.getRuntime().removeShutdownHook(waiting);
    } catch (IllegalStateException endsAlready) {
      ExtensionLog.LOG.trace("the JVM is already shutting down", endsAlready);
    }
  }
}
