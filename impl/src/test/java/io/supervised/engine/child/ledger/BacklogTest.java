package io.supervised.engine.child.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Undeliverable;
import io.supervised.engine.call.CallRules;
import io.supervised.engine.child.ledger.Attempts.Status;
import io.supervised.engine.codec.snapshot.LedgerSection;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The indexes and the stored forms of a backlog. */
class BacklogTest {

  private static final UUID STREAM = new UUID(1, 2);
  private static final int FORMAT_OFFSET = 16;

  @SuppressWarnings("unused")
  static class Careless {
    @Undeliverable
    void withoutCause(Integer message) {}

    @Undeliverable
    void narrowCause(Long message, Exception cause) {}

    @Undeliverable
    int withResult(Short message, Throwable cause) {
      return 0;
    }

    @Undeliverable
    private void hidden(Byte message, Throwable cause) {}

    @Undeliverable
    void valid(String message, Throwable cause) {}

    @Undeliverable
    void duplicate(String message, Throwable cause) {}
  }

  private final Map<String, byte[]> pages = new HashMap<>();

  private static PendingMessage entry(long sequence, Route route, Status status) {
    return new PendingMessage(
        new MessageId(STREAM, sequence),
        route,
        1_000 + sequence % 97,
        "Type",
        new byte[] {(byte) sequence},
        Attempts.startingAt(Attempts.RELEASED, status));
  }

  private static PendingMessage reminder(long sequence, String name) {
    return entry(sequence, new Route.ToSelf(name, 0), Status.NOT_APPLIED);
  }

  private static PendingMessage message(long sequence, String receiver, Status status) {
    return entry(sequence, new Route.ToChild(receiver, 42, List.of()), status);
  }

  private static Snapshot recordOf(Backlog backlog) {
    return Ledger.EMPTY.with(any -> backlog).replaceIn(Snapshot.NONE);
  }

  private Backlog paged(Backlog backlog) {
    BacklogPage page = BacklogPage.of(backlog);
    pages.put(page.slot(), page.bytes());
    return backlog.basedOn(page);
  }

  private static List<String> texts(List<PendingMessage> entries) {
    return entries.stream()
        .map(each -> each.id() + " " + each.route() + " " + each.attempts())
        .toList();
  }

  private static PendingWork workOf(List<PendingMessage> entries) {
    Set<String> receivers = new HashSet<>();
    return new PendingWork(
        entries.stream()
            .filter(each -> !each.isQueued() || receivers.add(each.receiver()))
            .mapToLong(PendingMessage::nextAttempt)
            .min()
            .orElse(PendingWork.NEVER),
        (int) entries.stream().filter(each -> each.attempts().isParked()).count(),
        (int) entries.stream().filter(each -> !each.isReminder()).count());
  }

  @Test
  void random_changes_agree_with_a_list_and_survive_being_stored_with_pages() {
    Random random = new Random(1);
    List<PendingMessage> model = new ArrayList<>();
    Backlog backlog = Backlog.EMPTY;
    Backlog earlier = backlog;
    for (int step = 1; step <= 2_000; step++) {
      int choice = model.isEmpty() ? 0 : random.nextInt(step < 1_000 ? 4 : 9);
      if (choice < 2) {
        PendingMessage added = choice == 0
            ? reminder(step, "r" + random.nextInt(300))
            : message(step, "child" + random.nextInt(9), Status.NOT_APPLIED);
        model.removeIf(each -> each.label().equals(added.label()));
        model.add(added);
        backlog = backlog.put(added);
      } else if (choice == 2) {
        int index = random.nextInt(model.size());
        long next = random.nextBoolean() ? PendingWork.NEVER : random.nextInt(2_000);
        Status status = random.nextBoolean() ? Status.UNDELIVERABLE : Status.IN_DOUBT;
        PendingMessage failed = model.get(index).with(new Attempts(1, next, "failed", status));
        model.set(index, failed);
        backlog = backlog.update(failed, any -> failed);
      } else {
        backlog = backlog.remove(model.remove(random.nextInt(model.size())).label());
      }
      assertThat(backlog.work(true)).isEqualTo(workOf(model));
      if (step % 200 == 190) {
        earlier = backlog;
      } else if (step % 200
          == 0) { // the page lacks the changes that were made while it was written
        backlog = backlog.basedOn(paged(earlier).page());
      }
      if (step % 50 == 0) {
        Ledger stored = Ledger.of(recordOf(backlog), pages::get, null);
        assertThat(texts(stored.messages())).isEqualTo(texts(model));
        assertThat(stored.backlog().bytes()).isEqualTo(backlog.bytes());
      }
    }
  }

  @Test
  void a_change_among_ten_thousand_writes_at_most_three_times_the_bytes_of_one_among_a_hundred() {
    assertThat(bytesPerChange(10_000)).isLessThan(3 * bytesPerChange(100));
  }

