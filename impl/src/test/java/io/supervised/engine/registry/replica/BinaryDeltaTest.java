package io.supervised.engine.registry.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BinaryDeltaTest {

  private static final int SIZE = 100_000;

  @Test
  void a_delta_reproduces_the_target_after_random_changes() {
    assertThat(LongStream.range(0, 3_000).filter(BinaryDeltaTest::roundTrips).count())
        .as("that were short enough")
        .isGreaterThan(1_500);
  }

  /** Whether there is a delta; fails if applying it does not yield the target. */
  private static boolean roundTrips(long seed) {
    Random random = new Random(seed);
    byte[] last = bytes(random, random.nextInt(5_000));
    byte[] next = changed(last, random);
    return BinaryDelta.between(last, next)
        .map(delta -> {
          assertThat(BinaryDelta.apply(delta, last)).as("seed %d", seed).isEqualTo(next);
          assertThat(BinaryDelta.apply(delta, next)).as("seed %d", seed).isEqualTo(next);
          return true;
        })
        .orElse(false);
  }

  /** Returns a copy with a few insertions, deletions and replacements. */
  private static byte[] changed(byte[] last, Random random) {
    ByteArrayOutputStream next = new ByteArrayOutputStream();
    int at = 0;
    for (int changes = random.nextInt(5); changes > 0 && at < last.length; changes--) {
      int same = random.nextInt(last.length - at);
      next.write(last, at, same);
      next.writeBytes(bytes(random, random.nextInt(300)));
      at = Math.min(last.length, at + same + random.nextInt(300));
    }
    next.write(last, at, last.length - at);
    return next.toByteArray();
  }

  private static byte[] bytes(Random random, int size) {
    byte[] bytes = new byte[size];
    random.nextBytes(bytes);
    return bytes;
  }

  @Test
  void scattered_changes_cost_a_few_bytes_each() {
    byte[] last = bytes(new Random(1), SIZE);
    byte[] next = last.clone();
    for (int offset = 0; offset < SIZE; offset += SIZE / 10) {
      next[offset]++;
    }
    assertThat(BinaryDelta.between(last, next))
        .hasValueSatisfying(delta -> assertThat(delta).hasSizeLessThan(200));
  }

  @Test
  void there_is_no_delta_between_dissimilar_arrays() {
    assertThat(BinaryDelta.between(bytes(new Random(1), SIZE), bytes(new Random(2), SIZE)))
        .isEmpty();
  }

  @Test
  void a_delta_is_not_applied_to_another_base() {
    byte[] last = bytes(new Random(1), SIZE);
    byte[] next = Arrays.copyOf(last, SIZE + 1);
    byte[] delta = BinaryDelta.between(last, next).orElseThrow();
    byte[] other = last.clone();
    other[0]++;
    assertThatThrownBy(() -> BinaryDelta.apply(delta, other))
        .isInstanceOf(IllegalStateException.class);
  }
}
