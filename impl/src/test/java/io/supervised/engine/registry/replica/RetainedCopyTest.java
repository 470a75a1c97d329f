package io.supervised.engine.registry.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.TestFrames;
import io.supervised.engine.registry.spill.EntryDigest;
import io.supervised.engine.registry.spill.SpillFile;
import io.supervised.engine.registry.spill.SpillMap;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RetainedCopyTest {

  @Test
  void layers_of_snapshots_yield_the_newest_version_of_each_entry(@TempDir Path directory) {
    try (SpillFile file = new SpillFile(directory)) {
      Random random = new Random(1);
      SpillMap live = new SpillMap(file, 0);
      RetainedCopy copy = new RetainedCopy(Optional.empty());
      Map<String, byte[]> newest = new HashMap<>();
      for (int topology = 0; topology < 20; topology++) {
        for (int write = 0; write < 5; write++) { // a merge can also bring older versions
          live.put("c-" + random.nextInt(20), TestFrames.running(random.nextInt(100)));
        }
        live.forEach((key, entry) -> newest.merge(
            key, entry, (known, next) -> EntryCodec.isNewer(next, known) ? next : known));
        long expected = EntryDigest.of(newest);

        assertThat(copy.digestWith(live.snapshot())).isEqualTo(expected);
        copy.addAll(live.snapshot());
        assertThat(copy.digestWith(Map.of())).isEqualTo(expected);
        assertThat(EntryDigest.of(copy.newerThan(Map.of()))).isEqualTo(expected);
        if (topology % 7 == 0) {
          live.clear();
        }
      }
    }
  }
}
