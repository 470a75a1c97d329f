package io.supervised.cdi.server;

import io.supervised.cdi.log.ExtensionLog;
import jakarta.enterprise.concurrent.ContextService;
import jakarta.enterprise.concurrent.ManagedExecutors;
import jakarta.enterprise.concurrent.ManagedTask;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** The only class that needs Jakarta Concurrency, which a runtime may lack. */
final class ServerContexts {

  private static final String NAME = "java:comp/DefaultContextService";

  private ServerContexts() {}

  /**
   * Returns an executor that runs tasks on its caller's thread, in the contexts that the current thread has at this point; empty if the
   * server has no context service.
   */
  @SuppressWarnings("BanJNDI") // the name is a constant of the specification
  static Optional<Executor> ofThisThread() {
    try {
      return new InitialContext().lookup(NAME) instanceof ContextService service
          ? Optional.of(service.createContextualProxy((Executor) Runnable::run, Executor.class))
          : Optional.empty();
    } catch (NamingException | RuntimeException notThere) {
      ExtensionLog.LOG.tracef(notThere, "no %s", NAME);
      return Optional.empty();
    }
  }

  /** Marks a task as long-running for its executor. */
  static Runnable longRunning(Runnable task) {
    return ManagedExecutors.managedTask(task, Map.of(ManagedTask.LONGRUNNING_HINT, "true"), null);
  }
}
