package io.supervised.cdi.server;

import io.supervised.cdi.log.ExtensionLog;
import io.supervised.engine.base.thread.DaemonThreads;
import jakarta.enterprise.concurrent.ContextService;
import jakarta.enterprise.concurrent.ManagedExecutors;
import jakarta.enterprise.concurrent.ManagedTask;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;

/** The only class that needs Jakarta Concurrency, which a runtime may lack. */
final class ServerContexts {

  private static final String NAME = "java:comp/DefaultContextService";

  /** Open Liberty would otherwise block every child until the web module has started, whose listener may wait for that child. */
  private static final Map<String, String> WITHOUT_WAITING =
      Map.of("com.ibm.ws.concurrent.REQUIRE_AVAILABLE_APP", "false");

  private ServerContexts() {}

  /**
   * Returns an executor that runs tasks on its caller's thread, each in its own copy of the contexts that the current thread has at this
   * point; empty if the server has no context service.
   */
  static Optional<Executor> ofThisThread() {
    try {
      return service().map(ServerContexts::copying);
    } catch (RuntimeException refused) {
      ExtensionLog.LOG.tracef(refused, "%s captures no contexts", NAME);
      return Optional.empty();
    }
  }

  /** Returns a condition that holds once Open Liberty has started the module of this thread, with its listeners; elsewhere, at once. */
  static BooleanSupplier endOfStart() {
    ContextService service = service().filter(ServerContexts::isLiberty).orElse(null);
    if (service == null) {
      return () -> true;
    }
    Executor waiting = capture(service, null);
    AtomicBoolean ended = new AtomicBoolean();
    Runnable probe = () -> {
      try {
        waiting.execute(() -> {});
      } catch (RuntimeException refused) {
        ExtensionLog.LOG.debug("the server refuses the application's contexts", refused);
      } finally {
        ended.set(true);
      }
    };
    DaemonThreads.create(probe, "supervised-module-start").start();
    return ended::get;
  }

  private static boolean isLiberty(ContextService service) {
    return service.getClass().getName().startsWith("com.ibm.");
  }

  @SuppressWarnings("BanJNDI") // the name is a constant of the specification
  private static Optional<ContextService> service() {
    try {
      return new InitialContext().lookup(NAME) instanceof ContextService service
          ? Optional.of(service)
          : Optional.empty();
    } catch (NamingException | RuntimeException notThere) {
      ExtensionLog.LOG.tracef(notThere, "no %s", NAME);
      return Optional.empty();
    }
  }

  /** Whether the current thread has the JNDI names of a component. */
  static boolean hasComponent() {
    return find("java:comp/env").isPresent();
  }

  /** Empty unless the current thread has the JNDI names of a module. */
  static Optional<String> moduleName() {
    return find("java:module/ModuleName").map(Object::toString);
  }

  @SuppressWarnings("BanJNDI") // the names are constants of the specification
  private static Optional<Object> find(String name) {
    try {
      return Optional.ofNullable(new InitialContext().lookup(name));
    } catch (NamingException | RuntimeException notThere) {
      ExtensionLog.LOG.tracef(notThere, "no %s", name);
      return Optional.empty();
    }
  }

  /**
   * No task runs in the original, because a server may keep state in a contextual proxy. Payara keeps the entity managers there that are used
   * outside transactions, and closes them after each invocation.
   */
  private static Executor copying(ContextService service) {
    Map<String, String> properties = isLiberty(service) ? WITHOUT_WAITING : null;
    Executor original = capture(service, properties);
    return task -> {
      Executor[] copy = new Executor[1];
      original.execute(() -> copy[0] = capture(service, properties));
      copy[0].execute(task);
    };
  }

  private static Executor capture(
      ContextService service, @Nullable Map<String, String> properties) {
    return service.createContextualProxy((Executor) Runnable::run, properties, Executor.class);
  }

  /** Marks a task as long-running for its executor. */
  static Runnable longRunning(Runnable task) {
    return ManagedExecutors.managedTask(task, Map.of(ManagedTask.LONGRUNNING_HINT, "true"), null);
  }
}
