package io.supervised.examples.quickstart;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Selects the tallies of current activations, ignoring those of earlier ones. */
final class Results {

  private Results() {}

  /** Returns the result event of each child whose current activation has finished. */
  static Map<String, Event> of(List<Event> inOrder) {
    Map<String, Event> current = new HashMap<>();
    Map<String, Event> results = new HashMap<>();
    for (Event event : inOrder) {
      if (event.kind() == Event.Kind.BEGUN) {
        current.put(event.subject(), event);
        results.remove(event.subject());
      } else if (event.kind() == Event.Kind.TALLIED && isOf(current.get(event.subject()), event)) {
        results.put(event.subject(), event);
      }
    }
    return results;
  }

  private static boolean isOf(@Nullable Event begun, Event tallied) {
    return begun != null && Objects.equals(begun.token(), tallied.token());
  }
}
