package io.supervised.tck.server;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.stream.Collectors.joining;

import io.supervised.tck.server.ServerResult.Cell;
import io.supervised.tck.server.ServerResult.Outcome;
import io.supervised.tck.server.kind.Servers;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The page of results. It is their only record, so a run reads it and replaces the rows of its own servers. */
final class ServersPage {

  private static final String NOT_RUN = "not run";
  private static final Pattern NOTE = Pattern.compile("(?m)^(\\d+)\\. (.*)$");
  private static final Pattern CELL = Pattern.compile("(.+?)(?: <sup>(\\d+)</sup>)?");

  private record Place(Subject subject, String server) {}

  private final Map<Place, ServerResult> rows = new HashMap<>();

  /** Replaces a row in the file that the system property {@code supervised.tck.page} names, or else in {@code servers.md} beside the logs. */
  static void publish(Subject subject, Server server, ServerResult result) throws IOException {
    String named = System.getProperty("supervised.tck.page", "");
    Path file = named.isBlank()
        ? ServerFiles.made(ServerFiles.work()).resolve("servers.md")
        : Path.of(named);
    // Tests in two JVMs publish to one page. Closing the channel releases the lock.
    Path guard = ServerFiles.made(ServerFiles.work()).resolve("page.lock");
    try (FileChannel channel = FileChannel.open(guard, CREATE, WRITE)) {
      channel.lock();
      ServersPage page = parse(Files.exists(file) ? Files.readString(file) : "");
      page.put(subject, server, result);
      Files.writeString(file, page.text());
    }
  }

  static ServersPage parse(String text) {
    Map<String, String> notes = new HashMap<>();
    NOTE.matcher(text).results().forEach(note -> notes.put(note.group(1), note.group(2)));
    ServersPage page = new ServersPage();
    for (String section : text.split("(?m)^## ", -1)) {
      for (Subject subject : Subject.values()) {
        if (section.startsWith(subject.heading())) {
          page.parseTable(subject, section, notes);
        }
      }
    }
    return page;
  }

  private void parseTable(Subject subject, String section, Map<String, String> notes) {
    List<List<String>> lines = section
        .lines()
        .filter(line -> line.startsWith("| "))
        .map(line -> List.of(line.substring(2, line.length() - 2).split(" \\| ", -1)))
        .toList();
    for (List<String> cells : lines.subList(1, lines.size())) {
      ServerResult row = new ServerResult(cells.get(0));
      for (Check check : subject.checks()) {
        int column = lines.get(0).indexOf(check.title());
        Matcher cell = CELL.matcher(column < 0 ? NOT_RUN : cells.get(column));
        if (cell.matches() && !cell.group(1).equals(NOT_RUN)) {
          row.note(check, outcome(cell.group(1)), notes.getOrDefault(cell.group(2), ""));
        }
      }
      rows.put(new Place(subject, cells.get(1).replace("`", "")), row);
    }
  }

  private static Outcome outcome(String sign) {
    return Arrays.stream(Outcome.values())
        .filter(outcome -> outcome.sign().equals(sign))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("The page has an unknown cell: " + sign));
  }

  void put(Subject subject, Server server, ServerResult result) {
    rows.put(new Place(subject, server.id()), result);
  }

  String text() {
    StringBuilder text = new StringBuilder("""
        # Servers

        The tests generate this page from their results. `mvn verify -P servers -pl tck -am` runs all servers, and `-Dservers=wildfly,liberty` replaces only the rows with these ids. Superscripts refer to the [notes](#notes).

        """);
    List<String> notes = new ArrayList<>();
    for (Subject subject : Subject.values()) {
      text.append("## %s\n\n%s\n\n%s\n"
          .formatted(subject.heading(), subject.introduction(), table(subject, notes)));
    }
    text.append("## Notes\n\n");
    for (int i = 0; i < notes.size(); i++) {
      text.append(i + 1).append(". ").append(notes.get(i)).append('\n');
    }
    text.append("\n## Installation\n\n");
    for (Server server : Servers.all()) {
      text.append("* %s: %s\n".formatted(server.title(), server.howToAdd()));
    }
    return text.toString();
  }

  private String table(Subject subject, List<String> notes) {
    List<Check> checks = subject.checks();
    StringBuilder table = new StringBuilder()
        .append(
            checks.stream().map(Check::title).collect(joining(" | ", "| server | id | ", " |\n|")))
        .append("---|".repeat(checks.size() + 2))
        .append('\n');
    for (Server server : Servers.all()) {
      ServerResult row = rows.get(new Place(subject, server.id()));
      if (row != null) {
        table.append("| %s | `%s` |".formatted(row.title(), server.id()));
        for (Check check : checks) {
          table.append(' ').append(cell(row.cells().get(check), notes)).append(" |");
        }
        table.append('\n');
      }
    }
    return table.toString();
  }

  private static String cell(@Nullable Cell cell, List<String> notes) {
    if (cell == null) {
      return NOT_RUN;
    }
    if (cell.text().isEmpty()) {
      return cell.outcome().sign();
    }
    if (!notes.contains(cell.text())) {
      notes.add(cell.text());
    }
    return "%s <sup>%d</sup>".formatted(cell.outcome().sign(), notes.indexOf(cell.text()) + 1);
  }
}
