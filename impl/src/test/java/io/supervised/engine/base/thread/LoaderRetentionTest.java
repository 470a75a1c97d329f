package io.supervised.engine.base.thread;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.base.stub.ClassCache;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs code in a class loader of its own, as a server does, and keeps its result. */
class LoaderRetentionTest {

  public static final class EndedThread implements Callable<Object> {
    @Override
    public Object call() {
      Thread thread =
          DaemonThreads.factory("ended", getClass().getClassLoader()).newThread(() -> {});
      thread.start();
      return thread;
    }
  }

  public static final class ExpiredTimeout implements Callable<Object> {
    @Override
    public CompletableFuture<String> call() {
      return Timeouts.orElse(new CompletableFuture<>(), "late", 1);
    }
  }

  public static final class UnusedTimeout implements Callable<Object> {
    @Override
    public Object call() {
      return Timeouts.orElse(new CompletableFuture<>(), "late", 3_600_000).complete("early");
    }
  }

  public static final class CachedJdkClass implements Callable<Object> {
    private static final ClassCache<Object> CACHE = new ClassCache<>(type -> new CachedJdkClass());

    @Override
    public Object call() {
      return CACHE.get(String.class).toString();
    }
  }

  @ParameterizedTest
  @ValueSource(
      classes = {EndedThread.class, ExpiredTimeout.class, UnusedTimeout.class, CachedJdkClass.class
      })
  void the_class_loader_is_collected(Class<?> application) throws Exception {
    Undeployed undeployed = run(application);
    await().atMost(SOON).pollInterval(Duration.ofMillis(300)).until(() -> {
      System.gc();
      return undeployed.loader().refersTo(null);
    });
    assertThat(undeployed.result()).isNotNull();
  }

  @Test
  void the_failure_of_a_thread_reaches_its_handler() throws InterruptedException {
    Error failure = new Error();
    CompletableFuture<Throwable> handled = new CompletableFuture<>();
    Thread thread = DaemonThreads.create(
        () -> {
          throw failure;
        },
        "failing");
    thread.setUncaughtExceptionHandler((failed, thrown) -> handled.complete(thrown));
    thread.start();
    thread.join();
    assertThat(handled).isCompletedWithValue(failure);
  }

  private record Undeployed(Reference<ClassLoader> loader, Object result) {}

  private static Undeployed run(Class<?> application) throws Exception {
    URL[] path = Stream.of(application, Timeouts.class)
        .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
        .toArray(URL[]::new);
    try (URLClassLoader loader = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())) {
      Object code = loader.loadClass(application.getName()).getConstructor().newInstance();
      return new Undeployed(new WeakReference<>(loader), ((Callable<?>) code).call());
    }
  }
}
