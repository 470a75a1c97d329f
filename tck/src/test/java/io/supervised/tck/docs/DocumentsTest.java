package io.supervised.tck.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What documents point to is there. */
class DocumentsTest {

  @Test
  void links_lead_to_files_and_headings() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path page : Documents.pages()) {
      broken.addAll(Documents.brokenLinks(page));
    }
    assertThat(broken).as("links that lead nowhere").isEmpty();
  }

  @Test
  void environment_variables_stand_for_keys_of_the_configuration() throws IOException {
    List<String> unknown = new ArrayList<>();
    for (Path page : Documents.pages()) {
      unknown.addAll(Documents.unknownVariables(page));
    }
    for (String manifest : List.of("deployment.yaml", "statefulset.yaml")) {
      unknown.addAll(
          Documents.unknownVariables(Documents.ROOT.resolve("examples/kubernetes/" + manifest)));
    }
    assertThat(unknown).as("variables without a key").isEmpty();
  }

  @Test
  void task_guides_show_the_code_that_is_tested() throws IOException {
    List<Path> guides = Documents.pages().stream()
        .filter(page -> page.getParent().endsWith("docs/tasks"))
        .filter(page -> !page.endsWith("workflow-recipes.md")) // excerpts, which RecipesTest checks
        .toList();
    assertThat(guides).isNotEmpty();
    for (Path guide : guides) {
      List<Listing> listings = Listing.allOf(guide);
      assertThat(listings).as("Java blocks of %s", guide).isNotEmpty();
      for (Listing listing : listings) {
        assertThat(Documents.ROOT.resolve("examples/src/test/java").resolve(listing.file()))
            .as("the source of a block in %s", guide)
            .usingCharset(UTF_8)
            .hasContent(listing.code());
      }
    }
  }

  @Test
  void the_tutorial_shows_the_code_of_the_archetype() throws IOException {
    StringBuilder sources = new StringBuilder();
    try (Stream<Path> files = Files.walk(Documents.ROOT.resolve("examples/archetype/src/main"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        sources.append(Files.readString(file));
      }
    }
    List<String> excerpts =
        Documents.javaBlocks(Documents.ROOT.resolve("docs/get-started/tutorial.md"));
    assertThat(excerpts)
        .isNotEmpty()
        .allSatisfy(excerpt -> assertThat(sources).containsIgnoringWhitespaces(excerpt));
  }

  @Test
  void the_conversion_of_an_ejb_shows_the_code_that_is_tested() throws IOException {
    Path sources = Documents.ROOT.resolve("tck/src/main/java/io/supervised/tck/conversion");
    assertThat(Documents.javaBlocks(Documents.ROOT.resolve("docs/guides/convert-an-ejb.md")))
        .zipSatisfy(
            List.of("before/Till.java", "after/Till.java"),
            (block, file) -> assertThat(sources.resolve(file))
                .content(UTF_8)
                .containsIgnoringWhitespaces(block));
  }

  @Test
  void classes_are_where_documents_say() throws IOException {
    Set<String> sources =
        Sources.all().stream().map(file -> file.toString().replace('\\', '/')).collect(toSet());
    List<String> unknown = new ArrayList<>();
    for (Path page : Documents.pages()) {
      unknown.addAll(Documents.unknownClasses(page, sources));
    }
    assertThat(unknown).as("classes that were moved or renamed").isEmpty();
  }
}
