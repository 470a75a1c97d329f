package io.supervised.engine.admin;

import io.supervised.Token;
import io.supervised.engine.admin.RecentEvents.RecordedEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Orders the history of one child. A start carries the time at which it began, whereas an end carries the time at which a node was notified
 * of it, which may be after the next start. Fencing tokens give the true order.
 */
final class CausalOrder {

  private static final Set<String> END_KINDS = Set.of("stopped", "crashed", "given up");
  private static final Pattern TOKEN = Pattern.compile(
      "Token\\[round=(\\d{1,18}), proposer=(.*), grant=(\\d{1,18}), restart=(\\d{1,18})]");

  /** A later end on another node is real: that node was paused or partitioned. */
  private static final Duration MAX_DELAY = Duration.ofSeconds(10);

  private CausalOrder() {}

  /** Takes events in the order of their times, and moves each end before the starts of later activations, with the time of the first. */
  static List<RecordedEvent> of(List<RecordedEvent> events) {
    List<RecordedEvent> ordered = new ArrayList<>();
    for (RecordedEvent event : events) {
      int index = END_KINDS.contains(event.kind()) ? indexOf(event, ordered) : ordered.size();
      ordered.add(
          index,
          index == ordered.size() ? event : event.withTime(ordered.get(index).at()));
    }
    return ordered;
  }

  private static int indexOf(RecordedEvent ending, List<RecordedEvent> earlier) {
    int index = earlier.size();
    for (int i = earlier.size() - 1; i >= 0; i--) {
      RecordedEvent other = earlier.get(i);
      if (other.child().isPresent() && !follows(other, ending)) {
        break;
      }
      if (other.kind().equals("started")) {
        index = i;
      }
    }
    return index;
  }

  private static boolean follows(RecordedEvent other, RecordedEvent ending) {
    boolean reportedLate =
        other.node().equals(ending.node()) || other.at().plus(MAX_DELAY).isAfter(ending.at());
    return reportedLate
        && token(other).flatMap(later -> token(ending).map(later::compareTo)).orElse(0) > 0;
  }

  /** Other nodes send the token as text. */
  private static Optional<Token> token(RecordedEvent event) {
    return Optional.of(TOKEN.matcher(event.subjectId().toString()))
        .filter(Matcher::matches)
        .map(parts -> new Token(
            Long.parseLong(parts.group(1)),
            parts.group(2),
            Long.parseLong(parts.group(3)),
            Long.parseLong(parts.group(4))));
  }
}