  private long bytesPerChange(int size) {
    Backlog backlog = Backlog.EMPTY;
    for (int number = 0; number < size; number++) {
      backlog = backlog.put(reminder(number, "r" + number));
    }
    long bytes = 0;
    int changes = 1_000;
    for (int number = 0; number < changes; number++) {
      if (BacklogPage.isOutdatedFor(backlog)) {
        backlog = paged(backlog);
        bytes += pages.get(backlog.page().slot()).length;
      }
      backlog = backlog.put(reminder(size + number, "r" + number % size));
      bytes += recordOf(backlog).bytes().length;
    }
    return bytes / changes;
  }

  @Test
  void a_record_is_unreadable_without_its_page_and_complete_once_inlined() {
    Backlog first = paged(Backlog.EMPTY.put(reminder(1, "r")));
    Snapshot record = recordOf(first);
    assertThat(RecordPages.namesIn(record)).containsExactly("m0");
    assertThat(Ledger.of(RecordPages.inline(record, pages::get).record()).messages())
        .hasSize(1);

    var _ = paged(paged(first)); // reuses the slot
    assertThatThrownBy(() -> Ledger.of(record, pages::get, null)).hasMessageContaining("SUPV03514");
  }

  @Test
  void format_1_is_written_unless_the_ledger_needs_format_2() {
    Backlog old = Backlog.EMPTY.put(reminder(1, "r")).put(message(2, "a", Status.IN_DOUBT));
    assertThat(LedgerSection.of(recordOf(old))[FORMAT_OFFSET]).isOne();
    assertThat(
            LedgerSection.of(recordOf(old.put(message(3, "a", Status.NOT_APPLIED))))[FORMAT_OFFSET])
        .isEqualTo((byte) 2);
  }

  @Test
  void a_later_release_reads_a_record_and_a_page_of_ledger_format_2() throws IOException {
    byte[] page = sample("ledger-2.page");
    Ledger ledger = Ledger.of(new Snapshot(0, sample("ledger-2.record")), slot -> page, null);

    assertThat(ledger.terminating()).isTrue();
    assertThat(texts(ledger.messages()))
        .isEqualTo(texts(List.of(
            reminder(1, "kept"),
            message(3, "a", Status.IN_DOUBT),
            message(4, "a", Status.NOT_APPLIED),
            message(5, "b", Status.UNDELIVERABLE))));
  }

  private static PendingMessage cronReminder() {
    return entry(
        1,
        new Route.ToSelf("digest", 0, new CronRule("30 7 * * *", "Europe/Berlin")),
        Status.NOT_APPLIED);
  }

  @Test
  void format_3_is_written_while_the_record_or_its_page_has_a_cron_reminder() {
    Backlog backlog = Backlog.EMPTY.put(cronReminder());

    for (Backlog each : List.of(backlog, backlog.basedOn(BacklogPage.of(backlog)))) {
      assertThat(LedgerSection.of(recordOf(each))[FORMAT_OFFSET]).isEqualTo((byte) 3);
    }
    assertThat(LedgerSection.of(recordOf(backlog.put(reminder(2, "digest"))))[FORMAT_OFFSET])
        .isOne();
  }

  @Test
  void a_later_release_reads_a_record_of_ledger_format_3() throws IOException {
    Ledger ledger = Ledger.of(new Snapshot(0, sample("ledger-3.record")));

    assertThat(ledger.messages().get(0).route()).isEqualTo(cronReminder().route());
    assertThat(texts(ledger.messages()))
        .isEqualTo(
            texts(List.of(cronReminder(), reminder(2, "once"), message(3, "a", Status.IN_DOUBT))));
  }

  private static PendingMessage event() {
    return entry(4, new Route.ToObservers(List.of("@Express()")), Status.NOT_APPLIED);
  }

  @Test
  void format_4_is_written_while_the_record_or_its_page_has_a_durable_event() {
    Backlog backlog = Backlog.EMPTY.put(cronReminder()).put(event());

    for (Backlog each : List.of(backlog, backlog.basedOn(BacklogPage.of(backlog)))) {
      assertThat(LedgerSection.of(recordOf(each))[FORMAT_OFFSET]).isEqualTo((byte) 4);
    }
    assertThat(LedgerSection.of(recordOf(backlog.remove(event().label())))[FORMAT_OFFSET])
        .isEqualTo((byte) 3);
  }

  /** The engine alone has no cron library. */
  @Test
  void a_cron_reminder_that_cannot_be_evaluated_fails_and_stays_parked() {
    PendingMessage reminder = cronReminder();

    assertThatThrownBy(() -> reminder.nextOccurrence(reminder.id(), 2_000))
        .hasMessageContaining("SUPV07421");
    assertThat(reminder.failed(reminder.attempts().at(PendingWork.NEVER), 2_000).nextAttempt())
        .isEqualTo(PendingWork.NEVER);
  }

  @Test
  void an_invalid_undeliverable_method_fails_the_deployment() {
    assertThat(CallRules.definitionErrors(Careless.class)).hasSize(5);
  }

  private byte[] sample(String name) throws IOException {
    try (InputStream in = getClass().getResourceAsStream(name)) {
      return in.readAllBytes();
    }
  }
}
