package io.supervised.tck.docs;

import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The pages in the root of the project and below docs, as text. */
final class Documents {

  static final Path ROOT = Path.of("..");

  private static final Pattern CODE = Pattern.compile("```.*?```", Pattern.DOTALL);
  private static final Pattern JAVA = Pattern.compile("```java(.*?)```", Pattern.DOTALL);
  private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
  private static final Pattern HEADING = Pattern.compile("^#+ (.*)$", Pattern.MULTILINE);
  private static final Pattern CLASS =
      Pattern.compile("`((?:[a-z]+/)+[A-Z]\\w+)(?:\\.(?!java)\\w+)?`");

  private static final Pattern VARIABLE = Pattern.compile("name: (SUPERVISED_\\w+)");
  private static final Pattern KEY = Pattern.compile("`(supervised\\.[\\w.-]+)");

  private Documents() {}

  static List<Path> pages() throws IOException {
    try (Stream<Path> root = Files.list(ROOT);
        Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
      return Stream.concat(root, docs)
          .filter(file -> file.toString().endsWith(".md"))
          .sorted()
          .toList();
    }
  }

  static List<String> javaBlocks(Path page) throws IOException {
    return matches(JAVA, Files.readString(page));
  }

  /** Links of a page to files or headings of the project that are not there. */
  static List<String> brokenLinks(Path page) throws IOException {
    List<String> broken = new ArrayList<>();
    for (String link : found(LINK, page)) {
      String[] target = link.split("#", 2);
      Path file = target[0].isEmpty() ? page : page.resolveSibling(target[0]);
      boolean outside = link.contains("://");
      if (!outside
          && (!Files.exists(file) || (target.length == 2 && !anchors(file).contains(target[1])))) {
        broken.add(page.getFileName() + ": " + link);
      }
    }
    return broken;
  }

  /** Variables of an environment in a page that stand for no key of the configuration. */
  static List<String> unknownVariables(Path page) throws IOException {
    Set<String> known =
        matches(KEY, Files.readString(ROOT.resolve("docs/reference/configuration.md"))).stream()
            .map(key -> key.replaceAll("\\W", "_").toUpperCase(Locale.ROOT))
            .collect(toSet());
    return matches(VARIABLE, Files.readString(page)).stream()
        .filter(variable -> !known.contains(variable))
        .map(variable -> page.getFileName() + ": " + variable)
        .toList();
  }

  /** Classes that a page names with their package, as {@code core/Leader}, and that are not there. */
  static List<String> unknownClasses(Path page, Set<String> sources) throws IOException {
    return found(CLASS, page).stream()
        .filter(name -> sources.stream().noneMatch(file -> file.endsWith("/" + name + ".java")))
        .map(name -> page.getFileName() + ": " + name)
        .toList();
  }

  /** As they are made of headings where the pages are shown. */
  private static Set<String> anchors(Path page) throws IOException {
    return found(HEADING, page).stream()
        .map(heading ->
            heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w\\- ]", "").replace(' ', '-'))
        .collect(toSet());
  }

  private static List<String> found(Pattern pattern, Path page) throws IOException {
    return matches(pattern, CODE.matcher(Files.readString(page)).replaceAll(""));
  }

  private static List<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).toList();
  }
}
