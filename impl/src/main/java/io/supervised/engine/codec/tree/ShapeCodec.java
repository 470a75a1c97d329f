package io.supervised.engine.codec.tree;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a shape as {@code [kind, type, [field...], [relative...]]}, where a name is a text or {@code [text, secret, former...]}. An
 * optional fifth element, which release 95a146de ignores, has the owner and the initial collection of each field in turn.
 */
final class ShapeCodec {
  /** The positions are part of the stored format. */
  private static final List<NodeKind> KINDS = List.of(
      NodeKind.OBJECT,
      NodeKind.ENUM,
      NodeKind.VALUE,
      NodeKind.LIST,
      NodeKind.MAP,
      NodeKind.WRAPPER,
      NodeKind.SERIALIZED);

  private static final int MAX_REMEMBERED_BYTES = 4_096;

  /** By hash. All states of a bean, and all values of a type, repeat the same shapes. */
  private static final AtomicReferenceArray<@Nullable Shape> RECENT =
      new AtomicReferenceArray<>(256);

  private ShapeCodec() {}

  static byte[] write(NodeKind kind, Name type, List<Name> fields, List<Integer> relatives) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (CBORGenerator out = Cbor.FACTORY.createGenerator(bytes)) {
      boolean declared =
          fields.stream().anyMatch(field -> field.owner() != null || field.initial() != null);
      out.writeStartArray(null, declared ? 5 : 4);
      out.writeNumber(KINDS.indexOf(kind));
      write(type, out);
      out.writeStartArray(null, fields.size());
      for (Name field : fields) {
        write(field, out);
      }
      out.writeEndArray();
      out.writeArray(relatives.stream().mapToInt(hash -> hash).toArray(), 0, relatives.size());
      if (declared) {
        out.writeStartArray(null, 2 * fields.size());
        for (Name field : fields) {
          out.writeString(field.owner());
          out.writeString(field.initial());
        }
        out.writeEndArray();
      }
      out.writeEndArray();
    } catch (IOException malformedName) {
      throw new UncheckedIOException(malformedName);
    }
    return bytes.toByteArray();
  }

  private static void write(Name name, CBORGenerator out) throws IOException {
    if (name.former().isEmpty() && !name.secret()) {
      out.writeString(name.current());
      return;
    }
    out.writeStartArray(null, 2 + name.former().size());
    out.writeString(name.current());
    out.writeBoolean(name.secret());
    for (String former : name.former()) {
      out.writeString(former);
    }
    out.writeEndArray();
  }

  static Shape read(byte[] bytes) throws IOException {
    int slot = Math.floorMod(Arrays.hashCode(bytes), RECENT.length());
    Shape shape = RECENT.get(slot);
    if (shape == null || !Arrays.equals(shape.encoded(), bytes)) {
      shape = parse(bytes);
      RECENT.set(slot, bytes.length > MAX_REMEMBERED_BYTES ? null : shape);
    }
    return shape;
  }

  private static Shape parse(byte[] bytes) throws IOException {
    try (CBORParser in = Cbor.FACTORY.createParser(bytes)) {
      Cbor.expect(in, JsonToken.START_ARRAY);
      NodeKind kind = KINDS.get(in.nextIntValue(-1));
      in.nextToken();
      Name type = name(in);
      List<Name> fields = new ArrayList<>();
      Cbor.expect(in, JsonToken.START_ARRAY);
      while (Cbor.hasNext(in)) {
        fields.add(name(in));
      }
      List<Integer> relatives = new ArrayList<>();
      Cbor.expect(in, JsonToken.START_ARRAY);
      while (Cbor.hasNext(in)) {
        relatives.add(in.getIntValue());
      }
      if (Cbor.hasNext(in)) {
        for (int at = 0; at < fields.size(); at++) {
          fields.set(at, fields.get(at).withDeclaration(in.nextTextValue(), in.nextTextValue()));
        }
      }
      return new Shape(kind, type, fields, relatives, bytes);
    }
  }

  private static Name name(CBORParser in) throws IOException {
    if (in.currentToken() == JsonToken.VALUE_STRING) {
      return Name.of(in.getText());
    }
    String current = in.nextTextValue();
    boolean secret = in.nextToken() == JsonToken.VALUE_TRUE;
    List<String> former = new ArrayList<>();
    while (Cbor.hasNext(in)) {
      former.add(in.getText());
    }
    return new Name(requireNonNull(current), former, secret);
  }
}
