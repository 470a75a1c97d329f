package io.supervised.engine.child.ledger;

import io.supervised.engine.child.ledger.RecentReceipts.Chain;
import io.supervised.engine.child.ledger.UnitFacts.Intent;
import io.supervised.engine.codec.UnreadableStateException;
import io.supervised.engine.codec.snapshot.LedgerSection;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the pages that a record refers to, and makes copies that need none. All code that takes a record out of its
 * segment, or deletes the pages of a child, asks this class.
 *
 * <p>A ledger refers to a {@link BacklogPage} and to a chain of {@link ReceiptPage}s of each kind. Its {@link Intent}
 * holds a second record with a ledger of its own. Both refer to the same pages, because a locked entity writes none.
 * Release 0.1.0-M6 copied the pages into the outer ledger alone, so such an intent is rebuilt from that ledger.
 */
public final class RecordPages {

  /** Reads the pages of a record that has left its segment. */
  public static final Function<String, byte[]> NO_PAGES = name -> new byte[0];

  /** No slot ever has this page, so a child whose record refers to it does not start. */
  private static final BacklogPage LOST = new BacklogPage(1, Backlog.EMPTY);

  /** What has become of the content of pages that a record refers to, but that were not found. */
  public enum PageGap {
    /** The receipts of an intent were taken from the ledger around it. None is lost. */
    REBUILT_RECEIPTS,

    /** The same for its reminders and messages. A reminder that the unit has cancelled may have returned. */
    REBUILT_BACKLOG,

    LOST_RECEIPTS,
    LOST_BACKLOG;

    public boolean isLoss() {
      return this == LOST_RECEIPTS || this == LOST_BACKLOG;
    }

    /** A child continues without lost receipts, and no operator can replace them, so they must not fail every backup. */
    public boolean impairsBackup() {
      return this != LOST_RECEIPTS;
    }

    public String message(String child) {
      return switch (this) {
        case REBUILT_RECEIPTS -> LedgerLog.LOG.receiptsRebuilt(child);
        case REBUILT_BACKLOG -> LedgerLog.LOG.backlogRebuilt(child);
        case LOST_RECEIPTS -> LedgerLog.LOG.receiptsLost(child);
        case LOST_BACKLOG -> LedgerLog.LOG.backlogLost(child);
      };
    }
  }

  /** A record with the content of its pages. */
  public record Copy(Snapshot record, Set<PageGap> gaps) {

    /** Logs the gaps, and returns the record. */
    public Snapshot logged(String child) {
      gaps.forEach(gap -> LedgerLog.LOG.warn(gap.message(child)));
      return record;
    }
  }

  private final Map<String, byte[]> pages = new HashMap<>();
  private final Set<PageGap> gaps = EnumSet.noneOf(PageGap.class);
  private final boolean acceptsLoss;

  private RecordPages(boolean acceptsLoss) {
    this.acceptsLoss = acceptsLoss;
  }

  /** The names of all pages that a record refers to, whichever outcome its unit has. */
  public static Set<String> namesIn(Snapshot record) {
    Ledger ledger = Ledger.withoutPage(record);
    Set<String> names = ownNamesIn(ledger);
    Intent intent = ledger.units().intent();
    if (intent != null) {
      names.addAll(namesIn(intent.next()));
    }
    return names;
  }

  private static Set<String> ownNamesIn(Ledger ledger) {
    Set<String> names = new LinkedHashSet<>();
    BacklogPage page = ledger.backlog().page();
    if (page != null) {
      names.add(page.slot());
    }
    for (ReceiptKind kind : ReceiptKind.values()) {
      slotsOf(kind).limit(ledger.log(kind).chain().slots()).forEach(names::add);
    }
    return names;
  }

  /**
   * The names that the pages of any child can have, in series that may be endless. A child fills each series from its
   * start. A deletion searches these, because a failed write can leave a page that no record refers to.
   */
  public static Stream<Stream<String>> slots() {
    return Stream.concat(
        Stream.of(ReceiptKind.values()).map(RecordPages::slotsOf),
        Stream.of(BacklogPage.SLOTS.stream()));
  }

  private static Stream<String> slotsOf(ReceiptKind kind) {
    return Stream.iterate(0, slot -> slot + 1).map(kind::page);
  }

  /**
   * Copies a record for a backup or another segment. The child writes new pages when it next uses them. Lost pages stay
   * missing, and a damaged ledger stays as it is, so that the child reports both.
   *
   * @param reader returns the bytes of a page by its name, or none
   */
  public static Copy inline(Snapshot record, Function<String, byte[]> reader) {
    return new RecordPages(false).copy(record, reader);
  }

  /** Copies a record of a backup with all that it has. Its child starts even if the backlog page is lost. */
  public static Copy salvage(Snapshot record) {
    return new RecordPages(true).copy(record, NO_PAGES);
  }

  /** As {@link #inline} if the intent refers to pages that the ledger around it has absorbed; otherwise no change. */
  public static Copy completeIntent(Snapshot record, Function<String, byte[]> reader) {
    return PendingWork.of(record).inUnit()
            && !ownNamesIn(Ledger.withoutPage(record)).containsAll(namesIn(record))
        ? inline(record, reader)
        : new Copy(record, Set.of());
  }

