package io.supervised.engine.codec;

import static io.supervised.engine.codec.CodecMessages.MESSAGES;

import io.supervised.SerializationException;
import java.io.IOException;
import java.io.InputStream;
import java.io.StreamCorruptedException;
import java.util.BitSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads what {@link ValueWriter} writes, and reports any invalid input as a {@link SerializationException}. */
final class ValueReader {

  private final CodecContext context;
  private final @Nullable FieldFormat byField;
  private final @Nullable Consumer<StateSerialization.FieldChange> changes;

  /** With {@code changes}, the reader is for stored frames, which another release may have written. */
  ValueReader(
      CodecContext context,
      @Nullable FieldFormat byField,
      @Nullable Consumer<StateSerialization.FieldChange> changes) {
    this.context = context;
    this.byField = byField;
    this.changes = changes;
  }

  @Nullable
  Object[] read(TaggedReader in, String label) {
    int size = in.remaining();
    try {
      @Nullable Object[] values = new @Nullable Object[in.size(1)];
      BitSet objects = readShortForms(in, values);
      if (objects.isEmpty()) {
        in.end();
      } else if (byField != null && !in.isJavaStream()) {
        @Nullable Object[] read = byField.read(in.rest().readAllBytes(), label);
        if (read.length != objects.cardinality()) {
          throw new StreamCorruptedException(
              read.length + " objects for " + objects.cardinality() + " marks");
        }
        int next = 0;
        for (int at = objects.nextSetBit(0); at >= 0; at = objects.nextSetBit(at + 1)) {
          values[at] = read[next++];
        }
      } else {
        readObjects(in, values, objects, label);
      }
      return values;
    } catch (SerializationException e) {
      throw e;
    } catch (IOException | RuntimeException | StackOverflowError e) {
      throw MESSAGES.unreadable("unknown", label, size, e, e);
    }
  }

  /** Reads all values that have a short form; the indexes of the others are returned. */
  private static BitSet readShortForms(TaggedReader in, @Nullable Object[] values)
      throws IOException {
    BitSet objects = new BitSet();
    for (int i = 0; i < values.length; i++) {
      if (in.isObject()) {
        objects.set(i);
      } else {
        values[i] = in.value();
      }
    }
    return objects;
  }

  private void readObjects(
      TaggedReader in, @Nullable Object[] values, BitSet objects, String label) {
    int size = in.remaining();
    StreamFilter filter = new StreamFilter(context.allowed(), size);
    int at = objects.nextSetBit(0);
    Throwable failure = null;
    InputStream rest = in.rest();
    try (ValueInput stream = changes != null
        ? new StoredValueInput(rest, context, filter, changes)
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
      throw explain(ObjectPath.start(label, at, values.length), size, failure, filter);
    }
  }

  private static SerializationException explain(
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
