package io.supervised.engine.child;

import io.supervised.Restart;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the documentation's table of supervision outcomes. */
final class SupervisionTable {

  private static final Path DOCUMENT = Path.of("../docs/guides/supervision.md");
  private static final String HEAD = "| Event | Permanent | Transient | Temporary |";

  private SupervisionTable() {}

  /** An event and its outcome for each restart type. */
  record Row(String event, Map<Restart, String> outcomes) {

    private static Row of(String line) {
      List<String> cells = Stream.of(line.split("\\|", -1)).map(String::trim).toList();
      Map<Restart, String> outcomes = new EnumMap<>(Restart.class);
      outcomes.put(Restart.PERMANENT, cells.get(2));
      outcomes.put(Restart.TRANSIENT, cells.get(3));
      outcomes.put(Restart.TEMPORARY, cells.get(4));
      return new Row(cells.get(1).replace("`", ""), outcomes);
    }

    @Override
    public String toString() {
      return event;
    }
  }

  static Stream<Row> rows() {
    try {
      return Files.readAllLines(DOCUMENT).stream()
          .dropWhile(line -> !line.equals(HEAD))
          .skip(2)
          .takeWhile(line -> line.startsWith("|"))
          .map(Row::of);
    } catch (IOException missing) {
      throw new UncheckedIOException(missing);
    }
  }
}
