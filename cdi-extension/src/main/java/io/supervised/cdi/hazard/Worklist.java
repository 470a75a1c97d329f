package io.supervised.cdi.hazard;

import static java.util.Objects.requireNonNull;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Runs tasks over growing sets, and repeats each task until none of the sets that it reads grows. Not thread-safe. */
final class Worklist {

  private final Set<Runnable> due = new LinkedHashSet<>();
  private @Nullable Runnable running;

  /** A set that only tasks read. */
  final class Cell<T> {
    private final Set<T> values = new LinkedHashSet<>();
    private final Set<Runnable> readers = new LinkedHashSet<>();
    private List<T> snapshot = List.of();

    List<T> get() {
      readers.add(requireNonNull(running));
      if (snapshot.size() != values.size()) {
        snapshot = List.copyOf(values);
      }
      return snapshot;
    }

    void add(T value) {
      addAll(List.of(value));
    }

    void addAll(Collection<T> further) {
      if (values.addAll(further)) {
        due.addAll(readers);
      }
    }
  }

  <T> Cell<T> cell() {
    return new Cell<>();
  }

  void add(Runnable task) {
    due.add(task);
  }

  void run() {
    while (!due.isEmpty()) {
      Runnable task = due.iterator().next();
      due.remove(task);
      running = task;
      task.run();
    }
  }
}
