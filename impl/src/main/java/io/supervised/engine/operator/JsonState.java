package io.supervised.engine.operator;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * A child's state as JSON. Wire format.
 *
 * @param revision identifies the state that was read, or the state to be replaced
 * @param deflated compressed, because JSON is several times as large as the state and must fit into one call; as chars, because a
 *     charset would replace the unpaired surrogates that a Java string can hold
 */
@SuppressWarnings("ArrayRecordComponent") // never changed or compared
public record JsonState(String revision, byte[] deflated) {

  public static JsonState of(String revision, String json) {
    ByteArrayOutputStream deflated = new ByteArrayOutputStream();
    try (Writer out = deflating(deflated)) {
      out.write(json);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return new JsonState(revision, deflated.toByteArray());
  }

  /** Compresses JSON for {@link #deflated}, which is complete when the writer is closed. */
  public static Writer deflating(OutputStream target) {
    OutputStream out = new DeflaterOutputStream(target);
    return new Writer() {
      @Override
      public void write(char[] text, int offset, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length * Character.BYTES);
        bytes.asCharBuffer().put(text, offset, length);
        out.write(bytes.array());
      }

      @Override
      public void flush() throws IOException {
        out.flush();
      }

      @Override
      public void close() throws IOException {
        out.close();
      }
    };
  }

  /** Streams the JSON, which can be a thousand times as large as this record. The caller closes the reader. */
  public Reader json() {
    InputStream in = new InflaterInputStream(new ByteArrayInputStream(deflated));
    return new Reader() {
      @Override
      public int read(char[] text, int offset, int length) throws IOException {
        byte[] bytes = in.readNBytes(length * Character.BYTES);
        int count = bytes.length / Character.BYTES;
        ByteBuffer.wrap(bytes).asCharBuffer().get(text, offset, count);
        return count == 0 && length > 0 ? -1 : count;
      }

      @Override
      public void close() throws IOException {
        in.close();
      }
    };
  }
}
