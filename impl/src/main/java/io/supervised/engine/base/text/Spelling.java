package io.supervised.engine.base.text;

import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/** Suggests a correction for a misspelled word. */
public final class Spelling {

  private Spelling() {}

  /** Returns the word with the smallest edit distance; on a tie, the first in alphabetical order. */
  public static String nearest(String written, Set<String> words) {
    return words.stream()
        .min(Comparator.<String>comparingInt(word -> distance(written, word))
            .thenComparing(Comparator.naturalOrder()))
        .orElse("");
  }

  /** The nearest word, if a slip can explain the difference: up to two edits, in at most half of the letters. */
  public static Optional<String> closeTo(String written, Set<String> words) {
    return Optional.of(nearest(written, words))
        .filter(word ->
            distance(written, word) <= Math.min(2, word.replace("-", "").length() / 2));
  }

  /** The insertions, deletions, replacements and swaps of neighbours that turn one text into the other. */
  public static int distance(String one, String other) {
    int[][] edits = new int[one.length() + 1][other.length() + 1];
    for (int line = 0; line <= one.length(); line++) {
      for (int column = 0; column <= other.length(); column++) {
        if (line == 0 || column == 0) {
          edits[line][column] = line + column;
          continue;
        }
        int replaced = edits[line - 1][column - 1]
            + (one.charAt(line - 1) == other.charAt(column - 1) ? 0 : 1);
        int least =
            Math.min(replaced, Math.min(edits[line - 1][column], edits[line][column - 1]) + 1);
        boolean swapped = line > 1
            && column > 1
            && one.charAt(line - 1) == other.charAt(column - 2)
            && one.charAt(line - 2) == other.charAt(column - 1);
        edits[line][column] = swapped ? Math.min(least, edits[line - 2][column - 2] + 1) : least;
      }
    }
    return edits[one.length()][other.length()];
  }
}
