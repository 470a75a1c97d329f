package io.supervised.engine.admin.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.EntryCodec;
import java.time.Instant;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class BackupMarkerTest {

  private static final Instant TAKEN = Instant.parse("2026-12-27T03:00:00Z");

  /** As commit 82582b66 stores it. */
  private static final String STORED =
      "010000000000000000000000000000000000000000000000000000000001a2b570d3800000000000000000000000000000000000000000000000000000000001a2b570d38005000000000000000000000000000000000000000000000008000001a2b570d38000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000001";

  @Test
  void a_stored_marker_is_read_and_yields_to_a_later_backup_only() {
    assertThat(HexFormat.of().formatHex(EntryCodec.of(BackupMarker.entry(TAKEN))))
        .isEqualTo(STORED);
    ChildEntry stored =
        EntryCodec.read(BackupMarker.KEY, HexFormat.of().parseHex(STORED)).orElseThrow();

    assertThat(BackupMarker.timeOf(stored)).isEqualTo(TAKEN);
    assertThat(BackupMarker.entry(TAKEN.plusMillis(1)).isNewerThan(stored)).isTrue();
    assertThat(BackupMarker.entry(TAKEN.minusMillis(1)).isNewerThan(stored)).isFalse();
  }
}
