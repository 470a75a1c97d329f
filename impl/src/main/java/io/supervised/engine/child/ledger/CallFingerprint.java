package io.supervised.engine.child.ledger;

import static io.supervised.engine.base.reflect.Reflection.simpleName;

import io.supervised.engine.base.wire.Digests;
import io.supervised.engine.codec.mapping.BeanSchema;
import io.supervised.engine.codec.tree.Name;
import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.TreeNode;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Hashes arguments by value, in version 1. Receipts store the result, so it must never change. It ignores what may differ between two
 * attempts of one request: object identity, collection classes, the order of sets and maps, the width of integers, declared renames, and
 * fields with their default value. Some different requests have the same hash; {@link ExactFingerprint} distinguishes them.
 */
class CallFingerprint {
  private static final List<Object> ZEROS = List.of(0, 0L, 0f, 0d, false);

  private final Map<TreeNode, String> texts = new HashMap<>();

  private final BeanSchema schema;

  CallFingerprint(BeanSchema schema) {
    this.schema = schema;
  }

  private record Visit(TreeNode node, Iterator<?> rest) {
    Visit(TreeNode node) {
      this(
          node,
          (node.kind() == NodeKind.LIST || node.kind() == NodeKind.MAP
                  ? node.elements()
                  : Arrays.asList(node.values()))
              .iterator());
    }
  }

  /** Hashes the children of each node before the node. It does not recurse, because a graph can be deeper than the stack. */
  final long of(String method, TreeNode arguments) {
    Deque<Visit> path = new ArrayDeque<>(List.of(new Visit(arguments)));
    while (!path.isEmpty()) {
      if (!path.element().rest().hasNext()) {
        TreeNode done = path.pop().node();
        texts.put(done, "#" + hash(label(done) + content(done)));
      } else if (unwrap(path.element().rest().next()) instanceof TreeNode child
          && texts.putIfAbsent(child, cycle(path.size())) == null) {
        path.push(new Visit(child));
      }
    }
    return hash(method + " " + all(arguments));
  }

  /** The text of a reference back to the enclosing node at a depth. */
  String cycle(int depth) {
    return "#0";
  }

  /** The text that precedes the content of a node. */
  String label(TreeNode node) {
    return node.kind() + (node.kind() == NodeKind.OBJECT ? original(node.shape().type()) : "");
  }

  String fieldName(Name field) {
    return original(field);
  }

  @Nullable
  Object unwrap(@Nullable Object value) {
    return TreeNode.unwrap(value);
  }

  /** Whether a field of an object is left out, so that a release can add one. Version 1 never saw those of a plain superclass. */
  boolean ignores(TreeNode object, int field) {
    Object value = unwrap(object.values()[field]);
    return value == null || isZero(value) || schema.isInheritedFromPlainClass(object, field);
  }

  static boolean isZero(Object value) {
    return ZEROS.contains(value);
  }

  /** The first 128 bits of the SHA-256 hash. */
  static UUID digest(String text) {
    ByteBuffer chars = ByteBuffer.allocate(text.length() * Character.BYTES);
    chars.asCharBuffer().put(text); // a charset would replace unpaired surrogates
    ByteBuffer hash = ByteBuffer.wrap(Digests.sha256().digest(chars.array()));
    return new UUID(hash.getLong(), hash.getLong());
  }

  static long hash(String text) {
    return digest(text).getMostSignificantBits();
  }

  private String text(@Nullable Object wrapped) {
    Object value = unwrap(wrapped);
    return switch (value) {
      case TreeNode node -> String.valueOf(texts.get(node));
      case String string -> string.length() + ":" + string;
      case Double number -> Double.toHexString(number); // toString differs between JDKs
      case Float number -> Double.toHexString(number.doubleValue());
      case null, default ->
        value instanceof byte[] bytes
            ? "x" + HexFormat.of().formatHex(bytes)
            : String.valueOf(value);
    };
  }

  private String content(TreeNode node) {
    List<Name> fields = node.shape().fields();
    return switch (node.kind()) {
      case OBJECT ->
        IntStream.range(0, fields.size())
            .filter(at -> !ignores(node, at))
            .mapToObj(at -> fieldName(fields.get(at)) + "=" + text(node.values()[at]))
            .sorted()
            .toList()
            .toString();
      case ENUM -> fieldName(fields.get(0));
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

  static String oldest(Name name) {
    return name.former().isEmpty() ? name.current() : name.former().get(0);
  }

  /** The oldest name, without package and enclosing class. */
  static String original(Name name) {
    return simpleName(oldest(name));
  }
}
