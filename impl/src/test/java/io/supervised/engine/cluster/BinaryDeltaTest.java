package io.supervised.engine.cluster;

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
  void whatever_has_changed_the_difference_makes_the_next_from_the_last() {
    assertThat(LongStream.range(0, 3_000).filter(BinaryDeltaTest::isMade).count())
        .as("that were short enough")
        .isGreaterThan(1_500);
  }

  /** Whether there is a difference; fails if it makes anything else. */
  private static boolean isMade(long seed) {
    Random random = new Random(seed);
    byte[] last = bytes(random, random.nextInt(5_000));
    byte[] next = changed(last, random);
    return BinaryDelta.between(last, next)
        .map(difference -> {
          assertThat(BinaryDelta.apply(difference, last)).as("seed %d", seed).isEqualTo(next);
          assertThat(BinaryDelta.apply(difference, next)).as("seed %d", seed).isEqualTo(next);
          return true;
        })
        .orElse(false);
  }

  /** With some places that are longer, shorter or other than before. */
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
  void places_far_from_each_other_cost_some_bytes_each() {
    byte[] last = bytes(new Random(1), SIZE);
    byte[] next = last.clone();
    for (int place = 0; place < SIZE; place += SIZE / 10) {
      next[place]++;
    }
    assertThat(BinaryDelta.between(last, next))
        .hasValueSatisfying(difference -> assertThat(difference).hasSizeLessThan(200));
  }

  @Test
  void there_is_none_if_little_is_the_same() {
    assertThat(BinaryDelta.between(bytes(new Random(1), SIZE), bytes(new Random(2), SIZE)))
        .isEmpty();
  }

  @Test
  void it_is_not_applied_to_something_else() {
    byte[] last = bytes(new Random(1), SIZE);
    byte[] next = Arrays.copyOf(last, SIZE + 1);
    byte[] difference = BinaryDelta.between(last, next).orElseThrow();
    byte[] other = last.clone();
    other[0]++;
    assertThatThrownBy(() -> BinaryDelta.apply(difference, other))
        .isInstanceOf(IllegalStateException.class);
  }
}