  /** Shrinks an inlined record by all that its intent repeats of the ledger. {@link #completeIntent} puts it back. */
  public static Snapshot shrinkIntent(Snapshot record) {
    Ledger outer = Ledger.withoutPage(record);
    Intent intent = outer.units().intent();
    if (intent == null || intent.creates() || Ledger.withoutPage(intent.next()).isEmpty()) {
      return record;
    }
    Ledger next = Ledger.of(intent.next())
        .with(backlog -> backlog.asChangesOf(new BacklogPage(LOST.id(), outer.backlog())));
    for (ReceiptKind kind : ReceiptKind.values()) {
      RecentReceipts log = next.log(kind);
      List<Receipt> added = log.receipts();
      if (added.removeAll(Set.copyOf(outer.log(kind).receipts()))) {
        Chain chain = outer.log(kind).chain();
        Chain absorbed = new Chain(0, chain.pages() + 1, 1, chain.newest());
        next = next.with(
            kind, new RecentReceipts(absorbed, log.forgottenUntil(), Receipt.write(added)));
      }
    }
    return withNext(outer, intent, next.replaceIn(intent.next())).replaceIn(record);
  }

  private Copy copy(Snapshot record, Function<String, byte[]> reader) {
    namesIn(record).forEach(name -> pages.put(name, reader.apply(name)));
    return new Copy(withContent(record, Ledger.EMPTY), gaps);
  }

  private byte[] page(String name) {
    return pages.getOrDefault(name, new byte[0]);
  }

  /** {@code outer} is the copied ledger around the record of an intent, and empty for any other record. */
  private Snapshot withContent(Snapshot record, Ledger outer) {
    Ledger ledger = Ledger.withoutPage(record);
    BacklogPage referred = ledger.backlog().page();
    if (referred == null && ledger.isEmpty()) {
      return record;
    } else if (referred != null) {
      ledger = ledger.with(changes -> backlogOf(record, referred.id(), outer));
    }
    for (ReceiptKind kind : ReceiptKind.values()) {
      ledger = ledger.with(kind, receiptsOf(kind, ledger.log(kind), outer.log(kind)));
    }
    Intent intent = ledger.units().intent();
    if (intent != null) {
      ledger = withNext(ledger, intent, withContent(intent.next(), ledger));
    }
    if (ledger.backlog().page() != null) {
      // The work of the lost page stays pending, so that the entity does not expire unnoticed.
      return LedgerSection.replace(record, LedgerCodec.write(ledger, PendingWork.of(record)));
    }
    return pages.isEmpty() ? record : ledger.replaceIn(record);
  }

  private static Ledger withNext(Ledger ledger, Intent intent, Snapshot next) {
    return ledger.withUnits(
        units -> units.withIntent(new Intent(intent.id(), intent.creates(), next)));
  }

  private Backlog backlogOf(Snapshot record, long page, Ledger outer) {
    try {
      return Ledger.of(record, this::page, null).backlog().basedOn(null);
    } catch (UnreadableStateException missing) {
      Intent intent = outer.units().intent();
      if (intent == null || intent.creates() || gaps.contains(PageGap.LOST_BACKLOG)) {
        gaps.add(PageGap.LOST_BACKLOG);
        return Ledger.withoutPage(record).backlog().basedOn(acceptsLoss ? null : LOST);
      }
      gaps.add(PageGap.REBUILT_BACKLOG);
      Ledger rebuilt = Ledger.of(record, NO_PAGES, new BacklogPage(page, outer.backlog()));
      // The cancellation of a reminder that is newer than the page leaves no trace but the due
      // time.
      long due = rebuilt.terminating() ? 0 : PendingWork.of(record).due();
      return rebuilt
          .backlog()
          .basedOn(null)
          .without(each -> each.isReminder() && each.nextAttempt() < due);
    }
  }

  private RecentReceipts receiptsOf(ReceiptKind kind, RecentReceipts log, RecentReceipts outer) {
    Chain chain = log.chain();
    if (chain.pages() == 0 && chain.slots() == 0) {
      return log;
    }
    Deque<ReceiptPage> found = ReceiptPage.load(kind, chain, this::page);
    int missing = chain.pages() - found.size();
    List<Receipt> all = new ArrayList<>();
    if (missing > outer.chain().pages()
        && outer.tail().length > 0
        && outer.chain().newest() == chain.newest()) {
      gaps.add(PageGap.REBUILT_RECEIPTS);
      missing = outer.chain().pages();
      Set<UUID> recent = log.receipts().stream().map(Receipt::id).collect(Collectors.toSet());
      outer.receipts().stream().filter(each -> !recent.contains(each.id())).forEach(all::add);
    } else {
      found.forEach(page -> all.addAll(page.receipts()));
    }
    all.addAll(log.receipts());
    if (missing > 0) {
      gaps.add(PageGap.LOST_RECEIPTS);
    }
    return new RecentReceipts(
        new Chain(0, missing, 0, chain.newest()), log.forgottenUntil(), Receipt.write(all));
  }
}
