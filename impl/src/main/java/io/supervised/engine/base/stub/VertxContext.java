package io.supervised.engine.base.stub;

import io.supervised.engine.base.failure.Unchecked;
import io.supervised.engine.base.thread.Futures;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Completes a stage on the Vert.x context of the thread that asks for it. Uses reflection, because Vert.x is the application's. */
final class VertxContext {

  private static final @Nullable VertxContext INSTANCE = find();

  private final Class<?> handler;
  private final Method current;
  private final Method isOnEventLoop;
  private final Method runOnContext;

  private VertxContext() throws ReflectiveOperationException {
    Class<?> context = Class.forName("io.vertx.core.Context");
    handler = Class.forName("io.vertx.core.Handler");
    current = Class.forName("io.vertx.core.Vertx").getMethod("currentContext");
    isOnEventLoop = context.getMethod("isOnEventLoopThread");
    runOnContext = context.getMethod("runOnContext", handler);
  }

  private static @Nullable VertxContext find() {
    try {
      return new VertxContext();
    } catch (ReflectiveOperationException noVertx) {
      return null;
    }
  }

  /** Returns the supplied stage if the thread has no context. Cancelling the result cancels that stage. */
  static CompletionStage<?> completingOnCurrent(Supplier<CompletionStage<?>> supplier) {
    Executor context = INSTANCE == null ? null : INSTANCE.ofThisThread();
    CompletionStage<?> stage = supplier.get();
    if (context == null) {
      return stage;
    }
    CompletableFuture<@Nullable Object> result = new CompletableFuture<>();
    var _ = stage.whenComplete((value, failure) -> {
      try {
        context.execute(() -> Futures.complete(result, value, failure));
      } catch (RuntimeException | LinkageError closed) {
        result.completeExceptionally(closed);
      }
    });
    var _ = result.whenComplete((value, failure) -> {
      if (result.isCancelled()) {
        stage.toCompletableFuture().cancel(false);
      }
    });
    return result;
  }

  /**
   * A subscriber on a worker thread may block its context, and may have blocking operators. Its context is therefore applied to the thread
   * that completes the stage.
   */
  private @Nullable Executor ofThisThread() {
    Object context = invoke(current, null);
    if (context == null) {
      return null;
    } else if (Boolean.TRUE.equals(invoke(isOnEventLoop, null))) {
      return task -> invoke(runOnContext, context, asHandler(task));
    }
    Method dispatch = AsyncTypes.methodOf(context.getClass(), "dispatch", Runnable.class);
    return task -> invoke(dispatch, context, task);
  }

  private Object asHandler(Runnable task) {
    return Proxy.newProxyInstance(
        handler.getClassLoader(), new Class<?>[] {handler}, (proxy, method, arguments) -> {
          if (method.getDeclaringClass() == Object.class) {
            return method.invoke(task, arguments);
          }
          task.run();
          return null;
        });
  }

  private static @Nullable Object invoke(
      Method method, @Nullable Object target, Object... arguments) {
    return Unchecked.call(() -> method.invoke(target, arguments));
  }
}
