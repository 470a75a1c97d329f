package io.supervised.job.core;

import static java.util.Objects.requireNonNullElse;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Which nodes wait for the end of which jobs and batches. It is not stored, because the nodes repeat their watches. */
final class Watches {

  private static final int MOST_HINTS = 1_000;

  private final Map<Subject, Set<String>> nodes = new HashMap<>();
  private final Map<String, Deque<Subject>> hints = new HashMap<>();

  void add(Subject subject, String node) {
    nodes.computeIfAbsent(subject, _ -> new HashSet<>()).add(node);
  }

  void ended(Subject subject) {
    for (String node : requireNonNullElse(nodes.remove(subject), Set.<String>of())) {
      hints.computeIfAbsent(node, _ -> new ArrayDeque<>()).add(subject);
    }
  }

  List<Subject> takeHints(String node) {
    List<Subject> taken = new ArrayList<>();
    hints.computeIfPresent(node, (_, waiting) -> {
      while (!waiting.isEmpty() && taken.size() < MOST_HINTS) {
        taken.add(waiting.remove());
      }
      return waiting.isEmpty() ? null : waiting;
    });
    return taken;
  }

  /** The members that have hints. */
  Set<String> nodesToTell(Set<String> members) {
    hints.keySet().retainAll(members);
    return hints.keySet();
  }
}
