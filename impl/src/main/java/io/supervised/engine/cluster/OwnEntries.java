package io.supervised.engine.cluster;

import static io.supervised.engine.cluster.GridReads.checkRunning;
import static io.supervised.engine.cluster.GridReads.fromOwners;
import static io.supervised.engine.cluster.GridReads.read;
import static io.supervised.engine.cluster.GridReads.readSegment;
import static io.supervised.engine.cluster.patch.NewestEntrySegment.bytesOf;

import io.supervised.engine.cluster.patch.EvictingContainer;
import io.supervised.engine.registry.spill.LoadedEntries;
import io.supervised.engine.registry.spill.SpillMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.infinispan.Cache;
import org.infinispan.commons.util.IntSets;
import org.infinispan.container.impl.InternalDataContainer;
import org.infinispan.context.Flag;

/** The entries of a cache that this node has: all in the heap, or with a store, partly in its spill file. */
sealed interface OwnEntries {

  static OwnEntries of(Cache<String, byte[]> cache, InternalDataContainer<?, ?> container) {
    return EvictingContainer.of(cache)
        .<OwnEntries>map(evicting -> new Evicting(cache, evicting))
        .orElseGet(() -> new InHeap(cache, container));
  }

  void forEach(BiConsumer<String, byte[]> action);

  void forEachInHeap(BiConsumer<String, byte[]> action);

  void forEachIn(int segment, BiConsumer<String, byte[]> action);

  List<Map<String, byte[]>> snapshot();

  /** Adds a stored entry without a write of the data grid; false if that is not possible. */
  boolean add(int segment, String key, byte[] entry);

  /** Takes over the entries that a store has loaded into the spill file. */
  List<SpillMap> adopt(LoadedEntries entries);

  record InHeap(Cache<String, byte[]> cache, InternalDataContainer<?, ?> container)
      implements OwnEntries {

    @Override
    public void forEach(BiConsumer<String, byte[]> action) {
      read(
          cache.getAdvancedCache().withFlags(Flag.CACHE_MODE_LOCAL).cacheEntrySet().stream(),
          action);
      checkRunning(cache);
    }

    @Override
    public void forEachInHeap(BiConsumer<String, byte[]> action) {
      forEach(action);
    }

    /** A stream copies each entry, which would be the largest cost of a query. */
    @Override
    public void forEachIn(int segment, BiConsumer<String, byte[]> action) {
      container.forEach(
          IntSets.immutableSet(segment),
          entry -> action.accept((String) entry.getKey(), bytesOf(entry.getValue())));
      checkRunning(cache);
    }

    @Override
    public List<Map<String, byte[]>> snapshot() {
      Map<String, byte[]> copy = new HashMap<>();
      forEach(copy::put);
      return List.of(copy);
    }

    @Override
    public boolean add(int segment, String key, byte[] entry) {
      return false;
    }

    @Override
    public List<SpillMap> adopt(LoadedEntries entries) {
      throw new IllegalStateException("a cache without a store has no spill file");
    }
  }

  record Evicting(Cache<String, byte[]> cache, EvictingContainer container) implements OwnEntries {

    private IntStream segments() {
      return IntStream.range(
          0, cache.getCacheConfiguration().clustering().hash().numSegments());
    }

    @Override
    public void forEach(BiConsumer<String, byte[]> action) {
      segments()
          .forEach(
              segment -> container.segment(segment).ifPresent(entries -> entries.forEach(action)));
      checkRunning(cache);
    }

    @Override
    public void forEachInHeap(BiConsumer<String, byte[]> action) {
      segments()
          .forEach(segment ->
              container.segment(segment).ifPresent(entries -> entries.forEachResident(action)));
    }

    @Override
    public void forEachIn(int segment, BiConsumer<String, byte[]> action) {
      readSegment(fromOwners(cache).withFlags(Flag.CACHE_MODE_LOCAL), segment, action);
      checkRunning(cache);
    }

    @Override
    public List<Map<String, byte[]>> snapshot() {
      List<Map<String, byte[]>> copies =
          segments().mapToObj(container::snapshot).toList();
      checkRunning(cache);
      return copies;
    }

    @Override
    public boolean add(int segment, String key, byte[] entry) {
      return container.add(segment, key, entry);
    }

    @Override
    public List<SpillMap> adopt(LoadedEntries entries) {
      return segments()
          .mapToObj(
              segment -> entries.moveInto(segment, container.segment(segment).orElseThrow()))
          .flatMap(Optional::stream)
          .toList();
    }
  }
}
