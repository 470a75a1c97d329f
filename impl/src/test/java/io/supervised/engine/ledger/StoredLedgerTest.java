package io.supervised.engine.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.DeliveryPolicy;
import io.supervised.FormerNames;
import io.supervised.IdempotencyKey;
import io.supervised.Receive;
import io.supervised.engine.call.CallRules;
import io.supervised.engine.child.ledger.Attempts;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.DeliveryRules;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.ledger.LifeFacts;
import io.supervised.engine.child.ledger.PendingMessage;
import io.supervised.engine.child.ledger.Receipt;
import io.supervised.engine.child.ledger.RecordPages;
import io.supervised.engine.child.ledger.RetryDelays;
import io.supervised.engine.child.ledger.Route;
import io.supervised.engine.child.ledger.StoredOutcomes;
import io.supervised.engine.child.ledger.StoredValues;
import io.supervised.engine.child.ledger.UnitFacts;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.event.Durable;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Messages, results and fingerprints in a later release, and the stored format. */
class StoredLedgerTest {
  static class Shop {
    record Pay(int cents, List<String> items) {}

    record Refund(int cents, List<String> items) {}

    @Receive
    public Pay pay(Pay payment) {
      return payment;
    }

    @Receive
    public void refund(Refund refund) {}
  }

  static class NextShop {
    @FormerNames("Pay")
    record Charge(String currency, @FormerNames("cents") long amount, List<String> items) {}

    @Receive
    public CompletionStage<Charge> pay(Charge charge) {
      return CompletableFuture.completedStage(charge);
    }
  }

  /** Names the class of its event nowhere else. */
  static class Till {
    @Durable
    Consumer<NextShop.Charge> charged;
  }

  @DeliveryPolicy(maxAttempts = 0, backoff = "soon")
  static class Careless {
    public void pay(@IdempotencyKey Object key) {}
  }

  private static final Shop.Pay PAY = new Shop.Pay(5, List.of("tea"));
  private static final NextShop.Charge CHARGE = new NextShop.Charge(null, 5, List.of("tea"));

  private final StoredValues before = new StoredValues(Shop.class, codec(Shop.class));
  private final StoredValues after = new StoredValues(NextShop.class, codec(NextShop.class));
  private final Method pay = after.receivers().find(CHARGE);

  private static Codec codec(Class<?> bean) {
    return new Codec(
        AllowList.of(List.of(bean), List.of()),
        List.of(),
        bean.getClassLoader(),
        1 << 20,
        NoReferences.INSTANCE);
  }

  private long fingerprint(Object... arguments) {
    return before.fingerprint(pay, arguments);
  }

  @Test
  void a_message_reaches_an_earlier_release_but_never_another_handler() {
    assertThat(before.readMessage(after.write(CHARGE))).isEqualTo(PAY);
    assertThatThrownBy(() -> after.readMessage(before.write(new Shop.Refund(5, List.of()))))
        .hasMessageContaining("SUPV03513");
  }

  @Test
  void arguments_are_compared_by_value() {
    assertThat(fingerprint(PAY, PAY))
        .isEqualTo(fingerprint(PAY, new Shop.Pay(5, new ArrayList<>(PAY.items()))));
    assertThat(fingerprint(new LinkedHashSet<>(List.of(2, 1)), Map.of(1, 2, 3, 4)))
        .isEqualTo(fingerprint(new TreeSet<>(Set.of(1, 2)), new TreeMap<>(Map.of(1, 2, 3, 4))));
    assertThat(List.of(
            fingerprint(PAY),
            fingerprint(new Shop.Refund(5, PAY.items())),
            fingerprint(1, 2),
            fingerprint(2, 1),
            fingerprint("1", "2"),
            fingerprint("1, 2"),
            fingerprint(0, null),
            fingerprint(null, 0)))
        .doesNotHaveDuplicates();
  }

  @Test
  void invalid_annotations_fail_the_deployment() {
    assertThat(CallRules.definitionErrors(Careless.class)).hasSize(3);
  }

