package io.supervised.engine.codec.tree;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads what {@link DocumentWriter} writes. It allocates for the values that are present, never for an announced count. */
final class DocumentReader {
  private final CBORParser in;
  private final List<Shape> shapes = new ArrayList<>();
  private final List<Object> shared = new ArrayList<>();

  /** A node whose values are being read, with its index in {@link #shared} or -1. */
  private record OpenNode(TreeNode node, int number, List<@Nullable Object> values) {}

  private DocumentReader(CBORParser in) {
    this.in = in;
  }

  static StateDocument read(byte[] bytes) throws IOException {
    try (CBORParser in = Cbor.FACTORY.createParser(bytes)) {
      return new DocumentReader(in).document();
    } catch (RuntimeException malformed) {
      throw new IOException(malformed);
    }
  }

  private StateDocument document() throws IOException {
    Cbor.expect(in, JsonToken.START_ARRAY);
    int format = in.nextIntValue(0);
    Cbor.require(format >= StateDocument.OLDEST_FORMAT && format <= StateDocument.FORMAT);
    Cbor.expect(in, JsonToken.START_ARRAY);
    TreeNode root = tree();
    Map<String, byte[]> sections = new HashMap<>();
    if (Cbor.hasNext(in)) {
      Sections.readMap(in, sections);
      Cbor.expect(in, JsonToken.END_ARRAY);
    }
    Cbor.require(root.kind() == NodeKind.OBJECT && !root.isShared() && in.nextToken() == null);
    return new StateDocument(root, Map.copyOf(sections));
  }

  private TreeNode tree() throws IOException {
    Deque<OpenNode> parents = new ArrayDeque<>();
    OpenNode current = begin();
    while (true) {
      if (!Cbor.hasNext(in)) {
        Object complete = end(current);
        if (parents.isEmpty()) {
          return current.node();
        }
        current = parents.pop();
        current.values().add(complete);
      } else if (in.currentToken() == JsonToken.START_ARRAY) {
        parents.push(current);
        current = begin();
      } else {
        current.values().add(leaf());
      }
    }
  }

  private OpenNode begin() throws IOException {
    boolean shareable = in.getCurrentTag() == Cbor.SHAREABLE;
    TreeNode node = new TreeNode(shape());
    if (shareable) {
      shared.add(node.share());
    }
    return new OpenNode(node, shareable ? shared.size() - 1 : -1, new ArrayList<>());
  }

  /** Returns the node, or the string that it stands for. */
  private Object end(OpenNode open) throws IOException {
    TreeNode node = open.node();
    node.set(node.shape(), open.values().toArray(), 0);
    Cbor.require(isWellFormed(node));
    if (open.number() >= 0
        && node.shape().equals(StateDocument.TEXT)
        && node.values()[0] instanceof String text) {
      shared.set(open.number(), text);
      return text;
    }
    return node;
  }

  private Shape shape() throws IOException {
    if (in.nextToken() == JsonToken.VALUE_NUMBER_INT) {
      return shapes.get(in.getIntValue());
    }
    Shape shape = ShapeCodec.read(in.getBinaryValue());
    shapes.add(shape);
    return shape;
  }

  private @Nullable Object leaf() throws IOException {
    return switch (in.currentToken()) {
      case VALUE_NULL -> null;
      case VALUE_TRUE, VALUE_FALSE -> in.getBooleanValue();
      case VALUE_STRING -> in.getText();
      case VALUE_EMBEDDED_OBJECT -> in.getBinaryValue();
      default -> in.getCurrentTag() == Cbor.SHARED ? shared.get(in.getIntValue()) : number();
    };
  }

  private Number number() throws IOException {
    Number number = in.getNumberValue();
    Cbor.require(!(number instanceof BigInteger || number instanceof BigDecimal));
    return number;
  }

  private static boolean isWellFormed(TreeNode node) {
    @Nullable Object[] values = node.values();
    int fields = node.shape().fields().size();
    return switch (node.kind()) {
      case OBJECT -> values.length == fields;
      case ENUM -> values.length == 0 && fields == 1;
      case VALUE -> values.length == 1 && !(values[0] instanceof TreeNode);
      case WRAPPER -> values.length == 1;
      case LIST -> values.length >= fields;
      case MAP -> values.length >= fields && (values.length - fields) % 2 == 0;
      case SERIALIZED ->
        values.length == 2
            && values[0] instanceof TreeNode frame
            && frame.values().length == 1
            && frame.values()[0] instanceof byte[]
            && values[1] instanceof Integer;
    };
  }
}
