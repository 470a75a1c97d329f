package io.supervised.engine.child.executor;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ThreadKindTest {

  private static final int JAVA = Runtime.version().feature();

  @ParameterizedTest
  @EnumSource
  void threads_have_their_name_and_the_loader_of_the_application(ThreadKind kind) {
    CompletableFuture<ClassLoader> seen = new CompletableFuture<>();
    ClassLoader loader = new ClassLoader("application", null) {};
    Thread thread = kind.maker(loader)
        .make("worker-1", () -> seen.complete(Thread.currentThread().getContextClassLoader()));
    assertThat(thread.getName()).isEqualTo("worker-1");
    assertThat(thread.isDaemon()).isTrue();
    thread.start();
    assertThat(seen.join()).isSameAs(loader);
  }

  @Test
  void auto_uses_virtual_threads_if_monitors_do_not_pin_them() throws Exception {
    assertThat(isVirtual(ThreadKind.AUTO)).isEqualTo(JAVA >= 24);
    assertThat(isVirtual(ThreadKind.PLATFORM)).isFalse();
    assertThat(ThreadKind.VIRTUAL.isAvailable()).isEqualTo(JAVA >= 21);
  }

  @Test
  void auto_uses_virtual_threads_only_if_all_loaders_are_parallel_capable() throws Exception {
    assertThat(isVirtual(ThreadKind.AUTO, new ParallelLoader(new ParallelLoader(null))))
        .isEqualTo(JAVA >= 24);
    assertThat(isVirtual(ThreadKind.AUTO, new ParallelLoader(new SerialLoader())))
        .isFalse();
    assertThat(isVirtual(ThreadKind.VIRTUAL, new SerialLoader())).isEqualTo(JAVA >= 21);
  }

  /** The JVM pins a virtual thread while it loads a class for it, but not one that calls the loader itself. */
  @Test
  void threads_that_wait_for_a_loader_do_not_keep_its_holder_from_running() {
    SerialLoader loader = new SerialLoader();
    ThreadKind.ThreadMaker maker = ThreadKind.AUTO.maker(loader);
    List<FutureTask<Class<?>>> loads = new ArrayList<>();
    loads.add(new FutureTask<>(() -> loader.loadClass("java.util.BitSet")));
    maker.make("holder", loads.get(0)).start();
    assertThat(loader.entered).succeedsWithin(SOON);
    for (int carrier = 0; carrier < Runtime.getRuntime().availableProcessors(); carrier++) {
      FutureTask<Class<?>> load =
          new FutureTask<>(() -> Class.forName("java.util.Stack", false, loader));
      loads.add(load);
      Thread waiting = maker.make("waiting", load);
      waiting.start();
      await().atMost(SOON).until(() -> waiting.getState() == Thread.State.BLOCKED);
    }

    loader.released.complete(null);

    assertThat(loads).allSatisfy(load -> assertThat(load).succeedsWithin(SOON));
  }

  @Test
  void virtual_threads_are_used_if_requested_and_available() throws Exception {
    assumeTrue(JAVA >= 21, "this JVM has no virtual threads");
    assertThat(isVirtual(ThreadKind.VIRTUAL)).isTrue();
  }

  @Test
  void starts_use_platform_threads_unless_virtual_threads_are_requested() {
    assertThat(ThreadKind.AUTO.ofStarts()).isEqualTo(ThreadKind.PLATFORM);
    assertThat(ThreadKind.VIRTUAL.ofStarts()).isEqualTo(ThreadKind.VIRTUAL);
  }

  private static boolean isVirtual(ThreadKind kind) throws Exception {
    return isVirtual(kind, ThreadKindTest.class.getClassLoader());
  }

  private static boolean isVirtual(ThreadKind kind, ClassLoader loader) throws Exception {
    Thread thread = kind.maker(loader).make("any", () -> {});
    if (JAVA < 21) {
      return false;
    }
    Method isVirtualMethod = Thread.class.getMethod("isVirtual");
    return (boolean) isVirtualMethod.invoke(thread);
  }

  /** Has one lock for all classes, as the loaders of Payara do, and keeps it until it is released. */
  private static final class SerialLoader extends ClassLoader {
    final CompletableFuture<Void> entered = new CompletableFuture<>();
    final CompletableFuture<Void> released = new CompletableFuture<>();

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      entered.complete(null);
      released.join();
      return super.loadClass(name, resolve);
    }
  }

  private static final class ParallelLoader extends ClassLoader {
    static {
      registerAsParallelCapable();
    }

    ParallelLoader(ClassLoader parent) {
      super(parent);
    }
  }
}
