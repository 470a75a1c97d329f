package io.supervised.tck.docs;

import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.joining;

import io.supervised.tck.docs.MessageScanner.Definition;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Renders message definitions as a page of the manual. */
final class MessageReference {

  private static final Pattern CONVERSION = Pattern.compile("%[\\d$,.<-]*([a-zA-Z%])");
  private static final Pattern MARKUP = Pattern.compile("[\\\\`*_<\\[\\]|&$~]");
  private static final String HEADER = """
      # Messages

      `MessagesTest` generates this page from the sources. Match on ids, which are stable, rather than on the wording.

      An ellipsis stands for a value. The kind is the log level or the exception class, where the definition specifies one.

      | Id | Kind | Message |
      |---|---|---|
      """;

  private MessageReference() {}

  static String render(List<Definition> definitions) {
    return definitions.stream()
        .sorted(comparingInt(Definition::id))
        .map(each -> String.format(
            Locale.ROOT, "| `SUPV%05d` | %s | %s |", each.id(), each.kind(), cell(each.format())))
        .collect(joining("\n", HEADER, "\n"));
  }

  private static String cell(String format) {
    String text = CONVERSION.matcher(format).replaceAll(conversion -> switch (conversion.group(1)) {
      case "%" -> "%";
      case "n" -> " ";
      default -> "…";
    });
    return MARKUP.matcher(text.replaceAll("\\s+", " ").strip()).replaceAll("\\\\$0");
  }
}
