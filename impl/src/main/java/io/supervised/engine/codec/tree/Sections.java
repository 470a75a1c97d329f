package io.supervised.engine.codec.tree;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads and replaces the sections of a {@link StateDocument} without building its tree. Damaged bytes cause an {@link UncheckedIOException}. */
public final class Sections {
  private static final int ARRAY_OFFSET = 3;
  private static final byte ARRAY_OF_TWO = (byte) 0x82;
  private static final byte ARRAY_OF_THREE = (byte) 0x83;

  private Sections() {}

  public static boolean arePresent(byte[] state) {
    return StateDocument.isDocument(state)
        && state[ARRAY_OFFSET] == ARRAY_OF_THREE
        && !StateDocument.hasNewerFormat(state);
  }

  public static byte @Nullable [] find(byte[] state, String name) {
    if (!arePresent(state)) {
      return null;
    }
    Map<String, byte[]> sections = new TreeMap<>();
    read(state, sections);
    return sections.get(name);
  }

  /** Returns a copy of a document with one section replaced, or removed if {@code content} is null. */
  public static byte[] with(byte[] document, String name, byte @Nullable [] content) {
    Map<String, byte[]> sections = new TreeMap<>();
    int endOfRoot = arePresent(document) ? read(document, sections) : document.length;
    sections.compute(name, (same, before) -> content);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.write(document, 0, endOfRoot);
    try (CBORGenerator out = Cbor.FACTORY.createGenerator(bytes)) {
      write(sections, out);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    byte[] result = bytes.toByteArray();
    result[ARRAY_OFFSET] = sections.isEmpty() ? ARRAY_OF_TWO : ARRAY_OF_THREE;
    return result;
  }

  /** Returns the offset at which the sections begin. */
  private static int read(byte[] document, Map<String, byte[]> sections) {
    try (CBORParser in = Cbor.FACTORY.createParser(document)) {
      Cbor.expect(in, JsonToken.START_ARRAY);
      Cbor.expect(in, JsonToken.VALUE_NUMBER_INT);
      Cbor.expect(in, JsonToken.START_ARRAY);
      in.skipChildren();
      int endOfRoot = (int) in.currentLocation().getByteOffset();
      in.nextToken();
      readMap(in, sections);
      return endOfRoot;
    } catch (IOException damaged) {
      throw new UncheckedIOException(damaged);
    }
  }

  static void readMap(CBORParser in, Map<String, byte[]> sections) throws IOException {
    Cbor.require(in.currentToken() == JsonToken.START_OBJECT);
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      Cbor.expect(in, JsonToken.VALUE_EMBEDDED_OBJECT);
      sections.put(name, in.getBinaryValue());
    }
  }

  static void write(Map<String, byte[]> sections, CBORGenerator out) throws IOException {
    if (!sections.isEmpty()) {
      out.writeStartObject();
      for (Map.Entry<String, byte[]> section : new TreeMap<>(sections).entrySet()) {
        out.writeBinaryField(section.getKey(), section.getValue());
      }
      out.writeEndObject();
    }
  }
}
