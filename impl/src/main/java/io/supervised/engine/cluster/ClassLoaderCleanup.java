package io.supervised.engine.cluster;

import io.reactivex.rxjava3.schedulers.Schedulers;
import io.supervised.engine.base.thread.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * Releases the resources that outlive a stopped Infinispan and would retain an application's class loader after undeployment: RxJava's
 * threads.
 *
 * <p>No node can start in that loader afterwards. So nothing is released unless the loader is the application's own and thus about to be
 * discarded: not the system class loader, not one that the server shares among applications, and not one of Quarkus. Quarkus keeps the
 * loader of all dependencies across live reloads, also of those with supervised beans.
 */
final class ClassLoaderCleanup {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private ClassLoaderCleanup() {}

  @SuppressWarnings("ReferenceEquality")
  static void release(Set<ClassLoader> application) {
    ClassLoader ours = ClassLoaderCleanup.class.getClassLoader();
    if (!application.contains(ours)
        || ours == ClassLoader.getSystemClassLoader()
        || ours.getClass().getName().startsWith("io.quarkus.")) {
      return;
    }
    List<ThreadGroup> groups = groupsOf(ours);
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    groups.forEach(group -> join(group, deadline));
    if (groups.stream().anyMatch(group -> group.activeCount() > 0)) {
      return; // another node runs
    }
    if (Schedulers.class.getClassLoader() == ours) {
      Schedulers.shutdown();
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private static List<ThreadGroup> groupsOf(ClassLoader ours) {
    ThreadGroup root = Thread.currentThread().getThreadGroup();
    while (root.getParent() != null) {
      root = root.getParent();
    }
    ThreadGroup[] groups = new ThreadGroup[root.activeGroupCount() + 50];
    int count = root.enumerate(groups, true);
    return new ArrayList<>(Arrays.asList(groups).subList(0, count))
        .stream().filter(group -> group.getClass().getClassLoader() == ours).toList();
  }

  private static void join(ThreadGroup group, long deadline) {
    Thread[] threads = new Thread[group.activeCount() + 50];
    int count = group.enumerate(threads);
    Waits.untilInterrupted(() -> {
      for (int i = 0; i < count; i++) {
        threads[i].join(
            Math.max(1, Duration.ofNanos(deadline - System.nanoTime()).toMillis()));
      }
    });
  }
}
