package io.supervised.tck.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A Java block of a page that shows a whole source file.
 *
 * @param file the path below {@code src/main/java} or {@code src/test/java}
 */
record Listing(String file, String code) {

  private static final Pattern BLOCK = Pattern.compile("(?m)^(.*)\\R+```java\\R((?s:.*?))^```");
  private static final Pattern FILE = Pattern.compile("`src/(?:main|test)/java/([\\w/]+\\.java)`");

  /** Reads the Java blocks of a page. Fails unless the paragraph before each block names its file. */
  static List<Listing> allOf(Path page) throws IOException {
    return BLOCK
        .matcher(Files.readString(page))
        .results()
        .map(block -> of(page, block))
        .toList();
  }

  private static Listing of(Path page, MatchResult block) {
    List<String> files =
        FILE.matcher(block.group(1)).results().map(name -> name.group(1)).toList();
    assertThat(files).as("files that %s names in '%s'", page, block.group(1)).hasSize(1);
    return new Listing(files.get(0), block.group(2));
  }
}
