package io.supervised.cdi.repetition;

import io.supervised.cdi.hazard.ObjectKinds;
import java.io.ByteArrayOutputStream;
import java.io.CharArrayWriter;
import java.io.StringWriter;
import java.lang.ref.Reference;
import java.lang.reflect.Array;
import java.nio.Buffer;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.EventObject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What an array or an object of the JDK has held at one moment. The JDK's fields are inaccessible, so its methods read and
 * reset that.
 *
 * @param state the elements, or a value
 * @param reset null if the state can only be compared
 */
record Content(Object state, @Nullable Runnable reset) {

  /** Null if the object cannot change, or does not reveal its state. */
  @SuppressWarnings({"JavaUtilDate", "JdkObsolete", "unchecked"
  }) // an object gets back only what it has had
  static @Nullable Content of(Object object, Object[] elements) {
    String type = object.getClass().getName();
    if (type.startsWith("java.util.ImmutableCollections")
        || type.startsWith("java.util.Collections$Unmodifiable")
        || object instanceof CompletableFuture) {
      return null;
    } else if (object instanceof AtomicReference
        || (elements.length == 1 && elements[0] instanceof Unread)) {
      return new Content(elements, null);
    } else if (object instanceof Collection<?> collection) {
      return with(
          elements, before -> refill((Collection<Object>) collection, Arrays.asList(before)));
    } else if (object instanceof Map<?, ?> map) {
      return with(elements, before -> refill(map, before));
    } else if (object instanceof Map.Entry<?, ?> entry) {
      return with(elements, before -> ((Map.Entry<?, Object>) entry).setValue(before[1]));
    } else if (object.getClass().isArray()) {
      return with(
          object instanceof Object[] ? elements : copyOf(object),
          before -> System.arraycopy(before, 0, object, 0, Array.getLength(object)));
    } else if (object instanceof Calendar calendar) {
      return with(calendar.getTimeInMillis(), calendar::setTimeInMillis);
    } else if (object instanceof Timestamp time) {
      return with(new long[] {time.getTime(), time.getNanos()}, before -> {
        time.setTime(before[0]);
        time.setNanos((int) before[1]);
      });
    } else if (object instanceof Date date) {
      return with(date.getTime(), date::setTime);
    } else if (object instanceof BitSet bits) {
      return with(bits.toLongArray(), before -> {
        bits.clear();
        bits.or(BitSet.valueOf(before));
      });
    } else if (object instanceof StringBuilder text) {
      return with(text.toString(), before -> text.replace(0, text.length(), before));
    } else if (object instanceof StringWriter writer) {
      return with(writer.toString(), before -> {
        writer.getBuffer().setLength(0);
        writer.write(before);
      });
    } else if (object instanceof CharArrayWriter writer) {
      return with(writer.toString(), before -> {
        writer.reset();
        writer.append(before);
      });
    } else if (object instanceof ByteArrayOutputStream bytes) {
      return with(bytes.toByteArray(), before -> {
        bytes.reset();
        bytes.writeBytes(before);
      });
    } else if (object instanceof Buffer buffer) {
      return with(
          new int[] {buffer.limit(), buffer.position()},
          before -> buffer.limit(before[0]).position(before[1]));
    }
    return object instanceof StringJoiner
            || object instanceof StringBuffer
            || object.getClass().getPackage() == AtomicReference.class.getPackage()
        ? new Content(object.toString(), null)
        : null;
  }

  /** Whether a stream or a writer of the JDK has a content that {@link #of} can read. */
  static boolean isInMemory(Object stream) {
    return stream instanceof StringWriter
        || stream instanceof CharArrayWriter
        || stream instanceof ByteArrayOutputStream;
  }

  private static <V> Content with(V state, Consumer<V> setter) {
    return new Content(state, () -> setter.accept(state));
  }

  private static Object copyOf(Object array) {
    int length = Array.getLength(array);
    Object copy = Array.newInstance(array.getClass().getComponentType(), length);
    System.arraycopy(array, 0, copy, 0, length);
    return copy;
  }

  /** Whether the object of this content now has another. */
  boolean hasChangedIn(Object object) {
    if (state instanceof Object[] elements) {
      return !areSame(elements, elementsOf(object));
    }
    Content now = of(object, elementsOf(object));
    return now == null || !Objects.deepEquals(state, now.state);
  }

  static Object[] elementsOf(Object object) {
    return elementsOf(object, Integer.MAX_VALUE);
  }

  /** Returns at least the given number of elements, if there are as many. A map has each key before its value. */
  @SuppressWarnings("NullAway") // the elements can be null
  static Object[] elementsOf(Object object, int limit) {
    List<@Nullable Object> elements = new ArrayList<>(0);
    try {
      if (object instanceof Collection<?> collection) {
        return collection.size() <= limit
            ? collection.toArray()
            : collection.stream().limit(limit).toArray();
      } else if (object instanceof Object[] array) {
        return Arrays.copyOf(array, Math.min(array.length, limit));
      } else if (object instanceof Map<?, ?> map && map.size() <= limit) {
        map.forEach((key, value) -> Collections.addAll(elements, key, value));
      } else if (object instanceof Map<?, ?> map) {
        map.entrySet().stream()
            .limit(limit)
            .forEach(entry -> Collections.addAll(elements, entry.getKey(), entry.getValue()));
      } else if (object instanceof CompletableFuture<?> future) {
        elements.add(future.isCompletedExceptionally() ? null : future.getNow(null));
      } else if (object instanceof Reference<?> reference) {
        elements.add(reference.get());
      } else if (object instanceof Map.Entry<?, ?> entry) {
        Collections.addAll(elements, entry.getKey(), entry.getValue());
      } else if (object instanceof Optional<?> optional) {
        elements.add(optional.orElse(null));
      } else if (object instanceof EventObject event) {
        elements.add(event.getSource());
      } else if (object instanceof AtomicReference<?> reference) {
        elements.add(reference.get());
      }
      return elements.toArray();
    } catch (RuntimeException changedOrDetached) {
      return new Object[] {new Unread()};
    }
  }

  /** Stands for the elements of a container that another thread is changing, or that cannot load them. */
  private static final class Unread {}

  @SuppressWarnings("unchecked") // the map gets back only what it has had
  static void refill(Map<?, ?> map, Object[] keysAndValues) {
    map.clear();
    for (int at = 0; at < keysAndValues.length; at += 2) {
      ((Map<Object, Object>) map).put(keysAndValues[at], keysAndValues[at + 1]);
    }
  }

  private static <E> void refill(Collection<E> collection, List<E> content) {
    if (collection instanceof List<E> list && list.size() == content.size()) {
      Collections.copy(list, content); // its size may be fixed
    } else {
      collection.addAll(content); // a view of a map throws before it loses anything
      collection.clear();
      collection.addAll(content);
    }
  }

  static boolean areSame(@Nullable Object[] before, @Nullable Object[] now) {
    return before.length == now.length
        && IntStream.range(0, now.length).allMatch(at -> isSame(before[at], now[at]));
  }

  @SuppressWarnings("ReferenceEquality")
  static boolean isSame(@Nullable Object before, @Nullable Object now) {
    return before == now
        || (before != null
            && (ObjectKinds.isValue(before.getClass()) || before instanceof Map.Entry)
            && before.equals(now));
  }
}
