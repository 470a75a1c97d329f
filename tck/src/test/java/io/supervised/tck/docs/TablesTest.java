package io.supervised.tck.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The manual's tables of exceptions and problems list exactly those of the code. */
class TablesTest {

  private static final Pattern CREATES_PROBLEM =
      Pattern.compile("(?:new Problem|new LossReport|LossReport\\.of|Problems\\.following)\\(");

  /** Literals that only look like the kind of a problem. */
  private static final Set<String> OTHER_LITERALS = Set.of("sole-copy");

  @Test
  void each_exception_is_in_the_table_of_its_outcome() throws IOException {
    List<String> notExecuted = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (String source : sourcesOf("api")) {
      notExecuted.addAll(matches("class (\\w+) extends NotExecutedException", source));
      others.addAll(matches("class (\\w+) extends (?!NotExecuted|Runtime)\\w+Exception", source));
    }

    assertThat(firstColumn("guides/calls.md", "| Exception | Action |"))
        .containsExactlyInAnyOrderElementsOf(notExecuted);
    assertThat(firstColumn("guides/calls.md", "| Exception | Executed | Action |"))
        .containsExactlyInAnyOrderElementsOf(others);
  }

  @Test
  void each_kind_of_problem_has_a_row() throws IOException {
    Set<String> kinds = new TreeSet<>();
    for (String source : sourcesOf("impl", "cdi-extension")) {
      if (CREATES_PROBLEM.matcher(source).find()) {
        kinds.addAll(matches("\"([a-z]+(?:-[a-z]+)+)\"", source));
        kinds.addAll(matches(CREATES_PROBLEM + "\\s*\"([a-z]+)\"", source));
      }
    }
    for (String source : sourcesOf("workflow")) {
      kinds.addAll(matches("problemKind\\(\\) \\{\\s*return \"([a-z-]+)\"", source));
    }
    kinds.removeAll(OTHER_LITERALS);

    assertThat(firstColumn("operations/monitoring.md", "| Kind | Condition and remedy |"))
        .containsExactlyInAnyOrderElementsOf(kinds);
  }

  private static List<String> sourcesOf(String... modules) throws IOException {
    List<String> sources = new ArrayList<>();
    for (Path file : Sources.all()) {
      for (String module : modules) {
        if (file.startsWith(Documents.ROOT.resolve(module + "/src/main"))) {
          sources.add(Files.readString(file));
        }
      }
    }
    return sources;
  }

  /** The names in backticks in the first column of the table that has this head. */
  private static List<String> firstColumn(String page, String head) throws IOException {
    return Files.readAllLines(Documents.ROOT.resolve("docs/" + page)).stream()
        .dropWhile(line -> !line.equals(head))
        .takeWhile(line -> line.startsWith("|"))
        .flatMap(row -> matches("`([^`]+)`", row.substring(0, row.indexOf('|', 1))).stream())
        .toList();
  }

  private static List<String> matches(String regex, String text) {
    return Pattern.compile(regex)
        .matcher(text)
        .results()
        .map(match -> match.group(1))
        .toList();
  }
}
