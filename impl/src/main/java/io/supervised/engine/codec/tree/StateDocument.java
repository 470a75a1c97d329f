package io.supervised.engine.codec.tree;

import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;

/**
 * The content of a snapshot: the self-described CBOR array {@code [format, root, {section: bytes}]}. Formats 2 and 3 have one grammar;
 * the number is 3 if a reader of format 2 could not restore the tree. A reader of format 1 takes the first five bytes for a count beyond
 * any size limit, and fails.
 *
 * @param sections data that is committed together with the state, by name; a node retains those that it does not know
 */
public record StateDocument(TreeNode root, Map<String, byte[]> sections) {
  /** The longest path of references in format 2. Format 3 has no such limit. */
  public static final int MAX_DEPTH = 256;

  /** The newest format. */
  public static final int FORMAT = 3;

  static final int OLDEST_FORMAT = 2;

  /** Stands for a string that occurs repeatedly. */
  static final Shape TEXT = Shape.of(NodeKind.VALUE, "String");

  private static final Set<String> QUEUES = Set.of(
      "ArrayBlockingQueue",
      "LinkedBlockingDeque",
      "LinkedBlockingQueue",
      "LinkedTransferQueue",
      "PriorityBlockingQueue");
  private static final byte[] SIGNATURE = {(byte) 0xd9, (byte) 0xd9, (byte) 0xf7};
  static final int FORMAT_OFFSET = SIGNATURE.length + 1;

  /** False for format 1. */
  public static boolean isDocument(byte[] bytes) {
    return bytes.length > FORMAT_OFFSET
        && Arrays.equals(bytes, 0, SIGNATURE.length, SIGNATURE, 0, SIGNATURE.length);
  }

  public static boolean hasNewerFormat(byte[] bytes) {
    return isDocument(bytes) && bytes[FORMAT_OFFSET] > FORMAT;
  }

  /** Whether format 2 lacks a collection class. Its readers would silently create another one. */
  static boolean needsFormat3(Shape shape) {
    String type = shape.type().current();
    return (shape.kind() == NodeKind.LIST || shape.kind() == NodeKind.MAP)
        && (QUEUES.contains(type) || type.startsWith("kotlin."));
  }

  public static StateDocument read(byte[] bytes) throws IOException {
    return DocumentReader.read(bytes);
  }

  /** Equal trees give equal bytes. Throws {@link LimitExceededException}. */
  public byte[] write(int maxBytes) {
    return DocumentWriter.write(this, maxBytes);
  }
}
