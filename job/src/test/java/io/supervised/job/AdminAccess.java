package io.supervised.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.admin.Chromium;
import io.supervised.engine.admin.cli.CommandRunner;
import io.supervised.junit.TestNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The command line and the HTTP API of one node of the kit, which has {@link #TOKEN} as its admin token. */
record AdminAccess(TestNode node) {

  static final String TOKEN = "only-for-operators";

  String url() {
    return node.get(ClusterSupervisor.class).adminUrl().orElseThrow();
  }

  /** Returns both outputs. */
  String command(String... words) {
    List<String> arguments = new ArrayList<>(List.of(words));
    arguments.add("--url=" + url());
    arguments.add("--token=" + TOKEN);
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(output, true, UTF_8);
    CommandRunner.run(false, stream, stream, arguments.toArray(String[]::new));
    return output.toString(UTF_8);
  }

  /** The texts of all members with that name. */
  static List<String> textsOf(String member, String json) {
    return Pattern.compile("\"" + member + "\":\"([^\"]*)\"")
        .matcher(json)
        .results()
        .map(match -> match.group(1))
        .toList();
  }

  /** Leaves screenshots in {@code target/screenshots}, at the width of a phone and of a desktop. */
  static void checkLayout(Chromium page, String screenshot) throws IOException {
    for (int width : List.of(390, 1440)) {
      page.resize(width, 1300);
      page.screenshot(Path.of("target", "screenshots", screenshot + "-" + width + ".png"));
      assertThat(page.evaluate("document.documentElement.scrollWidth <= innerWidth"))
          .as("fits the window")
          .isEqualTo("true");
    }
    assertThat(page.evaluate("document.images.length"))
        .as("elements from markup")
        .isEqualTo("0");
    assertThat(page.errors()).isEmpty();
  }
}
