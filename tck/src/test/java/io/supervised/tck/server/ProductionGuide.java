package io.supervised.tck.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code docs/operations/production.md}, so that the tests run what the page prints. */
final class ProductionGuide {

  private static final Path PAGE = Path.of("../docs/operations/production.md");

  private ProductionGuide() {}

  /** The first code block below a heading. */
  static String block(String heading) throws IOException {
    Matcher block = Pattern.compile(
            "(?ms)^#+ " + Pattern.quote(heading) + "\\R(?:(?!^#).)*?^```\\w+\\R(.*?)^```")
        .matcher(Files.readString(PAGE));
    if (!block.find()) {
      throw new IllegalArgumentException(PAGE + " has no code block below '" + heading + "'");
    }
    return block.group(1);
  }
}
