package io.supervised.engine.child.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.codec.snapshot.Snapshot;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReceiptArchiveTest implements ReceiptArchive.Storage {
  private final Map<String, byte[]> pages = new HashMap<>();
  private RecentReceipts log = RecentReceipts.EMPTY;
  private int written;
  private int evicted;
  private int missing;
  private boolean commitFails;
  private int outcomeBytes = 28;
  private ReceiptKind kind = ReceiptKind.KEY;

  @Override
  public byte[] read(String page) {
    return pages.getOrDefault(page, new byte[0]);
  }

  @Override
  public void write(Map<String, byte[]> changed) {
    pages.putAll(changed);
    changed.values().forEach(page -> written += page.length);
  }

  @Override
  public void commit(RecentReceipts next) {
    if (commitFails) {
      throw new IllegalStateException("lease lost");
    }
    log = next;
  }

  @Override
  public void evicted(int receipts) {
    evicted += receipts;
  }

  @Override
  public void missing(int count) {
    missing += count;
  }

  private ReceiptArchive open(int maxBytes) {
    return new ReceiptArchive(kind, new DeliveryRules(1, 1, 1, 1, 100_000, maxBytes, 1), this, log);
  }

  /** The number of a key is also its time. */
  private void add(ReceiptArchive archive, int from, int to) {
    for (int key = from; key <= to; key++) {
      archive.compact(log, key);
      log = log.add(new Receipt(new UUID(0, key), key, key, ByteBuffer.allocate(outcomeBytes)), 0);
      written += log.tail().length;
    }
  }

  private long retained(int keys) {
    ReceiptArchive archive = open(1 << 20);
    return IntStream.rangeClosed(1, keys)
        .filter(key -> archive.find(log, new UUID(0, key)).isPresent())
        .count();
  }

  @Test
  void the_bytes_written_for_a_key_do_not_grow_with_the_retained_keys() {
    ReceiptArchive archive = open(1 << 20);
    add(archive, 1, 480);
    int early = written;
    add(archive, 481, 4_320);
    written = 0;
    add(archive, 4_321, 4_800);
    assertThat(written).isLessThan(early + 2 * ReceiptArchive.PAGE_BYTES);
    assertThat(retained(4_800)).isEqualTo(4_800);
  }

  @Test
  void old_keys_lose_only_their_outcomes_and_slots_are_reused() {
    outcomeBytes = 4_000;
    add(open(32 << 10), 1, 800);

    assertThat(retained(800)).isEqualTo(800);
    assertThat(evicted).isBetween(780, 799);
    assertThat(pages).hasSizeLessThan(40);
    assertThat(pages.values().stream().mapToInt(page -> page.length).sum()).isLessThan(64 << 10);
    assertThat(written)
        .as("each outcome in the tail and in a page, and the carried keys")
        .isLessThan(3 * 800 * 4_100);
    assertThat(
            open(32 << 10).find(log, new UUID(0, 799)).orElseThrow().outcome().limit())
        .isEqualTo(4_000);
  }

  @Test
  void an_evicted_outcome_is_stored_as_an_empty_reason_of_its_version() {
    for (int version : new int[] {0, 0x40}) {
      Receipt receipt =
          new Receipt(new UUID(1, 2), 3, 4, ByteBuffer.wrap(new byte[] {(byte) (version | 1), 9}));
      assertThat(HexFormat.of().formatHex(Receipt.write(List.of(StoredOutcomes.evict(receipt)))))
          .isEqualTo("%016x%016x%016x%016x00000001%02x", 1, 2, 3, 4, version | 4);
    }
  }

  @Test
  void a_failure_while_keys_move_to_a_new_page_loses_none() {
    outcomeBytes = 4_000;
    add(open(8 << 10), 1, 20);
    commitFails = true;
    assertThatThrownBy(() -> add(open(8 << 10), 21, 21)).hasMessage("lease lost");
    assertThat(retained(20)).isEqualTo(20);
    assertThat(missing).isZero();
  }

  @Test
  void only_keys_that_have_not_expired_take_room() {
    ReceiptArchive archive = open(8 << 10);
    add(archive, 1, 220);
    assertThat(archive.hasRoom(log, 220)).isTrue();
    add(archive, 221, 221);
    assertThat(archive.hasRoom(log, 221)).isFalse();
    assertThat(archive.hasRoom(log, 100_002)).isTrue();
  }

  @Test
  void the_oldest_senders_are_forgotten() {
    kind = ReceiptKind.SENDER;
    outcomeBytes = 100_000;
    add(open(8 << 10), 1, 30);
    long forgotten = 30 - retained(30);
    assertThat(forgotten).isPositive();
    assertThat(open(8 << 10).mayHaveForgotten(forgotten)).isTrue();
    assertThat(open(8 << 10).mayHaveForgotten(forgotten + 1)).isFalse();
  }

  @Test
  void expired_pages_are_emptied_without_a_report() {
    add(open(1 << 20), 1, 200);
    open(1 << 20).compact(log, 200_000);
    assertThat(pages.values()).isNotEmpty().allMatch(page -> page.length == 0);
    assertThat(evicted).isZero();
  }

  @Test
  void a_failure_between_a_page_and_its_record_loses_nothing() {
    add(open(1 << 20), 1, 96);
    commitFails = true;
    assertThatThrownBy(() -> add(open(1 << 20), 97, 97)).hasMessage("lease lost");
    commitFails = false;
    add(open(1 << 20), 97, 200);
    assertThat(retained(200)).isEqualTo(200);
  }

  @Test
  void a_missing_page_is_reported_also_after_a_backup() {
    add(open(1 << 20), 1, 200);
    pages.remove("k0");
    log = Ledger.of(RecordPages.inline(
                Ledger.EMPTY.with(ReceiptKind.KEY, log).replaceIn(Snapshot.NONE), this::read)
            .record())
        .keys();
    pages.clear();
    assertThat(retained(200)).isEqualTo(200 - 48);
    assertThat(missing).isEqualTo(1);
    assertThat(open(1 << 20).mayHaveForgotten(48)).isTrue();
  }

  @Test
  void missing_pages_are_no_longer_reported_once_their_receipts_have_expired() {
    add(open(1 << 20), 1, 50);
    pages.clear();
    open(1 << 20).compact(log, 200_000);
    assertThat(open(1 << 20).mayHaveForgotten(48)).isTrue();
    assertThat(missing).isEqualTo(1);
  }
}
