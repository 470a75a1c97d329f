package io.supervised.tck.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class InvariantsTest {

  private static final Pattern ROW = Pattern.compile("^\\| ([A-Z]\\d+) \\|", Pattern.MULTILINE);
  private static final Pattern COMMENT = Pattern.compile("// Invariant (\\w+)");

  @Test
  void the_main_code_names_each_invariant_of_the_protocol_and_no_other() throws IOException {
    List<String> defined = ids(ROW, Documents.ROOT.resolve("docs/internals/protocol.md"));
    Set<String> named = new TreeSet<>();
    for (Path source : Sources.all()) {
      if (source.toString().replace('\\', '/').contains("/src/main/")) {
        named.addAll(ids(COMMENT, source));
      }
    }

    assertThat(defined).isNotEmpty().doesNotHaveDuplicates();
    assertThat(named)
        .as("the ids in comments such as '// Invariant S2: ...'")
        .containsExactlyInAnyOrderElementsOf(defined);
  }

  private static List<String> ids(Pattern pattern, Path file) throws IOException {
    return pattern
        .matcher(Files.readString(file))
        .results()
        .map(id -> id.group(1))
        .toList();
  }
}
