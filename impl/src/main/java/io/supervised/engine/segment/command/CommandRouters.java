package io.supervised.engine.segment.command;

import io.supervised.engine.base.thread.Batch;
import io.supervised.engine.call.CallRouter;
import io.supervised.engine.call.ChildReference;
import io.supervised.engine.segment.Registrar;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Chooses the thread on which a command to a {@link Registrar} completes. Thread-safe. */
public final class CommandRouters implements ChildReference.RouterProvider {

  private final CallRouter usual;

  /** Completes on the thread that delivers the reply, which saves a thread switch. */
  private final CallRouter brief;

  /** {@code callbacks} never rejects a task and never blocks. */
  public CommandRouters(CallRouter router, Executor callbacks) {
    this.usual = router.completingOn(callbacks);
    this.brief = router.completingOn(completion -> {
      if (!Batch.runAtEnd(completion)) {
        callbacks.execute(completion);
      }
    });
  }

  @Override
  public CallRouter routerFor(String registrar) {
    return usual;
  }

  @Override
  public CallRouter routerFor(
      String registrar, Class<?> type, @Nullable Method method, @Nullable Duration within) {
    return method != null && Registrar.BRIEF.contains(method.getName()) ? brief : usual;
  }
}
