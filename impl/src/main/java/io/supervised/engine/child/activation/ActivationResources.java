package io.supervised.engine.child.activation;

import io.supervised.engine.child.log.ChildLog;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The resources, such as locks, that are released when an activation ends. Thread-safe. */
public final class ActivationResources {

  // most children have none, so the set is allocated on first use
  private @Nullable Set<Runnable> releases;
  private boolean ended;

  /** Returns false, and ignores the resource, if the activation has ended. */
  public synchronized boolean add(Runnable release) {
    if (ended) {
      return false;
    }
    if (releases == null) {
      releases = new LinkedHashSet<>();
    }
    releases.add(release);
    return true;
  }

  public synchronized void remove(Runnable release) {
    if (releases != null) {
      releases.remove(release);
    }
  }

  synchronized boolean isEmpty() {
    return releases == null || releases.isEmpty();
  }

  void releaseAll(String child) {
    for (Runnable release : end()) {
      try {
        release.run();
        ChildLog.LOG.released(child, release);
      } catch (RuntimeException | Error failed) {
        ChildLog.LOG.notReleased(child, release, failed);
      }
    }
  }

  private synchronized Set<Runnable> end() {
    Set<Runnable> remaining = releases == null ? Set.of() : releases;
    releases = null;
    ended = true;
    return remaining;
  }
}
