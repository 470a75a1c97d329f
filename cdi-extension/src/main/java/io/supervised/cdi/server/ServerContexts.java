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
   * Returns an executor that runs tasks on its caller's thread, each in its own copy of the contexts that the current thread has at this
   * point; empty if the server has no context service.
   */
  @SuppressWarnings("BanJNDI") // the name is a constant of the specification
  static Optional<Executor> ofThisThread() {
    try {
      return new InitialContext().lookup(NAME) instanceof ContextService service
          ? Optional.of(copying(service))
          : Optional.empty();
    } catch (NamingException | RuntimeException notThere) {
      ExtensionLog.LOG.tracef(notThere, "no %s", NAME);
      return Optional.empty();
    }
  }

  /** Whether the current thread has the JNDI names of a component. */
  @SuppressWarnings("BanJNDI") // the name is a constant of the specification
  static boolean hasComponent() {
    try {
      return new InitialContext().lookup("java:comp/env") != null;
    } catch (NamingException | RuntimeException notThere) {
      ExtensionLog.LOG.trace("no java:comp/env", notThere);
      return false;
    }
  }

  /**
   * No task runs in the original, because a server may keep state in a contextual proxy. Payara keeps the entity managers there that are used
   * outside transactions, and closes them after each invocation.
   */
  private static Executor copying(ContextService service) {
    Executor original = capture(service);
    return task -> {
      Executor[] copy = new Executor[1];
      original.execute(() -> copy[0] = capture(service));
      copy[0].execute(task);
    };
  }

  private static Executor capture(ContextService service) {
    return service.createContextualProxy((Executor) Runnable::run, Executor.class);
  }

  /** Marks a task as long-running for its executor. */
  static Runnable longRunning(Runnable task) {
    return ManagedExecutors.managedTask(task, Map.of(ManagedTask.LONGRUNNING_HINT, "true"), null);
  }
}
