package io.supervised.engine.child.ledger;

import static io.supervised.engine.child.ledger.RecordPages.NO_PAGES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.child.ledger.RecordPages.PageGap;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecordPagesTest {

  /**
   * All that a ledger holds. The references among it are {@code Backlog.page}, {@code RecentReceipts.chain} and the
   * record in {@code Intent.next}.
   */
  private static final String FIELDS = """
      Attempts: failures lastFailure next status
      Backlog: agenda byLabel bytes changedLabels failing lastPosition outgoing page parked queues
      Entry: message position
      Queue: bytes entries
      Slot: position step time
      BacklogPage: content format id
      CronRule: expression zone
      Ledger: backlog keys life senders terminating units
      LifeFacts: lastEvent owesEnd successions
      MessageId: sequence stream
      PendingMessage: attempts id payload route time type
      RecentReceipts: chain forgottenUntil tail
      Chain: head newest pages slots
      Route:
      ToChild: child context type
      ToObservers: tags
      ToSelf: cron name period
      UnitFacts: decisions intent
      Decision: id participants
      Intent: creates id next
      UnitId: attempt began coordinator unit
      Snapshot: bytes lineageRound version
      """;

  private static final UnitId UNIT = new UnitId("payer", 1, new UUID(0, 1), 1);

  private final Map<String, byte[]> pages = new HashMap<>();
  private final Ledger before = withAllPages();

  /** The unit adds and cancels a reminder, and records a key. */
  private final Ledger after = before
      .with(backlog -> backlog.put(reminder(30)).remove(reminder(12).label()))
      .with(ReceiptKind.KEY, before.keys().add(receipt(4), 0));

  @Test
  void a_ledger_has_no_field_that_was_not_examined_for_references() {
    Map<String, String> fields = new TreeMap<>();
    collectFields(Ledger.class, fields);
    assertThat(String.join("", fields.values()))
        .as(
            "If a new field refers to a page or holds a record, add it to RecordPages and to this test's ledger")
        .isEqualTo(FIELDS);
  }

  private static void collectFields(Type type, Map<String, String> found) {
    if (type instanceof ParameterizedType generic) {
      Stream.of(generic.getActualTypeArguments()).forEach(each -> collectFields(each, found));
    } else if (type instanceof Class<?> own
        && own.getName().startsWith("io.supervised")
        && !own.isEnum()) {
      List<Field> fields = Stream.of(own.getDeclaredFields())
          .filter(field -> !Modifier.isStatic(field.getModifiers()))
          .toList();
      String line = fields.stream()
          .map(field -> " " + field.getName())
          .sorted()
          .collect(Collectors.joining("", own.getSimpleName() + ":", "\n"));
      if (found.put(own.getName(), line) == null) {
        fields.forEach(field -> collectFields(field.getGenericType(), found));
        Stream.ofNullable(own.getPermittedSubclasses())
            .flatMap(Stream::of)
            .forEach(each -> collectFields(each, found));
      }
    }
  }

  @Test
  void the_pages_of_a_ledger_and_of_its_intent_are_listed_and_found_by_a_deletion() {
    assertThat(RecordPages.namesIn(recordOf(before))).isEqualTo(pages.keySet());
    assertThat(RecordPages.namesIn(locked(Ledger.EMPTY, after))).isEqualTo(pages.keySet());
    assertThat(RecordPages.slots().flatMap(series -> series.takeWhile(pages::containsKey)))
        .containsExactlyInAnyOrderElementsOf(pages.keySet());
  }

  @Test
  void a_copy_needs_no_page() {
    RecordPages.Copy copy = RecordPages.inline(locked(before, after), this::read);
    assertThat(copy.gaps()).isEmpty();
    assertWhole(copy.record());
  }

  @Test
  void an_intent_without_its_pages_is_rebuilt_from_the_ledger_around_it() {
    Snapshot damaged = locked(inlined(before), after);
    for (RecordPages.Copy copy : List.of(
        RecordPages.salvage(damaged),
        RecordPages.inline(damaged, NO_PAGES),
        RecordPages.completeIntent(damaged, NO_PAGES))) {
      assertThat(copy.gaps()).containsExactly(PageGap.REBUILT_RECEIPTS, PageGap.REBUILT_BACKLOG);
      assertWhole(copy.record());
    }
  }

  @Test
  void a_cancelled_reminder_that_was_due_first_does_not_return() {
    Snapshot damaged = locked(inlined(before.with(backlog -> backlog.put(reminder(5)))), after);
    assertThat(next(RecordPages.salvage(damaged).record()).messages())
        .extracting(PendingMessage::time)
        .containsExactly(11L, 13L, 20L, 30L);
  }

  @Test
  void an_activation_leaves_an_intact_record_as_it_is() {
    Snapshot record = locked(before, after);
    assertThat(RecordPages.completeIntent(record, NO_PAGES).record()).isSameAs(record);
  }

  @Test
  void a_shrunk_intent_is_completed_exactly() {
    Snapshot shared = RecordPages.shrinkIntent(locked(inlined(before), inlined(after)));
    Ledger rest = Ledger.withoutPage(
        Objects.requireNonNull(Ledger.unitsOf(shared).intent()).next());
    assertThat(rest.keys().receipts()).containsExactly(receipt(4));
    assertThat(rest.messages()).extracting(PendingMessage::time).containsExactly(30L);
    assertWhole(RecordPages.completeIntent(shared, NO_PAGES).record());
  }

  @Test
  void lost_pages_stay_missing_until_a_restore_salvages_the_rest() {
    pages.keySet().removeAll(List.of("m0", "k0"));
    Snapshot copy = RecordPages.inline(locked(before, after), this::read).record();
    assertThatThrownBy(() -> Ledger.of(copy)).hasMessageContaining("SUPV03514");

    RecordPages.Copy salvaged = RecordPages.salvage(copy);

    assertThat(salvaged.gaps()).containsExactly(PageGap.LOST_RECEIPTS, PageGap.LOST_BACKLOG);
    Ledger next = next(salvaged.record());
    assertThat(next.messages()).extracting(PendingMessage::time).containsExactly(20L, 30L);
    assertThat(next.keys().receipts()).extracting(Receipt::time).containsExactly(2L, 3L, 4L);
    assertThat(next.keys().chain().pages()).isOne();
  }

  @Test
  void a_ledger_that_is_all_in_a_lost_page_does_not_become_empty() {
    BacklogPage page = BacklogPage.of(before.backlog());
    Snapshot record = recordOf(Ledger.EMPTY.with(none -> page.content().basedOn(page)));
    Snapshot copy = RecordPages.inline(record, NO_PAGES).record();
    assertThatThrownBy(() -> Ledger.of(copy)).hasMessageContaining("SUPV03514");
    assertThat(PendingWork.of(copy)).isEqualTo(PendingWork.of(record));
  }

  private static void assertWhole(Snapshot record) {
    assertThat(RecordPages.namesIn(record)).isEmpty();
    assertThat(RecordPages.salvage(record).gaps()).isEmpty();
    assertThat(Ledger.of(record).messages())
        .extracting(PendingMessage::time)
        .containsExactly(11L, 12L, 13L, 20L);
    assertThat(Ledger.of(record).keys().receipts()).hasSize(3);
    assertThat(next(record).messages())
        .extracting(PendingMessage::time)
        .containsExactly(11L, 13L, 20L, 30L);
    assertThat(next(record).keys().receipts())
        .extracting(Receipt::time)
        .containsExactly(1L, 2L, 3L, 4L);
    assertThat(next(record).senders().receipts()).hasSize(3);
  }

  private Ledger withAllPages() {
    BacklogPage page =
        BacklogPage.of(Backlog.EMPTY.put(reminder(11)).put(reminder(12)).put(reminder(13)));
    pages.put(page.slot(), page.bytes());
    Ledger ledger = Ledger.EMPTY.with(none -> page.content().basedOn(page).put(reminder(20)));
    for (ReceiptKind kind : ReceiptKind.values()) {
      ReceiptPage first = ReceiptPage.of(0, 0, List.of(receipt(1)));
      ReceiptPage second = ReceiptPage.of(1, first.id(), List.of(receipt(2)));
      Stream.of(first, second).forEach(each -> pages.put(kind.page(each.slot()), each.bytes()));
      RecentReceipts.Chain chain = new RecentReceipts.Chain(second.id(), 2, 2, 2);
      ledger = ledger.with(kind, new RecentReceipts(chain, 0, Receipt.write(List.of(receipt(3)))));
    }
    return ledger;
  }

  private byte[] read(String page) {
    return pages.getOrDefault(page, new byte[0]);
  }

  private Ledger inlined(Ledger ledger) {
    return Ledger.of(RecordPages.inline(recordOf(ledger), this::read).record());
  }

  private static Snapshot locked(Ledger outer, Ledger next) {
    return recordOf(outer.withUnits(
        units -> units.withIntent(new UnitFacts.Intent(UNIT, false, recordOf(next)))));
  }

  private static Ledger next(Snapshot record) {
    return Ledger.of(Objects.requireNonNull(Ledger.unitsOf(record).intent()).next());
  }

  private static Snapshot recordOf(Ledger ledger) {
    return ledger.replaceIn(Snapshot.NONE);
  }

  private static Receipt receipt(long time) {
    return new Receipt(new UUID(0, time), time, 0, ByteBuffer.allocate(0));
  }

  private static PendingMessage reminder(long due) {
    return new PendingMessage(
        new MessageId(UNIT.unit(), due),
        new Route.ToSelf("at" + due, 0),
        due,
        "Note",
        new byte[0],
        Attempts.startingAt(due, Attempts.Status.NOT_APPLIED));
  }
}
