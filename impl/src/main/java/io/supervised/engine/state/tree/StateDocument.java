package io.supervised.engine.state.tree;

import java.io.IOException;
import java.util.Arrays;
import java.util.Map;

/**
 * The content of a snapshot in format 2: the self-described CBOR array {@code [2, root, {section: bytes}]}. A reader of format 1 takes
 * the first five bytes for a count beyond any size limit, and fails.
 *
 * @param sections data that is committed together with the state, by name; a node retains those that it does not know
 */
public record StateDocument(TreeNode root, Map<String, byte[]> sections) {
  /** The deepest nesting of objects and collections. Slightly above the limit of format 1. */
  public static final int MAX_DEPTH = 256;

  static final int FORMAT = 2;
  private static final byte[] SIGNATURE = {(byte) 0xd9, (byte) 0xd9, (byte) 0xf7};
  private static final int FORMAT_OFFSET = SIGNATURE.length + 1;

  /** False for format 1. */
  public static boolean isDocument(byte[] bytes) {
    return bytes.length > FORMAT_OFFSET
        && Arrays.equals(bytes, 0, SIGNATURE.length, SIGNATURE, 0, SIGNATURE.length);
  }

  public static boolean hasNewerFormat(byte[] bytes) {
    return isDocument(bytes) && bytes[FORMAT_OFFSET] > FORMAT;
  }

  public static StateDocument read(byte[] bytes) throws IOException {
    return DocumentReader.read(bytes);
  }

  /** Equal trees give equal bytes. Throws {@link LimitExceededException}. */
  public byte[] write(int maxBytes) {
    return DocumentWriter.write(this, maxBytes);
  }
}
