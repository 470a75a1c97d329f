package io.supervised.engine.registry.spill;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TestEntries;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random histories of entries, against a map that keeps the newest version of each key. */
class LoadedEntriesTest {

  private static final int SEGMENTS = 4;

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void an_adoption_loses_no_entry_and_leaves_only_older_versions(
      int seed, @TempDir Path directory) {
    Random random = new Random(seed);
    try (SpillFile file = new SpillFile(directory)) {
      List<Map.Entry<String, byte[]>> history =
          new ArrayList<>(Stream.generate(() -> entry(random)).limit(3_000).toList());
      LoadedEntries loaded = load(file, history);
      Map<String, byte[]> newest = new HashMap<>();
      history.forEach(each -> keepNewer(newest, each.getKey(), each.getValue()));
      Map<String, byte[]> stored = Map.copyOf(newest);
      LoadedEntries snapshot = loaded.snapshot();

      Collections.shuffle(history, random);
      assertThat(load(file, history).digests()).isEqualTo(loaded.digests());

      BitSet excluded =
          BitSet.valueOf(random.longs(SpillMap.BUCKETS / Long.SIZE).toArray());
      loaded.exclude(excluded);
      Map<String, byte[]> found = new HashMap<>();
      for (int number = 0; number < SEGMENTS; number++) {
        Spiller.Segment replica = new Spiller(file).initialSegment(number);
        for (int write = 0; write < 200; write++) {
          Map.Entry<String, byte[]> each = entry(random);
          if (segmentOf(each.getKey()) == number
              && EntryCodec.isNewer(each.getValue(), replica.entries().get(each.getKey()))) {
            replica.put(each.getKey(), each.getValue());
            keepNewer(newest, each.getKey(), each.getValue());
          }
        }

        assertThat(loaded.moveInto(number, replica.entries()).orElseThrow().keySet())
            .isNotEmpty()
            .noneMatch(key -> excluded.get(SpillMap.bucket(key)))
            .allMatch(
                key -> !EntryCodec.isNewer(stored.get(key), replica.entries().get(key)));
        assertThat(replica.entries().digest())
            .isEqualTo(EntryDigest.of(new HashMap<>(replica.entries())));
        found.putAll(replica.entries());
      }
      loaded.forEachInFileOrder((key, entry) -> keepNewer(found, key, entry));

      assertThat(found).containsExactlyInAnyOrderEntriesOf(newest);
      assertThat(new HashMap<>(snapshot)).containsExactlyInAnyOrderEntriesOf(stored);
    }
  }

  private static LoadedEntries load(SpillFile file, List<Map.Entry<String, byte[]>> history) {
    LoadedEntries loaded = new LoadedEntries(file, LoadedEntriesTest::segmentOf);
    history.forEach(each -> loaded.add(each.getKey(), each.getValue()));
    return loaded;
  }

  /** Children alternate between active and passivated. */
  private static Map.Entry<String, byte[]> entry(Random random) {
    String name = "cart-" + random.nextInt(400);
    int grant = 1 + random.nextInt(20);
    if (random.nextBoolean()) {
      return Map.entry(RegistryKey.stateOf(name), TestEntries.state(grant, 1, new byte[50]));
    }
    return Map.entry(
        name,
        EntryCodec.of(
            grant % 2 == 0
                ? TestEntries.passivated(grant, PendingWork.NEVER)
                : TestEntries.started(grant, 1)));
  }

  private static void keepNewer(Map<String, byte[]> entries, String key, byte[] entry) {
    if (EntryCodec.isNewer(entry, entries.get(key))) {
      entries.put(key, entry);
    }
  }

  private static int segmentOf(String key) {
    return Math.floorMod(RegistryKey.childOf(key).hashCode(), SEGMENTS);
  }
}
