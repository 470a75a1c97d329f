package io.supervised.engine.segment;

/**
 * The segment that a name belongs to, as far as a node knows.
 *
 * @param segment a segment other than that of the name's hash
 * @param moves the move count of the name at that time; a hint with a higher count is newer
 */
public record SegmentHint(int segment, long moves) {

  private static final char SEPARATOR = ' ';

  /** Creates the hint for a name that was never moved. */
  public SegmentHint(int segment) {
    this(segment, 0);
  }

  /** The text form, which is the segment number alone for a name that was never moved. */
  public String text() {
    return moves == 0 ? Integer.toString(segment) : segment + "" + SEPARATOR + moves;
  }

  /** Parses the text form. */
  public static SegmentHint read(String text) {
    int at = text.indexOf(SEPARATOR);
    return at < 0
        ? new SegmentHint(Integer.parseInt(text))
        : new SegmentHint(
            Integer.parseInt(text.substring(0, at)), Long.parseLong(text.substring(at + 1)));
  }
}
