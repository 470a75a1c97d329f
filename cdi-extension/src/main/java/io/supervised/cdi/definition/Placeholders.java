package io.supervised.cdi.definition;

import java.util.Optional;
import java.util.function.Function;

/** Expands <code>${key}</code> and <code>${key:default}</code> in annotation values. A default may contain placeholders. */
record Placeholders(Function<String, Optional<String>> config) {

  private static final String OPEN = "${";

  /**
   * Returns the text with all placeholders replaced.
   *
   * @throws IllegalArgumentException if one is malformed, or has neither a value nor a default
   */
  String expand(String text) {
    int start = text.indexOf(OPEN);
    if (start < 0) {
      return text;
    }
    int end = closingBrace(text, start);
    return text.substring(0, start)
        + valueOf(text.substring(start + OPEN.length(), end))
        + expand(text.substring(end + 1));
  }

  private String valueOf(String placeholder) {
    String[] keyAndDefault = placeholder.split(":", 2);
    String key = keyAndDefault[0].strip();
    if (key.isEmpty()) {
      throw new IllegalArgumentException(
          "a placeholder has no key: write ${key} or ${key:default}");
    }
    Optional<String> value = config.apply(key);
    if (value.isEmpty() && keyAndDefault.length == 1) {
      throw new IllegalArgumentException(
          key + " is not configured: set it, or add a default as in ${" + key + ":off}");
    }
    return value.orElseGet(() -> expand(keyAndDefault[1]));
  }

  private static int closingBrace(String text, int start) {
    int depth = 0;
    for (int i = start; i < text.length(); i++) {
      if (text.charAt(i) == '{') {
        depth++;
      } else if (text.charAt(i) == '}' && --depth == 0) {
        return i;
      }
    }
    throw new IllegalArgumentException("a placeholder is not closed: add }");
  }
}
