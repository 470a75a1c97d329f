package io.supervised.engine.admin.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.SavedChild;
import io.supervised.engine.registry.history.OperationIds;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BackupReaderTest {

  private byte[] backup;

  @BeforeEach
  void load() throws IOException {
    backup = Files.readAllBytes(Path.of("src/test/resources/backup/format-1.backup"));
  }

  @Test
  void a_backup_round_trips_byte_for_byte() throws IOException {
    List<SavedChild> children = new ArrayList<>();
    BackupSummary summary = BackupReader.read(new ByteArrayInputStream(backup), children::add);
    ByteArrayOutputStream copy = new ByteArrayOutputStream();
    BackupWriter writer = new BackupWriter(copy, summary.header());
    for (SavedChild child : children) {
      writer.write(child);
    }
    writer.finish(summary.trailer());
    assertThat(copy.toByteArray()).isEqualTo(backup);
    assertThat(summary.bytes()).isEqualTo(backup.length);
  }

  @Test
  void only_a_cut_is_marked_as_one_and_it_has_the_receipts_of_a_deleted_entity()
      throws IOException {
    byte[] cut = Files.readAllBytes(Path.of("src/test/resources/backup/cut.backup"));
    List<SavedChild> children = new ArrayList<>();

    assertThat(BackupReader.read(new ByteArrayInputStream(cut), children::add)
            .trailer()
            .cut())
        .isTrue();
    assertThat(BackupReader.read(new ByteArrayInputStream(backup), child -> {})
            .trailer()
            .cut())
        .isFalse();
    assertThat(children)
        .filteredOn(child -> child.desired() instanceof DesiredState.Ended)
        .singleElement()
        .satisfies(child -> assertThat(child.readState().orElseThrow().startId())
            .isEqualTo(OperationIds.REMAINDER));
  }

  @Test
  void a_change_of_any_byte_is_detected() {
    for (int at = 0; at < backup.length; at++) {
      byte[] damaged = backup.clone();
      damaged[at] ^= (byte) (1 << (at % Byte.SIZE));
      assertRefused(damaged, "SUPV0145[012].*");
    }
  }

  @Test
  void a_backup_that_its_node_has_aborted_is_refused_with_the_reason() throws IOException {
    ByteArrayOutputStream aborted = new ByteArrayOutputStream();
    BackupSummary summary = BackupReader.read(new ByteArrayInputStream(backup), child -> {});
    new BackupWriter(aborted, summary.header()).abort("the reason");
    assertRefused(aborted.toByteArray(), "SUPV07200.*the reason.*");
  }

  @Test
  void any_other_length_is_detected() {
    for (int length = 0; length < backup.length; length++) {
      assertRefused(Arrays.copyOf(backup, length), "SUPV0145[03].*");
    }
    assertRefused(Arrays.copyOf(backup, backup.length + 1), "SUPV01452.*");
  }

  @Test
  void an_upload_is_refused_before_a_foreign_file_or_an_oversized_child_is_read()
      throws IOException {
    ByteArrayOutputStream large = new ByteArrayOutputStream();
    BackupSummary summary = BackupReader.read(new ByteArrayInputStream(backup), child -> {});
    BackupWriter writer = new BackupWriter(large, summary.header());
    writer.write(new SavedChild("large", 0, new byte[0], new byte[1 << 20]));
    writer.finish(summary.trailer());

    assertRefusedEarly(large.toByteArray(), "SUPV01464");
    assertRefusedEarly(new byte[1 << 20], "SUPV01450");
  }

  private static void assertRefusedEarly(byte[] file, String id) throws IOException {
    ByteArrayInputStream upload = new ByteArrayInputStream(file);
    try (SpooledBackup spooled = new SpooledBackup()) {
      assertThatThrownBy(() -> spooled.fill(upload, 1024, child -> {})).hasMessageContaining(id);
    }
    assertThat(upload.available()).isGreaterThan(file.length / 2);
  }

  private static void assertRefused(byte[] file, String message) {
    assertThatThrownBy(() -> BackupReader.read(new ByteArrayInputStream(file), child -> {}))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageMatching(message);
  }
}
