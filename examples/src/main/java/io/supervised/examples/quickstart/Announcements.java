package io.supervised.examples.quickstart;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Checks that the expected CDI events, which are delivered asynchronously, have arrived. */
final class Announcements {

  private final List<Event> inOrder;

  Announcements(List<Event> inOrder) {
    this.inOrder = inOrder;
  }

  /**
   * Lists the missing events: NodeUp of running nodes, NodeDown of killed ones, and ChildStarted of
   * current activations.
   */
  List<String> missing(Collection<String> living) {
    List<String> missing = new ArrayList<>();
    for (String node : living) {
      for (String other : living) {
        if (!isTold(node, Event.Kind.UP, other)) {
          missing.add(node + " did not observe @NodeUp of " + other);
        }
      }
      for (Event killed : of(Event.Kind.KILLED)) {
        if (wasThere(node, killed) && !isTold(node, Event.Kind.DOWN, killed.subject())) {
          missing.add(node + " did not observe @NodeDown of " + killed.subject());
        }
      }
    }
    missing.addAll(missingStarts());
    return missing;
  }

  private List<String> missingStarts() {
    Map<String, Event> untold = new HashMap<>();
    for (Event event : inOrder) {
      Event begun = untold.get(event.subject());
      if (event.kind() == Event.Kind.BEGUN) {
        untold.put(event.subject(), event);
      } else if (event.kind() == Event.Kind.STARTED
          && begun != null
          && Objects.equals(begun.token(), event.token())) {
        untold.remove(event.subject());
      }
    }
    return untold.values().stream()
        .map(begun -> begun.node() + " did not observe @ChildStarted of " + begun.subject())
        .sorted()
        .toList();
  }

  private boolean wasThere(String node, Event killed) {
    return of(Event.Kind.LAUNCHED).stream()
        .anyMatch(launched -> launched.subject().equals(node) && launched.nanos() < killed.nanos());
  }

  private boolean isTold(String node, Event.Kind kind, String subject) {
    return of(kind).stream()
        .anyMatch(event -> event.node().equals(node) && event.subject().equals(subject));
  }

  private List<Event> of(Event.Kind kind) {
    return inOrder.stream().filter(event -> event.kind() == kind).toList();
  }
}
