package io.supervised.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.segment.SampleEntries;
import java.util.HexFormat;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DeletionMarkTest {
  private static final UUID START = UUID.fromString("01234567-89ab-8def-8123-456789abcdef");

  /** As format level 5 stores it. */
  private static final String STORED =
      "01000000000000000900017000000000000000010000000000000000000000000000000200000000"
          + "00000009000170000000000000000100000000000000000000000000000002050123456789abadef"
          + "8123456789abcdef0000000000000000000000000000000000000000000000000000000000000000"
          + "00000000000000000000000000000000000000000000000000000000000000000000000000000001";

  @Test
  void a_stored_mark_ends_only_its_own_entity() {
    ChildEntry mark = DeletionMark.of(START, SampleEntries.version(1, 2));
    assertThat(HexFormat.of().formatHex(EntryCodec.of(mark))).isEqualTo(STORED);

    ChildEntry read = EntryCodec.read("x", HexFormat.of().parseHex(STORED)).orElseThrow();

    assertThat(DeletionMark.ends(START, read.desired())).isTrue();
    assertThat(DeletionMark.ends(new UUID(START.getMostSignificantBits(), 1), read.desired()))
        .isFalse();
    assertThat(read.stateOf(START).isNone()).isTrue();
  }
}
