package io.supervised.engine.admin;

import io.supervised.Token;
import io.supervised.engine.admin.RecentEvents.Occurrence;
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

  private static final Set<String> ENDINGS = Set.of("stopped", "crashed", "given up");
  private static final Pattern TOKEN = Pattern.compile(
      "Token\\[round=(\\d{1,18}), proposer=(.*), grant=(\\d{1,18}), restart=(\\d{1,18})]");

  /** A later end on another node is real: that node was paused or partitioned. */
  private static final Duration LONGEST_DELAY = Duration.ofSeconds(10);

  private CausalOrder() {}

  /** Takes events in the order of their times, and moves each end before the starts of later activations, with the time of the first. */
  static List<Occurrence> of(List<Occurrence> events) {
    List<Occurrence> ordered = new ArrayList<>();
    for (Occurrence event : events) {
      int place = ENDINGS.contains(event.what()) ? placeOf(event, ordered) : ordered.size();
      ordered.add(
          place,
          place == ordered.size() ? event : event.withTime(ordered.get(place).at()));
    }
    return ordered;
  }

  private static int placeOf(Occurrence ending, List<Occurrence> earlier) {
    int place = earlier.size();
    for (int i = earlier.size() - 1; i >= 0; i--) {
      Occurrence other = earlier.get(i);
      if (other.child().isPresent() && !follows(other, ending)) {
        break;
      }
      if (other.what().equals("started")) {
        place = i;
      }
    }
    return place;
  }

  private static boolean follows(Occurrence other, Occurrence ending) {
    boolean heardLate =
        other.node().equals(ending.node()) || other.at().plus(LONGEST_DELAY).isAfter(ending.at());
    return heardLate
        && token(other).flatMap(later -> token(ending).map(later::compareTo)).orElse(0) > 0;
  }

  /** Other nodes send the token as text. */
  private static Optional<Token> token(Occurrence event) {
    return Optional.of(TOKEN.matcher(event.life().toString()))
        .filter(Matcher::matches)
        .map(parts -> new Token(
            Long.parseLong(parts.group(1)),
            parts.group(2),
            Long.parseLong(parts.group(3)),
            Long.parseLong(parts.group(4))));
  }
}
