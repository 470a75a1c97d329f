package io.supervised.engine.child.ledger;

import io.supervised.engine.base.limit.Threshold;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Indexes the pages of one receipt log, and moves a full tail to new pages. A commit therefore writes at most one page's worth of
 * receipts, however many the child retains. Used in the child's turn; to be discarded after any exception.
 */
public final class ReceiptArchive {
  static final int PAGE_BYTES = 3 << 10;

  /** Bounds the keys that one compaction writes again, and so the delay of its call. */
  private static final int MAX_CARRIED_BYTES = 8 * PAGE_BYTES;

  /** The least time between two searches for expired keys, each of which reads all pages. */
  private static final long SEARCH_MILLIS = 1_000;

  /** The activation that owns the log. Methods block, and throw if they fail. */
  public interface Storage {
    /** Returns no bytes for an empty slot. */
    byte[] read(String page);

    /** Replicates pages, by name. */
    void write(Map<String, byte[]> pages);

    /** Replicates the child's record with this log. */
    void commit(RecentReceipts log);

    /** Reports keys that have lost their outcomes before the end of their retention. */
    void evicted(int outcomes);

    void missing(int pages);
  }

  /** How long a child retains the receipts of one kind, and how many bytes of them. */
  private record ReceiptRetention(long millis, int maxBytes) {

    private static final long SENDER_MILLIS = Duration.ofDays(30).toMillis();

    static ReceiptRetention of(ReceiptKind kind, DeliveryRules rules) {
      return kind == ReceiptKind.KEY
          ? new ReceiptRetention(rules.keyRetention(), rules.maxKeyBytes())
          : new ReceiptRetention(
              SENDER_MILLIS, Math.max(rules.maxKeyBytes(), DeliveryRules.DEFAULT.maxKeyBytes()));
    }
  }

  private final ReceiptKind kind;
  private final ReceiptRetention retention;
  private final Storage storage;
  private final Deque<ReceiptPage> pages = new ArrayDeque<>();
  private final Map<UUID, ReceiptPage> index = new HashMap<>();
  private final BitSet usedSlots = new BitSet();
  private long bytes;
  private long forgottenUntil;
  private long lastSearch;

  public ReceiptArchive(
      ReceiptKind kind, DeliveryRules rules, Storage storage, RecentReceipts log) {
    this.kind = kind;
    this.retention = ReceiptRetention.of(kind, rules);
    this.storage = storage;
    forgottenUntil = log.forgottenUntil();
    ReceiptPage.load(kind, log.chain(), storage::read).forEach(this::append);
    if (pages.size() < log.chain().pages()) {
      forgottenUntil = Math.max(forgottenUntil, log.chain().newest());
      storage.missing(log.chain().pages() - pages.size());
    }
  }

  private void append(ReceiptPage page) {
    pages.add(page);
    usedSlots.set(page.slot());
    bytes += page.bytes().length;
    page.receipts().forEach(receipt -> index.put(receipt.id(), page));
  }

  public Optional<Receipt> find(RecentReceipts log, UUID id) {
    return Receipt.find(log.receipts(), id)
        .or(() ->
            Optional.ofNullable(index.get(id)).flatMap(page -> Receipt.find(page.receipts(), id)));
  }

  /** Whether a receipt of that time or a later one may have been dropped. */
  public boolean mayHaveForgotten(long time) {
    return time <= forgottenUntil;
  }

  /** Whether the keys that have not expired would stay within the size limit without their outcomes. */
  public boolean hasRoom(RecentReceipts log, long now) {
    long capacity = retention.maxBytes() / Receipt.BARE_BYTES;
    if (index.size() + log.tail().length / Receipt.BARE_BYTES < capacity) {
      return true;
    }
    long expiry = now - retention.millis();
    if (Math.abs(now - lastSearch) >= SEARCH_MILLIS) {
      lastSearch = now;
      for (ReceiptPage page : pages) {
        page.receipts().stream()
            .filter(receipt -> receipt.time() < expiry)
            .forEach(receipt -> index.remove(receipt.id(), page));
      }
    }
    return index.size()
            + log.receipts().stream().filter(each -> each.time() >= expiry).count()
        < capacity;
  }

