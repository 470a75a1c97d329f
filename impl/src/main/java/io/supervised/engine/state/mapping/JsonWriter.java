package io.supervised.engine.state.mapping;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import io.supervised.engine.state.tree.Name;
import io.supervised.engine.state.tree.NodeKind;
import io.supervised.engine.state.tree.TreeNode;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Shows one tree as JSON. Secret and serialized values become placeholders, which {@link JsonReader} resolves again. */
public final class JsonWriter {
  static final String ID = "@id";
  static final String REFERENCE = "@ref";
  static final String ITEMS = "@items";
  static final String ENTRIES = "@entries";
  static final String TEXT = "@text";

  static final JsonFactory FACTORY = JsonFactory.builder()
      .recyclerPool(JsonRecyclerPools.nonRecyclingPool())
      .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
      .streamReadConstraints(StreamReadConstraints.builder()
          .maxStringLength(Integer.MAX_VALUE)
          .maxNameLength(Integer.MAX_VALUE)
          .build())
      .build();

  /** A value behind a placeholder; {@code field} is the only field name under which a secret may be put back. */
  record Hidden(@Nullable Object value, @Nullable String field) {}

  private final Set<String> secretNames;
  private final Map<TreeNode, Integer> ids = new HashMap<>();
  private final Map<String, Hidden> hidden = new HashMap<>();
  private final String json;

  /** Masks the fields that the tree marks as secret, and all with one of these names. */
  public JsonWriter(TreeNode root, Set<String> secretNames) {
    this.secretNames = secretNames;
    StringWriter text = new StringWriter();
    try (JsonGenerator out = FACTORY.createGenerator(text)) {
      out.writeStartObject();
      fields(root, "", out);
      out.writeEndObject();
    } catch (IOException tooDeep) {
      throw new UncheckedIOException(tooDeep);
    }
    this.json = text.toString();
  }

  public String json() {
    return json;
  }

  Map<String, Hidden> hidden() {
    return hidden;
  }

  static boolean isPlaceholder(String text) {
    return text.startsWith("<secret:") || text.startsWith("<serialized:");
  }

  private void fields(TreeNode node, String prefix, JsonGenerator out) throws IOException {
    for (int at = 0; at < node.values().length; at++) {
      Name name = node.shape().fields().get(at);
      out.writeFieldName(name.current());
      if (name.secret() || name.all().anyMatch(secretNames::contains)) {
        out.writeString(hide(
            "secret:" + prefix + name.current(), new Hidden(node.values()[at], name.current())));
      } else {
        value(node.values()[at], prefix + name.current(), out);
      }
    }
  }

  private String hide(String label, Hidden value) {
    String placeholder = "<" + label + ">";
    return hidden.putIfAbsent(placeholder, value) == null ? placeholder : hide(label + "'", value);
  }

  private void value(@Nullable Object value, String path, JsonGenerator out) throws IOException {
    Object inner = TreeNode.unwrap(value);
    Object scalar = scalar(inner);
    if (scalar instanceof String text && isPlaceholder(text)) {
      out.writeStartObject();
      out.writeStringField(TEXT, text);
      out.writeEndObject();
    } else if (scalar != null || !(inner instanceof TreeNode node)) {
      out.writeObject(scalar);
    } else if (node.kind() == NodeKind.SERIALIZED || node.kind() == NodeKind.WRAPPER) {
      out.writeString(hide("serialized:" + path + " " + node.type(), new Hidden(value, null)));
    } else {
      composite(
          node,
          node.isShared() || (value instanceof TreeNode outer && outer.isShared()),
          path,
          out);
    }
  }

  private void composite(TreeNode node, boolean shared, String path, JsonGenerator out)
      throws IOException {
    if (node.kind() == NodeKind.LIST && !shared) {
      array(node.elements(), path, out);
      return;
    }
    out.writeStartObject();
    Integer id = shared ? ids.putIfAbsent(node, ids.size() + 1) : null;
    if (id != null) {
      out.writeNumberField(REFERENCE, id);
    } else {
      if (shared) {
        out.writeNumberField(ID, ids.size());
      }
      content(node, shared, path, out);
    }
    out.writeEndObject();
  }

  private void content(TreeNode node, boolean shared, String path, JsonGenerator out)
      throws IOException {
    List<@Nullable Object> elements = node.elements();
    if (node.kind() == NodeKind.OBJECT) {
      out.writeStringField(PlainTree.TYPE, node.type());
      fields(node, path + ".", out);
    } else if (node.kind() == NodeKind.MAP && !shared && hasTextKeys(elements)) {
      for (int at = 0; at < elements.size(); at += 2) {
        String key = keyText(elements.get(at));
        out.writeFieldName(key);
        value(elements.get(at + 1), path + "[" + key + "]", out);
      }
    } else {
      out.writeFieldName(node.kind() == NodeKind.MAP ? ENTRIES : ITEMS);
      array(elements, path, out);
    }
  }

  private void array(List<@Nullable Object> elements, String path, JsonGenerator out)
      throws IOException {
    out.writeStartArray();
    for (int at = 0; at < elements.size(); at++) {
      value(elements.get(at), path + "[" + at + "]", out);
    }
    out.writeEndArray();
  }

  private static boolean hasTextKeys(List<@Nullable Object> entries) {
    Set<String> keys = new HashSet<>();
    for (int at = 0; at < entries.size(); at += 2) {
      String key = keyText(entries.get(at));
      if (key == null || key.startsWith("@") || !keys.add(key)) {
        return false;
      }
    }
    return true;
  }

  static @Nullable String keyText(@Nullable Object key) {
    return Objects.toString(scalar(key), null);
  }

  /** The text, number or boolean that shows a value; null if it has none. */
  static @Nullable Object scalar(@Nullable Object value) {
    if (value instanceof TreeNode node) {
      return switch (node.kind()) {
        case ENUM -> node.shape().fields().get(0).current();
        case VALUE -> scalar(ValueType.read(node));
        default -> null;
      };
    } else if (value instanceof byte[] bytes) {
      return Base64.getEncoder().encodeToString(bytes);
    } else if ((value instanceof Double || value instanceof Float)
        && !Double.isFinite(((Number) value).doubleValue())) {
      return value.toString();
    } else if (value == null || value instanceof Number || value instanceof Boolean) {
      return value;
    }
    ValueType type = ValueType.forClass(value.getClass());
    Object leaf = type == null ? null : type.toLeaf().apply(value);
    return leaf instanceof byte[] ? value.toString() : leaf;
  }
}
