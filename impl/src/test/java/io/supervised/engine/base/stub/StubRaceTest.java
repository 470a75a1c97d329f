package io.supervised.engine.base.stub;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several threads request the first stub of a class concurrently. */
class StubRaceTest {

  private static final int THREADS = 8;

  @TempDir
  Path folder;

  @Test
  void threads_that_define_the_stub_class_concurrently_share_one_class() throws Exception {
    CompiledClasses classes = CompiledClasses.into(folder, "Cart.java", """
        package shop;
        public class Cart implements java.util.function.Supplier<String> {
          @Override public String get() { return "real"; }
        }
        """);
    try (BarrierClassLoader loader = new BarrierClassLoader(classes)) {
      Class<?> bean = loader.loadClass("shop.Cart");
      Set<Class<?>> generated = new HashSet<>();
      for (Object stub :
          concurrently(() -> StubClass.of(bean).create(RecordingHandler.with("routed")))) {
        generated.add(stub.getClass());
        assertThat(((Supplier<?>) stub).get()).isEqualTo("routed");
      }
      assertThat(loader.missed).as("threads that went on to define the class").hasValue(THREADS);
      assertThat(generated).hasSize(1);
    }
  }

  private static List<Object> concurrently(Callable<Object> action) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    try {
      List<Object> results = new ArrayList<>();
      for (Future<Object> result : threads.invokeAll(Collections.nCopies(THREADS, action))) {
        results.add(result.get());
      }
      return results;
    } finally {
      threads.shutdownNow();
    }
  }

  /** Reports the stub class as missing only after all threads have requested it. */
  private static final class BarrierClassLoader extends URLClassLoader {

    static {
      registerAsParallelCapable();
    }

    private final AtomicInteger missed = new AtomicInteger();
    private final CyclicBarrier all = new CyclicBarrier(THREADS);

    BarrierClassLoader(CompiledClasses classes) {
      super(new URL[] {classes.url()}, ClassLoader.getPlatformClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (!name.endsWith(StubBytecode.SUFFIX)) {
        return super.loadClass(name, resolve);
      }
      missed.incrementAndGet();
      try {
        all.await(SOON.toSeconds(), SECONDS);
      } catch (Exception e) {
        throw new AssertionError("the threads did not meet", e);
      }
      throw new ClassNotFoundException(name);
    }
  }
}
