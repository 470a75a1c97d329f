package io.supervised.engine.codec.json;

import io.supervised.engine.codec.mapping.StoredScalars;
import io.supervised.engine.codec.mapping.WrapperType;
import io.supervised.engine.codec.tree.Name;
import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.StateDocument;
import io.supervised.engine.codec.tree.TreeNode;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Completes a document that states no classes, such as an export of release 95a146de, from the values that it replaces. */
final class ReplacedTypes {
  private final Set<String> secretNames;
  private final Set<TreeNode> visited = new HashSet<>();
  private final Set<Object> typed = Collections.newSetFromMap(new IdentityHashMap<>());

  ReplacedTypes(Set<String> secretNames) {
    this.secretNames = secretNames;
  }

  /** Exempts a value whose class the document states. */
  void keep(Object value) {
    typed.add(value);
  }

  void adopt(TreeNode root, TreeNode replaced) {
    fields(root, replaced, 0);
  }

  private @Nullable Object adopt(
      @Nullable Object value, @Nullable Object replaced, boolean key, int depth) {
    if (replaced == null || typed.contains(value) || depth > StateDocument.MAX_DEPTH) {
      return value;
    } else if (replaced instanceof TreeNode wrapper && wrapper.kind() == NodeKind.WRAPPER) {
      return (value == null && WrapperType.named(wrapper.type()).isView())
              || (value instanceof TreeNode node && node.kind() == NodeKind.WRAPPER)
          ? value
          : new TreeNode(wrapper.shape(), adopt(value, wrapper.values()[0], key, depth + 1));
    }
    Object json = StoredScalars.scalar(value);
    if (json != null) {
      return Objects.requireNonNullElse(scalar(json, replaced, key), value);
    }
    if (value instanceof TreeNode node
        && replaced instanceof TreeNode old
        && node.kind() == old.kind()
        && node.kind() != NodeKind.SERIALIZED
        && (!node.isShared() || visited.add(node))) {
      if (node.kind() == NodeKind.OBJECT) {
        fields(node, old, depth + 1);
      } else {
        elements(node, old, depth + 1);
      }
    }
    return value;
  }

  /** A text becomes a number only where JSON requires the quotes. */
  private static @Nullable Object scalar(Object json, Object replaced, boolean key) {
    Object converted = StoredScalars.scalar(replaced) == null
        ? null
        : JsonScalars.read(json, JsonScalars.className(replaced));
    if (converted == null
        || (json instanceof String && !key && !(JsonScalars.json(converted) instanceof String))) {
      return null;
    }
    return Objects.equals(JsonWriter.keyText(converted), JsonWriter.keyText(replaced))
        ? replaced
        : converted;
  }

  private void fields(TreeNode node, TreeNode old, int depth) {
    for (int at = 0; at < node.values().length && node.type().equals(old.type()); at++) {
      Name field = node.shape().fields().get(at);
      if (!JsonWriter.isSecret(field, secretNames)) {
        node.values()[at] = adopt(node.values()[at], old.field(field.current()), false, depth);
      }
    }
  }

  /** A new scalar gets the class of the last old one. */
  private void elements(TreeNode node, TreeNode old, int depth) {
    int[] partners = ElementMatcher.of(old, node);
    int width = ElementMatcher.width(node);
    int first = old.shape().fields().size();
    List<@Nullable Object> elements = node.elements();
    @Nullable Object[] values = Arrays.copyOf(old.values(), first + elements.size());
    for (int at = 0; at < elements.size(); at++) {
      Object element = elements.get(at);
      int from = partners[at / width] < 0 && StoredScalars.scalar(element) != null
          ? old.elements().size() / width - 1
          : partners[at / width];
      Object replaced = from < 0 ? null : old.elements().get(from * width + at % width);
      values[first + at] = adopt(element, replaced, width == 2 && at % 2 == 0, depth);
    }
    node.set(old.shape(), values, 0);
  }
}
