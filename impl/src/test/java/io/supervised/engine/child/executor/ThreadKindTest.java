package io.supervised.engine.child.executor;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ThreadKindTest {

  @ParameterizedTest
  @EnumSource
  void threads_have_their_name_and_the_loader_of_the_application(ThreadKind kind) {
    CompletableFuture<ClassLoader> seen = new CompletableFuture<>();
    ClassLoader loader = new ClassLoader("application", null) {};
    Thread thread = kind.makers(loader)
        .calls()
        .make("worker-1", () -> seen.complete(Thread.currentThread().getContextClassLoader()));
    assertThat(thread.getName()).isEqualTo("worker-1");
    assertThat(thread.isDaemon()).isTrue();
    thread.start();
    assertThat(seen.join()).isSameAs(loader);
  }

  @Test
  void auto_uses_virtual_threads_only_for_further_loops_and_if_nothing_pins_them() {
    ClassLoader parallel = new ParallelLoader(new ParallelLoader(null));
    assertThat(isVirtual(ThreadKind.AUTO.makers(parallel).calls())).isFalse();
    assertThat(isVirtual(ThreadKind.AUTO.makers(parallel).loops())).isFalse();
    assertThat(isVirtual(furtherLoops(ThreadKind.AUTO, parallel))).isTrue();
    assertThat(isVirtual(furtherLoops(ThreadKind.AUTO, new ParallelLoader(new SerialLoader()))))
        .isFalse();
    assertThat(isVirtual(furtherLoops(ThreadKind.PLATFORM, parallel))).isFalse();
  }

  @Test
  void a_loop_that_ends_leaves_its_platform_thread_to_the_next() throws Exception {
    ThreadKind.ThreadMaker loops =
        ThreadKind.AUTO.makers(new ParallelLoader(null)).loops();
    for (int loop = 0; loop < ThreadKind.PLATFORM_LOOPS; loop++) {
      Thread thread = loops.make("short", () -> {});
      thread.start();
      thread.join();
    }
    assertThat(isVirtual(loops)).isFalse();
  }

  /** The JVM pins a virtual thread while it loads a class for it, but not one that calls the loader itself. */
  @Test
  void threads_that_wait_for_a_loader_do_not_keep_its_holder_from_running() {
    SerialLoader loader = new SerialLoader();
    ThreadKind.ThreadMaker maker = furtherLoops(ThreadKind.AUTO, loader);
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
  void virtual_threads_are_used_on_request_but_only_for_calls_and_loops() {
    ThreadKind.Makers makers = ThreadKind.VIRTUAL.makers(new SerialLoader());
    assertThat(isVirtual(makers.calls())).isTrue();
    assertThat(isVirtual(makers.loops())).isTrue();
    assertThat(isVirtual(makers.others())).isFalse();
  }

  /** The maker of loops, once those with platform threads exist. */
  private static ThreadKind.ThreadMaker furtherLoops(ThreadKind kind, ClassLoader loader) {
    ThreadKind.ThreadMaker loops = kind.makers(loader).loops();
    for (int loop = 0; loop < ThreadKind.PLATFORM_LOOPS; loop++) {
      loops.make("first", () -> {});
    }
    return loops;
  }

  private static boolean isVirtual(ThreadKind.ThreadMaker maker) {
    return maker.make("any", () -> {}).isVirtual();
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
