package io.supervised.engine.admin;

import io.supervised.engine.admin.RecentEvents.Occurrence;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Encodes an event as a line for other nodes. Newer versions may append fields. */
final class EventLine {

  private static final String SEPARATOR = "\u001f";
  private static final int FIELDS = 6;

  private EventLine() {}

  static String of(Occurrence event) {
    return String.join(
        SEPARATOR,
        Long.toString(event.at().toEpochMilli()),
        event.what(),
        event.child().orElse(""),
        event.node(),
        event.life().toString(),
        event.detail().replace(SEPARATOR, " "));
  }

  /** Parses a line; empty if this version cannot read it. */
  static Optional<Occurrence> read(String line) {
    List<String> field = List.of(line.split(SEPARATOR, -1));
    if (field.size() < FIELDS) {
      return Optional.empty();
    }
    try {
      return Optional.of(new Occurrence(
          0,
          Instant.ofEpochMilli(Long.parseLong(field.get(0))),
          field.get(1),
          Optional.of(field.get(2)).filter(child -> !child.isEmpty()),
          field.get(3),
          field.get(5),
          field.get(4)));
    } catch (NumberFormatException notOne) {
      return Optional.empty();
    }
  }
}
