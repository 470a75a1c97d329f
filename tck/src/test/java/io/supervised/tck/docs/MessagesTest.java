package io.supervised.tck.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.tck.docs.MessageScanner.Definition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Checks the message ids of all modules, and generates the message reference. */
@TestInstance(Lifecycle.PER_CLASS)
class MessagesTest {

  private static final Path PAGE = Documents.ROOT.resolve("docs/reference/messages.md");
  private static final Pattern ID = Pattern.compile("SUPV(\\d{5})");
  private static final String WRITE = "promises.write";
  private static final String COMMAND = "mvn verify -pl tck -am -Dtest=MessagesTest"
      + " -Dsurefire.failIfNoSpecifiedTests=false -D" + WRITE + "=true";

  private final List<Definition> definitions = MessageScanner.definitionsIn(sourcesWithMessages());
  private final List<Integer> ids = definitions.stream().map(Definition::id).toList();

  MessagesTest() throws IOException {}

  @Test
  void ids_are_unique_across_modules() {
    assertThat(ids).isNotEmpty().doesNotHaveDuplicates();
  }

  @Test
  void durations_are_printed_with_units() throws IOException {
    Pattern bare = Pattern.compile("[(,]\\s*(@Nullable\\s+)?Duration \\w+[,)]");
    for (Path source : sourcesWithMessages()) {
      String text = Files.readString(source);
      if (text.contains("@Message(")) {
        assertThat(bare.matcher(text).results().map(MatchResult::group))
            .as("parameters without @FormatWith(DurationText.class) in %s", source)
            .isEmpty();
      }
    }
  }

  @Test
  void the_reference_is_up_to_date() throws IOException {
    String expected = MessageReference.render(definitions);
    if (Boolean.getBoolean(WRITE)) {
      Files.writeString(PAGE, expected);
    }
    assertThat(PAGE)
        .as("regenerate the page with: %s", COMMAND)
        .usingCharset(StandardCharsets.UTF_8)
        .hasContent(expected);
  }

  @Test
  void the_manual_cites_only_defined_ids() throws IOException {
    for (Path page : Documents.pages()) {
      if (!page.equals(PAGE)) {
        assertThat(ID.matcher(Files.readString(page))
                .results()
                .map(id -> Integer.valueOf(id.group(1))))
            .as("ids in %s", page)
            .isSubsetOf(ids);
      }
    }
  }

  @Test
  void annotated_and_inline_definitions_become_sorted_escaped_rows(@TempDir Path folder)
      throws IOException {
    Path source = Files.writeString(folder.resolve("Log.java"), """
        interface Log {
          @LogMessage(level = Logger.Level.WARN)
          @Message(id = 3, value = "%1$d%% of" + " <a|b>%nSee SUPV00001") void full(int percent);
          @Message(id = 1, value = "No %s") IllegalStateException missing(String name);
          @Message(id = Message.NONE, value = "fragment") String fragment();
          static String inline(String name) { return "SUPV00002: Bad '" + name + "'"; }
        }
        """);

    assertThat(MessageReference.render(MessageScanner.definitionsIn(List.of(source))))
        .endsWith("""
        |---|---|---|
        | `SUPV00001` | IllegalStateException | No … |
        | `SUPV00002` |  | Bad '…' |
        | `SUPV00003` | WARN | …% of \\<a\\|b> See SUPV00001 |
        """);
  }

  private static List<Path> sourcesWithMessages() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (Path source : Sources.all()) {
      if (source.toString().replace('\\', '/').contains("/src/main/")
          && Files.readString(source).contains("SUPV")) {
        sources.add(source);
      }
    }
    return sources;
  }
}
