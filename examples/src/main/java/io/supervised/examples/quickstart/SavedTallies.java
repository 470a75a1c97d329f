package io.supervised.examples.quickstart;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Follows the replicated tallies of the children across failovers and moves. */
final class SavedTallies {

  private final Map<String, Tally> latest = new HashMap<>();
  private final Map<String, Tally> restored = new HashMap<>();
  private final Set<String> restoring = new HashSet<>();
  private final List<String> losses = new ArrayList<>();

  private SavedTallies() {}

  static SavedTallies of(List<Event> inOrder) {
    SavedTallies tallies = new SavedTallies();
    for (Event event : inOrder) {
      if (event.kind() == Event.Kind.BEGUN) {
        tallies.restoring.add(event.subject());
      } else if (event.kind() == Event.Kind.SAVED) {
        tallies.follow(event);
      }
    }
    return tallies;
  }

  /** Lists the children that continued with less than they had replicated. */
  List<String> losses() {
    return losses;
  }

  /** Returns the sum of the tallies with which the current activations of these children began. */
  Tally restored(Set<String> children) {
    return children.stream()
        .map(child -> restored.getOrDefault(child, Tally.ZERO))
        .reduce(Tally.ZERO, Tally::plus);
  }

  private void follow(Event saved) {
    String child = saved.subject();
    Tally tally = Objects.requireNonNull(saved.tally());
    if (restoring.remove(child)) {
      restored.put(child, tally);
    }
    Tally before = latest.put(child, tally);
    if (before != null && tally.bytes() < before.bytes()) {
      losses.add("%s continued on %s with %s, but had replicated %s"
          .formatted(child, saved.node(), tally, before));
    }
  }
}
