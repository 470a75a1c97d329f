package io.supervised.engine.base.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes the invisible characters of users' names as escapes with a hexadecimal code point, so that a name can be printed and typed. */
public final class Escapes {

  private static final String ESCAPE = "\\\\u\\{((?:10|\\p{XDigit})?\\p{XDigit}{1,4})}";
  private static final Pattern ESCAPED = Pattern.compile(ESCAPE);

  /** Includes a backslash that would be mistaken for the start of an escape. */
  private static final Pattern INVISIBLE =
      Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]|(?=" + ESCAPE + ")\\\\");

  private Escapes() {}

  public static String escape(String text) {
    return INVISIBLE
        .matcher(text)
        .replaceAll(found ->
            Matcher.quoteReplacement(String.format("\\u{%X}", found.group().codePointAt(0))));
  }

  /** Reverses {@link #escape}. Any other backslash stands for itself. */
  public static String unescape(String text) {
    return ESCAPED
        .matcher(text)
        .replaceAll(found ->
            Matcher.quoteReplacement(Character.toString(Integer.parseInt(found.group(1), 16))));
  }

  /** Escapes and shortens a parameter of a message: declare it as {@code @FormatWith(Escapes.Name.class) String}. */
  public record Name(@Nullable String name) {

    /** Longer than any valid name. */
    private static final int MAX_LENGTH = 600;

    @Override
    public String toString() {
      String text = String.valueOf(name);
      return text.length() <= MAX_LENGTH
          ? escape(text)
          : escape(text.substring(0, MAX_LENGTH / 10)) + "... (" + text.length() + " characters)";
    }
  }
}
