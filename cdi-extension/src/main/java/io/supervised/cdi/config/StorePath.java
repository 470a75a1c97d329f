package io.supervised.cdi.config;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses {@code supervised.store.path}. Almost any text is a valid relative path, so a typing error would put the store off its volume. */
final class StorePath {

  static final String FORM =
      "a directory such as /var/lib/shop, ~/shop or file:///var/lib/shop, without quotes, comments or"
          + " unexpanded variables, and with / as separator";

  /** Quotes, invisible characters, trailing comments, variables, URLs, another user's home, and a doubled assignment. */
  private static final Pattern MISTYPED = Pattern.compile(
      "[\"`\u201c-\u201f\u00ab\u00bb\\p{Cc}\\p{Cf}]|^['\u2018-\u201b<=~\\h]|['\u2018-\u201b>;\\h]$|(^|\\h)#|\\h(//|;)"
          + "|(^|[/\\\\])\\$\\w|\\$[{(]|%[A-Za-z_]\\w+%|^[A-Za-z][\\w+.-]+:");

  /** Where such a path is not absolute, it is meant for another system, or a properties file has swallowed its backslashes. */
  private static final Pattern WINDOWS = Pattern.compile("^([A-Za-z]:|\\\\)");

  private StorePath() {}

  /** The absolute directory; empty if the text is not understood. */
  static Optional<Path> parse(String text) {
    try {
      if (text.regionMatches(true, 0, "file:", 0, "file:".length())) {
        return Optional.of(Path.of(URI.create(text)))
            .filter(path -> !MISTYPED.matcher(path.toString()).find());
      }
      boolean home = text.equals("~") || text.startsWith("~/");
      Path path = Path.of(home ? System.getProperty("user.home") + text.substring(1) : text);
      boolean mustBeAbsolute = home || WINDOWS.matcher(text).find();
      return text.isEmpty()
              || MISTYPED.matcher(home ? text.substring(1) : text).find()
              || (mustBeAbsolute && !path.isAbsolute())
          ? Optional.empty()
          : Optional.of(path.toAbsolutePath());
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }
}
