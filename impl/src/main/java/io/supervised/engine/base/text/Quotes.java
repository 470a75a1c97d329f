package io.supervised.engine.base.text;

import java.util.regex.Pattern;

/** Finds the quotes that people put around a value in a file that does not remove them. */
public final class Quotes {

  private static final String QUOTE = "[\"'`\u2018\u2019\u201c\u201d\u201e]";
  private static final Pattern AROUND =
      Pattern.compile("(?s)(^|[,\\s\\[])" + QUOTE + ".*" + QUOTE + "($|[,\\s\\]])");

  private Quotes() {}

  /** Whether quotes surround the text, or an item of a list that commas or white space separate. */
  public static boolean surroundAnItem(String text) {
    return AROUND.matcher(text).find();
  }
}