  @Test
  void the_backoff_doubles_up_to_its_limit() {
    assertThat(Stream.iterate(
                Attempts.startingAt(0, Attempts.Status.NOT_APPLIED),
                last -> DeliveryRules.DEFAULT.afterFailure(last, "", false, RetryDelays.EXACT, 0))
            .limit(100)
            .map(Attempts::next))
        .startsWith(0L, 1_000L, 2_000L, 4_000L)
        .endsWith(300_000L)
        .isSorted();
  }

  @Test
  void a_later_release_reads_a_durable_event_of_ledger_format_4() throws Exception {
    PendingMessage event =
        Ledger.of(new Snapshot(0, sample("ledger-4.record"))).messages().get(0);

    assertThat(event.route()).isEqualTo(new Route.ToObservers(List.of("@Express()")));
    assertThat(event.label()).isEqualTo("event:1-3");
    assertThat(new StoredValues(Till.class, codec(Till.class)).readEvent(event.payload()))
        .isEqualTo(CHARGE);
  }

  @Test
  void a_later_release_reads_a_record_and_a_page_of_ledger_format_1() throws Exception {

    byte[] page = sample("ledger-1.page");
    Snapshot record = new Snapshot(0, sample("ledger-1.record"));
    assertThat(PendingWork.of(record)).isEqualTo(new PendingWork(7_000, 1, 1));
    assertThat(Ledger.strip(record).isNone()).isTrue();
    Ledger ledger = Ledger.of(RecordPages.inline(record, name -> page).record());
    assertThat(ledger.messages())
        .extracting(PendingMessage::route)
        .containsExactly(
            new Route.ToSelf("timeout", 60_000),
            new Route.ToChild("stock", 42, List.of("tenant", "a")));
    assertThat(ledger.messages())
        .extracting(message -> after.readMessage(message.payload()))
        .containsOnly(CHARGE);
    assertThat(ledger.senders().receipts()).extracting(Receipt::check).containsExactly(9L);
    Receipt receipt = Receipt.find(
            ledger.keys().receipts(), CallIdentity.Keyed.of("payment-17").digest())
        .orElseThrow();
    assertThat(receipt.check()).isEqualTo(after.fingerprint(pay, new Object[] {CHARGE}));
    assertThat(new StoredOutcomes(after, codec(NextShop.class)).replay("shop", "a", pay, receipt))
        .isEqualTo(CHARGE);
  }

  @Test
  void a_later_release_reads_the_life_of_an_entity_in_ledger_format_5() throws Exception {
    Snapshot record = new Snapshot(0, sample("ledger-5.record"));

    assertThat(Ledger.of(record).life()).isEqualTo(new LifeFacts(1_798_625_000_000_007L, 2, true));
    assertThat(Ledger.of(record).isFinished()).isFalse();
    assertThat(Ledger.remainderOf(record).life())
        .isEqualTo(new LifeFacts(1_798_625_000_000_007L, 0, false));
  }

  @Test
  void a_later_release_reads_an_intent_and_a_decision_in_ledger_format_6() throws Exception {
    Snapshot record = new Snapshot(0, sample("ledger-6.record"));

    UnitFacts units = Ledger.of(record).units();
    assertThat(PendingWork.of(record)).isEqualTo(new PendingWork(0, 0, 0, true));
    assertThat(units.intent().id())
        .isEqualTo(new UnitId("account/a", 1_798_625_000_000L, new UUID(1, 2), 3));
    assertThat(units.intent().creates()).isTrue();
    assertThat(units.intent().next().version()).isEqualTo(4);
    assertThat(units.intent().next().bytes()).isEqualTo(sample("ledger-5.record"));
    assertThat(units.decisions())
        .containsExactly(new UnitFacts.Decision(
            new UnitId("account/b", 1_798_624_000_000L, new UUID(5, 6), 1),
            List.of("account/c", "seat/7")));
  }

  @Test
  void an_event_of_an_earlier_release_is_numbered_by_its_time() throws Exception {
    PendingMessage event =
        Ledger.of(new Snapshot(0, sample("ledger-4.record"))).messages().get(0);

    assertThat(event.eventNumber()).isEqualTo(event.time() * 1_000 + 3);
  }

  private byte[] sample(String name) throws IOException {
    try (InputStream in = getClass().getResourceAsStream(name)) {
      return in.readAllBytes();
    }
  }
}
