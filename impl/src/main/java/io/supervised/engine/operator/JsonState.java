package io.supervised.engine.operator;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;

/**
 * A child's state as JSON. Wire format.
 *
 * @param revision identifies the state that was read, or the state to be replaced
 * @param deflated compressed, because JSON is several times as large as the state and must fit into one call
 */
@SuppressWarnings("ArrayRecordComponent") // never changed or compared
public record JsonState(String revision, byte[] deflated) {

  public static JsonState of(String revision, String json) {
    // as chars, because a charset would replace the unpaired surrogates that a Java string can hold
    ByteBuffer chars = ByteBuffer.allocate(json.length() * Character.BYTES);
    chars.asCharBuffer().put(json);
    return new JsonState(
        revision, readAll(new DeflaterInputStream(new ByteArrayInputStream(chars.array()))));
  }

  public String json() {
    return ByteBuffer.wrap(readAll(new InflaterInputStream(new ByteArrayInputStream(deflated))))
        .asCharBuffer()
        .toString();
  }

  private static byte[] readAll(InputStream in) {
    try (in) {
      return in.readAllBytes();
    } catch (IOException corrupt) {
      throw new UncheckedIOException(corrupt);
    }
  }
}
