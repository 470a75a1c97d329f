package io.supervised.tck.docs;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The promises of the documentation, and the tests that name them, both as text.
 *
 * @param page the page for contributors, with a generated table of tests between two marks
 * @param ids of the promises, in the order of the guarantees in the manual
 * @param tests the classes that name each id, whether there is such a promise or not
 */
public record Promises(String page, Set<String> ids, SortedMap<String, SortedSet<String>> tests) {

  private static final Path GUARANTEES = Documents.ROOT.resolve("docs/reference/guarantees.md");
  private static final Path PAGE = Documents.ROOT.resolve("docs/internals/guarantee-tests.md");
  private static final Pattern ROW = Pattern.compile("^\\| `([a-z-]+)` \\|", Pattern.MULTILINE);
  private static final Pattern NAMED =
      Pattern.compile("@(?:Proves\\(\\s*\"|Tag\\(\"proves:)([^\":]*)");
  private static final String BEGIN = "<!-- tests: begin -->\n";
  private static final String END = "<!-- tests: end -->\n";

  public static Promises read() throws IOException {
    String page = Files.readString(PAGE);
    Set<String> ids = new LinkedHashSet<>();
    ROW.matcher(Files.readString(GUARANTEES)).results().forEach(row -> ids.add(row.group(1)));
    SortedMap<String, SortedSet<String>> tests = new TreeMap<>();
    for (Path source : Sources.all()) {
      String test = source.getFileName().toString().replace(".java", "");
      for (MatchResult named : NAMED.matcher(Files.readString(source)).results().toList()) {
        tests.computeIfAbsent(named.group(1), none -> new TreeSet<>()).add(test);
      }
    }
    return new Promises(page, ids, tests);
  }

  /** The page with the table of tests as it should be. */
  String upToDate() {
    String table = ids.stream()
        .map(id -> "| `" + id + "` | "
            + tests.getOrDefault(id, new TreeSet<>()).stream()
                .map(test -> "`" + test + "`")
                .collect(joining(", "))
            + " |\n")
        .collect(joining("", "| Guarantee | Tests |\n|---|---|\n", ""));
    return page.substring(0, page.indexOf(BEGIN) + BEGIN.length())
        + table
        + page.substring(page.indexOf(END));
  }

  void write() throws IOException {
    Files.writeString(PAGE, upToDate());
  }
}
