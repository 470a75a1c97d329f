package io.supervised.engine.state.tree;

import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/** Writes each node as {@code [shape, value...]}. A shape is embedded at its first use, and referenced by number afterwards. */
final class DocumentWriter {
  /** Creating a generator costs more than encoding a small state, so idle writers are pooled. They hold no reference to a tree. */
  private static final AtomicReferenceArray<@Nullable DocumentWriter> IDLE =
      new AtomicReferenceArray<>(16);

  private static final int MAX_POOLED_BYTES = 64 << 10;

  private final Buffer buffer = new Buffer();
  private final CBORGenerator out = Cbor.FACTORY.createGenerator(buffer);
  private final Map<Shape, Integer> shapes = new HashMap<>();
  private final Map<TreeNode, Integer> shared = new HashMap<>();

  private DocumentWriter() throws IOException {}

  static byte[] write(StateDocument document, int maxBytes) {
    int slot = Thread.currentThread().hashCode() & (IDLE.length() - 1);
    try {
      DocumentWriter idle = IDLE.getAndSet(slot, null);
      DocumentWriter writer = idle == null ? new DocumentWriter() : idle;
      byte[] bytes = writer.encode(document, maxBytes);
      if (bytes.length <= MAX_POOLED_BYTES) {
        IDLE.setRelease(slot, writer);
      }
      return bytes;
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  private byte[] encode(StateDocument document, int maxBytes) throws IOException {
    buffer.size = 0;
    buffer.limit = maxBytes;
    out.writeTag(Cbor.SELF_DESCRIBED);
    out.writeStartArray(null, document.sections().isEmpty() ? 2 : 3);
    out.writeNumber(StateDocument.FORMAT);
    node(document.root(), 0);
    Sections.write(document.sections(), out);
    out.writeEndArray();
    out.flush();
    shapes.clear();
    shared.clear();
    return Arrays.copyOf(buffer.bytes, buffer.size);
  }

  private void node(TreeNode node, int depth) throws IOException {
    if (node.isShared()) {
      Integer number = shared.putIfAbsent(node, shared.size());
      out.writeTag(number == null ? Cbor.SHAREABLE : Cbor.SHARED);
      if (number != null) {
        out.writeNumber(number.intValue());
        return;
      }
    }
    if (depth > StateDocument.MAX_DEPTH) {
      throw new LimitExceededException(true);
    }
    out.writeStartArray(null, 1 + node.values().length);
    // The root's shape has the number 0, and is used only once.
    Integer number = depth == 0 ? null : shapes.putIfAbsent(node.shape(), shapes.size() + 1);
    if (number == null) {
      out.writeTag(Cbor.EMBEDDED);
      out.writeBinary(node.shape().encoded());
    } else {
      out.writeNumber(number.intValue());
    }
    for (Object value : node.values()) {
      if (value instanceof TreeNode child) {
        node(child, depth + 1);
      } else {
        leaf(value);
      }
    }
    out.writeEndArray();
  }

  private void leaf(@Nullable Object value) throws IOException {
    if (value == null) {
      out.writeNull();
    } else if (value instanceof String text) {
      out.writeString(text);
    } else if (value instanceof Integer number) {
      out.writeNumber(number.intValue());
    } else if (value instanceof Long number) {
      // Its eight bytes distinguish a Long from an Integer.
      out.disable(CBORGenerator.Feature.WRITE_MINIMAL_INTS);
      out.writeNumber(number.longValue());
      out.enable(CBORGenerator.Feature.WRITE_MINIMAL_INTS);
    } else if (value instanceof Boolean flag) {
      out.writeBoolean(flag);
    } else if (value instanceof Double number) {
      out.writeNumber(number.doubleValue());
    } else if (value instanceof Float number) {
      out.writeNumber(number.floatValue());
    } else {
      out.writeBinary((byte[]) value);
    }
  }

  private static final class Buffer extends OutputStream {
    private byte[] bytes = new byte[1024];
    private int size;
    private int limit;

    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int length) {
      if (length > limit - size) {
        throw new LimitExceededException(false);
      } else if (length > bytes.length - size) {
        bytes = Arrays.copyOf(bytes, Math.max(size + length, 2 * size));
      }
      System.arraycopy(source, offset, bytes, size, length);
      size += length;
    }
  }
}
