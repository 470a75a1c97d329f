package io.supervised.engine.cluster.patch;

import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Supplier;
import org.infinispan.commons.dataconversion.ByteArrayWrapper;
import org.infinispan.container.entries.InternalCacheEntry;
import org.infinispan.container.impl.InternalDataContainer;
import org.infinispan.container.impl.PeekableTouchableContainerMap;
import org.jspecify.annotations.Nullable;

/**
 * One segment of Infinispan's data container that never replaces the entry or state of a child by an older one. Infinispan evaluates the condition of a
 * write only on the primary owner and before it commits, so a delayed write would overwrite one that was sent directly. Thread-safe.
 *
 * <p>Can be removed once the maps of a data container are configurable.
 */
public final class NewestEntrySegment extends PeekableTouchableContainerMap<Object, Object> {

  private NewestEntrySegment(ConcurrentMap<Object, InternalCacheEntry<Object, Object>> entries) {
    super(entries);
  }

  /** Wraps the present and future segments of a running container. {@link EvictingSegment}s need no wrapper. */
  @SuppressWarnings("unchecked") // the declared types of these fields
  public static void install(InternalDataContainer<Object, Object> container) {
    var segments =
        (AtomicReferenceArray<@Nullable ConcurrentMap<Object, InternalCacheEntry<Object, Object>>>)
            PrivateField.SEGMENTS.get(container);
    Supplier<Object> supplier = () -> new NewestEntrySegment(new ConcurrentHashMap<>());
    PrivateField.SEGMENT_SUPPLIER.set(container, supplier);
    for (int segment = 0; segment < segments.length(); segment++) {
      segments.updateAndGet(
          segment, entries -> entries == null ? null : new NewestEntrySegment(entries));
    }
  }

  private static boolean isOfChild(Object key) {
    return key instanceof String text && !RegistryKey.isInternal(text);
  }

  /** Returns a copy, because the container changes an entry in place before it puts it back. */
  @Override
  public @Nullable InternalCacheEntry<Object, Object> get(Object key) {
    InternalCacheEntry<Object, Object> entry = peek(key);
    return entry != null && isOfChild(key) ? entry.clone() : entry;
  }

  @Override
  public void putNoReturn(Object key, InternalCacheEntry<Object, Object> entry) {
    delegate()
        .merge(
            key,
            entry,
            (present, next) -> isOfChild(key)
                    && EntryCodec.isNewer(bytesOf(present.getValue()), bytesOf(next.getValue()))
                ? present
                : next);
  }

  /** Unwraps a value as Infinispan holds it in its container and commands. */
  public static byte[] bytesOf(Object value) {
    return (byte[]) ByteArrayWrapper.INSTANCE.unwrap(value);
  }
}