  /**
   * Archives the tail if it is full, and drops the pages that are expired or beyond the size limit. A key that has not
   * expired moves from a dropped page to a new one, without its outcome.
   */
  public void compact(RecentReceipts log, long now) {
    long expiry = now - retention.millis();
    boolean full = log.tail().length >= Threshold.RECEIPT_PAGE_BYTES.or(PAGE_BYTES);
    if (!full && (log.chain().pages() == 0 || log.chain().newest() >= expiry)) {
      return;
    }
    List<Receipt> recent = full ? log.receipts() : List.of();
    List<Receipt> archived = new ArrayList<>();
    BitSet dropped = dropOldest(expiry, recent, archived);
    archived.addAll(recent);
    storage.write(paginate(archived)); // before the record refers to them
    int slots = Math.max(log.chain().slots(), usedSlots.length());
    long newest = recent.stream().mapToLong(Receipt::time).reduce(log.chain().newest(), Math::max);
    storage.commit(new RecentReceipts(
        new RecentReceipts.Chain(head(), pages.size(), slots, newest),
        forgottenUntil,
        full ? new byte[0] : log.tail()));
    Map<String, byte[]> emptied = new LinkedHashMap<>();
    dropped.stream().forEach(slot -> emptied.put(kind.page(slot), new byte[0]));
    storage.write(emptied); // after the record has ceased to
    usedSlots.andNot(dropped);
  }

  private long head() {
    return pages.isEmpty() ? 0 : pages.getLast().id();
  }

  private Map<String, byte[]> paginate(List<Receipt> receipts) {
    Map<String, byte[]> written = new LinkedHashMap<>();
    int first = 0;
    int size = 0;
    for (int end = 1; end <= receipts.size(); end++) {
      size += receipts.get(end - 1).size();
      if (size >= Threshold.RECEIPT_PAGE_BYTES.or(PAGE_BYTES) || end == receipts.size()) {
        ReceiptPage page =
            ReceiptPage.of(usedSlots.nextClearBit(0), head(), receipts.subList(first, end));
        append(page);
        written.put(kind.page(page.slot()), page.bytes());
        first = end;
        size = 0;
      }
    }
    return written;
  }

  /** Returns the slots of the dropped pages, and adds the keys that must survive them to {@code carried}. */
  private BitSet dropOldest(long expiry, List<Receipt> recent, List<Receipt> carried) {
    BitSet dropped = new BitSet();
    long excess = bytes + recent.stream().mapToLong(Receipt::size).sum() - limit(recent.size());
    while (!pages.isEmpty()) {
      ReceiptPage page = pages.getFirst();
      List<Receipt> current = page.receipts().stream()
          .filter(receipt -> page.equals(index.get(receipt.id())))
          .toList();
      List<Receipt> retained =
          current.stream().filter(receipt -> receipt.time() >= expiry).toList();
      if (!retained.isEmpty()
          && (excess <= 0
              || recent.isEmpty()
              || carried.size() * Receipt.BARE_BYTES >= MAX_CARRIED_BYTES)) {
        break;
      } else if (kind == ReceiptKind.KEY) {
        retained.stream().map(StoredOutcomes::evict).forEach(carried::add);
        excess += (long) retained.size() * Receipt.BARE_BYTES;
        int outcomes = (int)
            retained.stream().filter(each -> each.size() > Receipt.BARE_BYTES).count();
        if (outcomes > 0) {
          storage.evicted(outcomes);
        }
      }
      for (Receipt receipt : current) {
        index.remove(receipt.id());
        if (kind != ReceiptKind.KEY || receipt.time() < expiry) {
          forgottenUntil = Math.max(forgottenUntil, receipt.time());
        }
      }
      pages.removeFirst();
      dropped.set(page.slot());
      bytes -= page.bytes().length;
      excess -= page.bytes().length;
    }
    return dropped;
  }

  /** At most half of the pages are bare keys, or each new receipt would make the log carry many of them forward. */
  private long limit(int recent) {
    long keys = kind == ReceiptKind.KEY ? index.size() + recent : 0;
    return Math.max(retention.maxBytes(), 2 * keys * Receipt.BARE_BYTES);
  }
}
