package io.supervised.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.base.format.GoldenFile;
import io.supervised.engine.registry.replica.BinaryDelta;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The delta between two entries, which a node replicates in place of a large state. */
@Tag("proves:rolling-upgrade")
class DeltaGoldenTest {

  @Test
  void a_delta_has_the_released_bytes_and_can_be_applied() {
    byte[] from = new byte[10_000];
    new Random(1).nextBytes(from);
    byte[] to = Arrays.copyOf(from, from.length + 3);
    to[5_000]++;
    GoldenFile golden = new GoldenFile("delta");
    golden.assertProducedBy(
        Stream.of(GoldenFile.line("delta", BinaryDelta.between(from, to).orElseThrow())));
    assertThat(BinaryDelta.apply(golden.bytes("delta"), from)).isEqualTo(to);
  }
}
