package io.supervised.engine.codec.tree;

import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The content of a snapshot: the self-described CBOR array {@code [format, root, {section: bytes}]}. Formats 2 to 4 have one grammar;
 * the number is that of the oldest reader which can restore the tree. A reader of format 1 takes the first five bytes for a count beyond
 * any size limit, and fails.
 *
 * @param sections data that is committed together with the state, by name; a node retains those that it does not know
 */
public record StateDocument(TreeNode root, Map<String, byte[]> sections) {
  /** The longest path of references in format 2. Format 3 has no such limit. */
  public static final int MAX_DEPTH = 256;

  /** The newest format. */
  public static final int FORMAT = 4;

  /** The format that adds deep graphs, blocking queues and the collections of Kotlin. */
  static final int FORMAT_3 = 3;

  static final int OLDEST_FORMAT = 2;

  /** Stands for a string that occurs repeatedly. */
  static final Shape TEXT = Shape.of(NodeKind.VALUE, "String");

  /** The simple names of the blocking queues of the JDK that are stored by their elements. */
  public static final Set<String> QUEUES = Set.of(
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

  /**
   * Whether a value of a tree is a byte array with a further document, as a library or a keyed unit stores its values.
   * The document may follow a tag of one byte.
   */
  public static boolean isNestedIn(@Nullable Object value) {
    return value instanceof TreeNode node
        && node.kind() == NodeKind.VALUE
        && node.type().equals("byte[]")
        && node.values()[0] instanceof byte[] bytes
        && (beginsAt(bytes, 0) || beginsAt(bytes, 1));
  }

  /** Any self-described CBOR has the signature, so the array of two or three elements must follow it. */
  private static boolean beginsAt(byte[] bytes, int start) {
    int array = start + SIGNATURE.length;
    return bytes.length > start + FORMAT_OFFSET
        && Arrays.equals(bytes, start, array, SIGNATURE, 0, SIGNATURE.length)
        && (bytes[array] == (byte) 0x82 || bytes[array] == (byte) 0x83);
  }

  public static boolean hasNewerFormat(byte[] bytes) {
    return isDocument(bytes) && bytes[FORMAT_OFFSET] > FORMAT;
  }

  /** The oldest format that has a shape. A reader of format 2 would silently create another class for a later collection. */
  static int formatOf(Shape shape) {
    String type = shape.type().current();
    return switch (shape.kind()) {
      case LIST, MAP ->
        QUEUES.contains(type) || type.startsWith("kotlin.") ? FORMAT_3 : OLDEST_FORMAT;
      case WRAPPER -> AdaptedShapes.isName(type) ? FORMAT : OLDEST_FORMAT;
      default -> OLDEST_FORMAT;
    };
  }

  public static StateDocument read(byte[] bytes) throws IOException {
    return DocumentReader.read(bytes);
  }

  /** Equal trees give equal bytes. Throws {@link LimitExceededException}. */
  public byte[] write(int maxBytes) {
    return DocumentWriter.write(this, maxBytes);
  }
}
