package io.supervised.tck.server;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The page of results. It is their only record, so a run reads it and replaces the rows of its own servers. */
final class ServersPage {

  private static final String BREAK = "<br>";
  private static final String NONE = "None";
  private static final Cell PASSED = new Cell(Outcome.WORKS, "");
  private static final Cell NOT_RUN = new Cell(Outcome.SKIPPED, "");
  private static final Pattern CHECKS = Pattern.compile("(?m)^\\*\\*Checked:\\*\\* (.*)\\.$");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| (.*`\\)) \\| (.*) \\| (.*) \\|$");
  private static final Pattern SERVER = Pattern.compile("(.*) \\(`(.*)`\\)");
  private static final Pattern REMARK =
      Pattern.compile("\\*\\*(.*?)\\*\\*(?: \\((\\w+)\\))?(?:: (.*))?");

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
    ServersPage page = new ServersPage();
    for (String section : text.split("(?m)^## ", -1)) {
      for (Subject subject : Subject.values()) {
        if (section.startsWith(subject.heading())) {
          page.parseTable(subject, section);
        }
      }
    }
    return page;
  }

  private void parseTable(Subject subject, String section) {
    // A check that is newer than the page has passed nowhere.
    List<Check> checked = checks(subject, match(CHECKS, section).group(1));
    for (MatchResult line : ROW.matcher(section).results().toList()) {
      for (String name : line.group(1).split(BREAK, -1)) {
        Matcher server = match(SERVER, name);
        ServerResult row = new ServerResult(server.group(1));
        checked.forEach(check -> row.note(check, Outcome.WORKS, ""));
        parseRemarks(subject, line.group(2), row);
        parseRemarks(subject, line.group(3), row);
        rows.put(new Place(subject, server.group(2)), row);
      }
    }
  }

  private static void parseRemarks(Subject subject, String remarks, ServerResult row) {
    if (remarks.equals(NONE)) {
      return;
    }
    for (String text : remarks.split(BREAK, -1)) {
      Matcher remark = match(REMARK, text);
      Outcome outcome = remark.group(2) == null ? Outcome.SKIPPED : outcome(remark.group(2));
      for (Check check : checks(subject, remark.group(1))) {
        row.note(check, outcome, remark.group(3) == null ? "" : remark.group(3));
      }
    }
  }

  private static List<Check> checks(Subject subject, String titles) {
    List<String> named = List.of(titles.split(", ", -1));
    return subject.checks().stream()
        .filter(check -> named.contains(check.title()))
        .toList();
  }

  private static Matcher match(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    if (!matcher.find()) {
      throw new IllegalArgumentException("The page lacks " + pattern + " in: " + text);
    }
    return matcher;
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

        Supervised is tested on the following servers and runtimes. Each has passed all checks that its row does not name. Payara Server 7 and TomEE 10 are not tested, and their earlier versions cannot run Java 25.

        The [tests](../internals/testing.md#servers) generate this page. `mvn verify -P servers -pl tck -am` runs all servers, and `-Dservers=wildfly,liberty` only those with these ids.

        """);
    for (Subject subject : Subject.values()) {
      String checks = subject.checks().stream().map(Check::title).collect(joining(", "));
      text.append("## %s\n\n%s\n\n**Checked:** %s.\n\n%s\n"
          .formatted(subject.heading(), subject.introduction(), checks, table(subject)));
    }
    text.append(
        "## Installation\n\nSupervised needs JBoss Logging 3.6 or later. If the application or the server provides an older version,"
            + " the deployment fails with a message that names the jar.\n\n| Server | What to add |\n|---|---|\n");
    Servers.all().stream()
        .collect(groupingBy(
            Server::howToAdd, LinkedHashMap::new, mapping(Server::title, joining(BREAK))))
        .forEach((how, servers) -> text.append("| %s | %s |\n".formatted(servers, how)));
    return text.toString();
  }

  /** Servers with equal results share a row. */
  private String table(Subject subject) {
    Map<String, List<String>> servers = new LinkedHashMap<>();
    for (Server server : Servers.all()) {
      ServerResult row = rows.get(new Place(subject, server.id()));
      if (row != null) {
        servers
            .computeIfAbsent(remarks(subject, row), first -> new ArrayList<>())
            .add("%s (`%s`)".formatted(row.title(), server.id()));
      }
    }
    StringBuilder table = new StringBuilder("| Server | Limits | Not tested |\n|---|---|---|\n");
    servers.forEach(
        (remarks, names) -> table.append("| %s | %s |\n".formatted(column(names), remarks)));
    return table.toString();
  }

  /** The last two columns of a row. Checks with the same outcome and reason share a remark. */
  private static String remarks(Subject subject, ServerResult row) {
    Map<Cell, String> titles = new LinkedHashMap<>();
    for (Check check : subject.checks()) {
      titles.merge(row.cells().getOrDefault(check, NOT_RUN), check.title(), (a, b) -> a + ", " + b);
    }
    titles.remove(PASSED);
    List<String> limits = new ArrayList<>();
    List<String> untested = new ArrayList<>();
    titles.forEach((cell, checks) -> {
      String reason = cell.text().isEmpty() ? "" : ": " + cell.text();
      if (cell.outcome() == Outcome.SKIPPED) {
        untested.add("**%s**%s".formatted(checks, reason));
      } else {
        limits.add("**%s** (%s)%s".formatted(checks, cell.outcome().sign(), reason));
      }
    });
    return column(limits) + " | " + column(untested);
  }

  private static String column(List<String> lines) {
    return lines.isEmpty() ? NONE : String.join(BREAK, lines);
  }
}
