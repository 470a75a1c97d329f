package io.supervised.engine.codec;

import static io.supervised.engine.codec.log.CodecMessages.MESSAGES;

import io.supervised.SerializationException;
import io.supervised.engine.codec.StateSerialization.FieldChange;
import io.supervised.engine.codec.allow.ContainerBoundTypes;
import io.supervised.engine.codec.reflect.ObjectPath;
import io.supervised.engine.codec.tagged.BoundedOutput;
import io.supervised.engine.codec.tagged.FlatCollection;
import io.supervised.engine.codec.tagged.Tag;
import io.supervised.engine.codec.tagged.TaggedReader;
import io.supervised.engine.codec.tagged.TaggedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.StreamCorruptedException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Converts the values of one call to a frame and back. A frame has a count, each value in its short form or as a mark, then the marked ones by field or as a Java stream. */
record ValueCodec(
    CodecContext context, int maxBytes, @Nullable FieldFormat byField) {

  byte[] write(@Nullable Object[] values, String label) {
    BoundedOutput bytes = new BoundedOutput(maxBytes);
    BitSet objects = writeShortForms(values, label, bytes);
    if (!objects.isEmpty() && !writeByField(values, objects, label, bytes)) {
      writeObjects(values, objects, label, bytes, false);
    }
    return bytes.toByteArray();
  }

  /** Writes all values that have a short form; the indexes of the others are returned. */
  private BitSet writeShortForms(@Nullable Object[] values, String label, BoundedOutput bytes) {
    TaggedWriter out = new TaggedWriter(bytes);
    BitSet objects = new BitSet();
    int at = 0;
    try {
      out.size(values.length);
      for (; at < values.length; at++) {
        Object value = values[at];
        if (TaggedWriter.hasShortForm(value)) {
          out.value(value);
        } else if (value instanceof FlatCollection collection) {
          out.collection(collection);
        } else if (value instanceof byte[] array && isOnlyObject(values)) {
          out.bytes(array); // no other value can share it
        } else {
          out.object();
          objects.set(at);
        }
      }
    } catch (IOException e) {
      int last = Math.min(at, values.length - 1);
      throw MESSAGES.tooLarge(
          last < 0 ? "unknown" : typeName(values[last]),
          ObjectPath.start(label, Math.max(last, 0), values.length),
          maxBytes);
    }
    return objects;
  }

  private static boolean isOnlyObject(@Nullable Object[] values) {
    int objects = 0;
    for (Object value : values) {
      objects += TaggedWriter.hasShortForm(value) ? 0 : 1;
    }
    return objects == 1;
  }

  private boolean writeByField(
      @Nullable Object[] values, BitSet objects, String label, BoundedOutput bytes) {
    List<String> names = new ArrayList<>();
    List<@Nullable Object> marked = new ArrayList<>();
    for (int at = objects.nextSetBit(0); at >= 0; at = objects.nextSetBit(at + 1)) {
      names.add(ObjectPath.start(label, at, values.length));
      marked.add(values[at]);
    }
    byte[] document =
        byField == null ? null : byField.write(names, marked.toArray(), bytes.remaining());
    if (document == null) {
      return false;
    }
    try {
      bytes.write(document);
      return true;
    } catch (IOException withinLimit) {
      throw new UncheckedIOException(withinLimit);
    }
  }

  private void writeObjects(
      @Nullable Object[] values,
      BitSet objects,
      String label,
      BoundedOutput bytes,
      boolean withPreamble) {
    int size = bytes.size();
    SerializationFailure firstFailure = new SerializationFailure();
    int at = objects.nextSetBit(0);
    Throwable failure = null;
    try (ValueOutput out = new ValueOutput(bytes, context, firstFailure)) {
      if (withPreamble) {
        out.writePreamble(values);
      }
      for (int next = at; next >= 0; next = objects.nextSetBit(next + 1)) {
        at = next;
        out.writeObject(values[at]);
      }
      out.verify(values);
      out.readBack(objects.cardinality());
    } catch (IOException | RuntimeException | LinkageError | StackOverflowError e) {
      failure = e;
    }
    if (!withPreamble && firstFailure.mayNeedPreamble() && context.adapts()) {
      bytes.truncate(size);
      writeObjects(values, objects, label, bytes, true);
    } else if (failure != null || firstFailure.isFound() || bytes.hasOverflowed()) {
      at = firstFailure.indexIn(values, at);
      String start = ObjectPath.start(label, at, values.length);
      IOException abortCause = firstFailure.abortCause(values);
      SerializationException known =
          abortCause == null ? firstFailure.exception(values[at], start) : null;
      throw known == null
          ? writeFailure(
              typeName(values[at]), start, abortCause == null ? failure : abortCause, bytes)
          : known;
    }
  }

  private SerializationException writeFailure(
      String typeName, String start, @Nullable Throwable reason, BoundedOutput bytes) {
    if (bytes.hasOverflowed()) {
      return MESSAGES.tooLarge(typeName, start, maxBytes);
    } else if (reason == null || reason instanceof StackOverflowError) {
      return MESSAGES.tooDeep(typeName, start, StreamFilter.MAX_DEPTH);
    }
    return MESSAGES.notWritten(typeName, start, reason, reason);
  }

  private static String typeName(@Nullable Object value) {
    return value == null ? "null" : value.getClass().getTypeName();
  }

  /**
   * Reports any invalid input as a {@link SerializationException}.
   *
   * @param changes receives the differences of Java-serialized classes; null if they do not matter
   * @param stored whether a value whose class is missing becomes a {@code MissingClass}
   * @param dropped receives the path of each field of a document that the classes of this node lack
   */
  @Nullable
  Object[] read(
      TaggedReader in,
      String label,
      @Nullable Consumer<FieldChange> changes,
      boolean stored,
      Consumer<String> dropped) {
    int size = in.remaining();
    try {
      @Nullable Object[] values = new @Nullable Object[in.size(1)];
      BitSet objects = readShortForms(in, values);
      if (objects.isEmpty()) {
        in.end();
      } else if (byField != null && !in.isJavaStream()) {
        @Nullable Object[] read = byField.read(in.rest().readAllBytes(), label, dropped);
        if (read.length != objects.cardinality()) {
          throw new StreamCorruptedException(
              read.length + " objects for " + objects.cardinality() + " marks");
        }
        int next = 0;
        for (int at = objects.nextSetBit(0); at >= 0; at = objects.nextSetBit(at + 1)) {
          values[at] = read[next++];
        }
      } else {
        readObjects(in, values, objects, label, changes, stored);
      }
      return values;
    } catch (SerializationException e) {
      throw e;
    } catch (IOException | RuntimeException | StackOverflowError e) {
      throw MESSAGES.unreadable("unknown", label, size, e, e);
    }
  }

  /** Reads all values that have a short form; the indexes of the others are returned. */
  private BitSet readShortForms(TaggedReader in, @Nullable Object[] values) throws IOException {
    BitSet objects = new BitSet();
    for (int i = 0; i < values.length; i++) {
      if (in.consumes(Tag.OBJECT)) {
        objects.set(i);
      } else if (byField != null && in.consumes(Tag.COLLECTION)) {
        values[i] = byField.restore(in.collection());
      } else {
        values[i] = in.value();
      }
    }
    return objects;
  }

  private void readObjects(
      TaggedReader in,
      @Nullable Object[] values,
      BitSet objects,
      String label,
      @Nullable Consumer<FieldChange> changes,
      boolean stored) {
    int size = in.remaining();
    StreamFilter filter = new StreamFilter(context.allowed(), size);
    int at = objects.nextSetBit(0);
    Throwable failure = null;
    InputStream rest = in.rest();
    try (ValueInput stream = changes != null
        ? new StoredValueInput(rest, context, filter, stored, changes)
        : new ValueInput(rest, context, filter)) {
      for (int next = at; next >= 0; next = objects.nextSetBit(next + 1)) {
        at = next;
        values[at] = stream.readValue();
      }
      if (rest.available() > 0) {
        throw new StreamCorruptedException(rest.available() + " bytes after the last value");
      }
    } catch (IOException
        | ClassNotFoundException
        | RuntimeException
        | LinkageError
        | StackOverflowError e) {
      failure = e;
    }
    // a class may swallow the exception for a refused field
    if (failure != null || filter.refused() != null) {
      throw readFailure(ObjectPath.start(label, at, values.length), size, failure, filter);
    }
  }

  private static SerializationException readFailure(
      String path, int size, @Nullable Throwable failure, StreamFilter filter) {
    String refused = filter.refused();
    if (refused != null) {
      return ContainerBoundTypes.refused(refused, path);
    } else if (filter.isTooDeep() || failure == null || failure instanceof StackOverflowError) {
      return MESSAGES.tooDeep(filter.latest(), path, StreamFilter.MAX_DEPTH);
    } else if (failure instanceof ClassNotFoundException missing) {
      return MESSAGES.unknownClass(String.valueOf(missing.getMessage()), path, missing);
    }
    return MESSAGES.unreadable(filter.latest(), path, size, failure, failure);
  }
}
