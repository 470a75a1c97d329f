package io.supervised.cdi.server;

import io.supervised.cdi.config.ExecutorLookup;
import io.supervised.engine.child.executor.ServerExecutor;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/**
 * Looks up executors of the server in JNDI. Tasks are submitted within the application's contexts, which propagate to the tasks: the
 * submitting thread may have other contexts, or none.
 */
public final class ServerExecutors implements ExecutorLookup {

  private final ApplicationContexts contexts;

  public ServerExecutors(ApplicationContexts contexts) {
    this.contexts = contexts;
  }

  @Override
  @SuppressWarnings("BanJNDI") // the name is the application's own configuration
  public ServerExecutor find(String name) {
    try {
      Object found = new InitialContext().lookup(name);
      if (found instanceof ExecutorService executor) {
        return serverExecutor(name, executor);
      }
      throw new IllegalArgumentException("a " + found.getClass().getName());
    } catch (NamingException notThere) {
      throw new IllegalArgumentException("nothing: " + notThere, notThere);
    }
  }

  private ServerExecutor serverExecutor(String name, Executor executor) {
    return new ServerExecutor(
        name,
        task -> contexts.execute(() -> executor.execute(contexts.inherited(task))),
        loop -> contexts.execute(() -> executor.execute(marked(contexts.inherited(loop)))));
  }

  private static Runnable marked(Runnable loop) {
    try {
      return ServerContexts.longRunning(loop);
    } catch (LinkageError noConcurrency) {
      return loop;
    }
  }
}
