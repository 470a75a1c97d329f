package io.supervised.examples.quickstart;

import java.io.Console;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;

/**
 * Writes headings, lines and tables to a log or to standard output, which is coloured if it is a
 * terminal and {@code NO_COLOR} is not set.
 */
final class Screen {

  private static final String INDENT = "     ";
  private static final String BOLD = "1";
  private static final String GREEN = "32;1";
  private static final String RED = "31;1";

  private final PrintStream out;
  private final boolean colours;
  private volatile boolean muted;

  Screen(PrintStream out, boolean colours) {
    this.out = out;
    this.colours = colours;
  }

  static Screen ofThisTerminal() {
    boolean wanted = System.getenv("NO_COLOR") == null && !"dumb".equals(System.getenv("TERM"));
    return new Screen(System.out, wanted && isTerminal());
  }

  void heading(String text) {
    print("");
    print(coloured(BOLD, text));
  }

  @SuppressWarnings("AnnotateFormatMethod") // the example does not depend on Error Prone
  void say(String form, Object... values) {
    print("   " + String.format(Locale.ROOT, form, values));
  }

  void show(Table table) {
    List<String> lines = table.lines();
    print(coloured(BOLD, lines.get(0)));
    lines.stream().skip(1).forEach(this::print);
  }

  /** Prints a label, followed by words wrapped to the table width. */
  void list(String label, String words) {
    say("%s", label);
    StringBuilder line = new StringBuilder(INDENT);
    for (String word : words.split(" ", -1)) {
      if (line.length() + 1 + word.length() > Table.WIDTH) {
        print(line);
        line = new StringBuilder(INDENT);
      }
      line.append(' ').append(word);
    }
    print(line);
  }

  void verdict(String text) {
    print("");
    print(coloured(GREEN, text));
  }

  void failure(String text) {
    print("");
    print(coloured(RED, text));
  }

  static String count(long number, String one) {
    return count(number, one, one + "s");
  }

  static String count(long number, String one, String many) {
    return String.format(Locale.ROOT, "%,d %s", number, number == 1 ? one : many);
  }

  /** Suppresses further output, because failures are expected after the user aborts the program. */
  void mute() {
    muted = true;
  }

  private void print(Object line) {
    if (!muted) {
      out.println(line);
    }
  }

  private String coloured(String code, String text) {
    return colours ? "\u001b[" + code + "m" + text + "\u001b[0m" : text;
  }

  @SuppressWarnings("SystemConsoleNull") // it is null again from JDK 25
  private static boolean isTerminal() {
    Console console = System.console();
    return console != null && console.isTerminal();
  }
}
