package io.supervised.engine.codec.tagged;

/** The type tags in a frame: the first byte of each value. Tag numbers are never reused. */
public final class Tag {

  public static final byte NULL = 0;
  static final byte FALSE = 1;
  static final byte TRUE = 2;
  static final byte BYTE = 3;
  static final byte SHORT = 4;
  static final byte CHAR = 5;
  public static final byte INT = 6;
  static final byte LONG = 7;
  static final byte FLOAT = 8;
  static final byte DOUBLE = 9;
  public static final byte LATIN1_TEXT = 10;
  public static final byte UTF16_TEXT = 11;
  public static final byte BYTES = 12;
  static final byte UUID = 13;
  static final byte INSTANT = 14;
  static final byte DURATION = 15;
  public static final byte OPTIONAL = 16;

  /** The value is the next object of the stream at the end of the frame. */
  public static final byte OBJECT = 17;

  /** A {@link FlatCollection}: its type, the number of values, and their short forms. Never stored. */
  public static final byte COLLECTION = 18;

  private Tag() {}
}
