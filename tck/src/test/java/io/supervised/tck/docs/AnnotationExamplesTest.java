package io.supervised.tck.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The pages show each annotation of the API in Java code. */
class AnnotationExamplesTest {

  private static final Pattern DECLARATION = Pattern.compile("public @interface (\\w+)");
  private static final Pattern USE = Pattern.compile("@(\\w+)");

  @Test
  void each_annotation_has_an_example() throws IOException {
    List<String> used = names(USE, javaBlocks());

    assertThat(names(DECLARATION, sourcesIn("api/src/main"))).isNotEmpty().isSubsetOf(used);
  }

  @Test
  void pages_show_the_examples_as_they_are_compiled() throws IOException {
    List<String> shown =
        javaBlocks().stream().map(AnnotationExamplesTest::bareCode).toList();

    assertThat(sourcesIn("examples/src/test/java/hello/guides"))
        .isNotEmpty()
        .filteredOn(source -> !shown.contains(bareCode(source)))
        .as("examples that no page shows")
        .isEmpty();
  }

  /** Removes the package, the imports and all white space. */
  private static String bareCode(String source) {
    return source.replaceAll("(?m)^(package|import) .*|\\s", "");
  }

  private static List<String> javaBlocks() throws IOException {
    List<String> blocks = new ArrayList<>();
    for (Path page : Documents.pages()) {
      blocks.addAll(Documents.javaBlocks(page));
    }
    return blocks;
  }

  private static List<String> sourcesIn(String folder) throws IOException {
    List<String> sources = new ArrayList<>();
    for (Path file : Sources.all()) {
      if (file.startsWith(Documents.ROOT.resolve(folder))) {
        sources.add(Files.readString(file));
      }
    }
    return sources;
  }

  private static List<String> names(Pattern pattern, List<String> texts) {
    return texts.stream()
        .flatMap(text -> pattern.matcher(text).results())
        .map(match -> match.group(1))
        .distinct()
        .toList();
  }
}
