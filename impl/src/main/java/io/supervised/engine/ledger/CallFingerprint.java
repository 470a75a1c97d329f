package io.supervised.engine.ledger;

import io.supervised.engine.state.tree.Name;
import io.supervised.engine.state.tree.TreeNode;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Hashes arguments by value. The result is stored, so it ignores what may differ between two attempts of one request: object identity,
 * collection classes, the order of sets and maps, the width of integers, declared renames, and fields with their default value.
 */
final class CallFingerprint {
  private static final Set<Object> DEFAULTS = Set.of(0, 0L, 0f, 0d, false);

  private final Map<TreeNode, Long> visited = new HashMap<>();

  private CallFingerprint() {}

  static long of(String method, TreeNode arguments) {
    return hash(method + " " + new CallFingerprint().all(arguments));
  }

  /** The first 128 bits of the SHA-256 hash. */
  static UUID digest(String text) {
    ByteBuffer chars = ByteBuffer.allocate(text.length() * Character.BYTES);
    chars.asCharBuffer().put(text); // a charset would replace unpaired surrogates
    try {
      ByteBuffer hash = ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(chars.array()));
      return new UUID(hash.getLong(), hash.getLong());
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private static long hash(String text) {
    return digest(text).getMostSignificantBits();
  }

  private String text(@Nullable Object wrapped) {
    Object value = TreeNode.unwrap(wrapped);
    if (value instanceof TreeNode node) {
      if (visited.putIfAbsent(node, 0L) == null) { // 0 stands for a cycle
        visited.put(node, hash(node.kind() + content(node)));
      }
      return "#" + visited.get(node);
    } else if (value instanceof String string) {
      return string.length() + ":" + string;
    } else if (value instanceof Double || value instanceof Float) {
      return Double.toHexString(((Number) value).doubleValue()); // toString differs between JDKs
    }
    return value instanceof byte[] bytes
        ? "x" + HexFormat.of().formatHex(bytes)
        : String.valueOf(value);
  }

  private String content(TreeNode node) {
    List<Name> fields = node.shape().fields();
    return switch (node.kind()) {
      case OBJECT ->
        original(node.shape().type())
            + IntStream.range(0, fields.size())
                .filter(at -> !isDefault(node.values()[at]))
                .mapToObj(at -> original(fields.get(at)) + "=" + text(node.values()[at]))
                .sorted()
                .toList();
      case ENUM -> original(fields.get(0));
      case LIST -> {
        Stream<String> elements = node.elements().stream().map(this::text);
        yield (node.source() instanceof Set ? elements.sorted() : elements)
            .toList()
            .toString();
      }
      case MAP ->
        IntStream.range(0, node.elements().size() / 2)
            .mapToObj(at ->
                text(node.elements().get(2 * at)) + "=" + text(node.elements().get(2 * at + 1)))
            .sorted()
            .toList()
            .toString();
      case VALUE, WRAPPER, SERIALIZED -> all(node);
    };
  }

  private String all(TreeNode node) {
    return Arrays.stream(node.values()).map(this::text).toList().toString();
  }

  private static boolean isDefault(@Nullable Object wrapped) {
    Object value = TreeNode.unwrap(wrapped);
    return value == null || DEFAULTS.contains(value);
  }

  /** The oldest name, without package and enclosing class. */
  private static String original(Name name) {
    String first = name.former().isEmpty() ? name.current() : name.former().get(0);
    return first.substring(Math.max(first.lastIndexOf('.'), first.lastIndexOf('$')) + 1);
  }
}
