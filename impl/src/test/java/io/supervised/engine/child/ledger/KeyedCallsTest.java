package io.supervised.engine.child.ledger;

import static io.supervised.engine.ledger.Requests.CODEC;
import static io.supervised.engine.ledger.Requests.SUBMIT;
import static io.supervised.engine.ledger.Requests.VALUES;
import static io.supervised.engine.ledger.Requests.method;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.ChildFailedException;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.mapping.CallValues;
import io.supervised.engine.ledger.Requests;
import io.supervised.engine.ledger.Requests.Declined;
import io.supervised.engine.ledger.Requests.Deposit;
import io.supervised.engine.ledger.Requests.Iban;
import io.supervised.engine.ledger.Requests.Withdrawal;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which calls count as duplicates, and what they get. */
@Tag("proves:reliability")
@SuppressWarnings("SameNameButDifferent") // as in two releases
class KeyedCallsTest {
  private static final StoredOutcomes VERSION_2 = new StoredOutcomes(VALUES, CODEC);

  static class Till {
    record Payment(int cents) {}

    public void pay(Payment payment) {}
  }

  /** Moves the argument's class, widens a number, adds two components and overloads the method. */
  static class NextTill {
    record Payment(long cents, boolean urgent, String note) {}

    public void pay(Payment payment) {}

    public void pay(String voucher) {}
  }

  private static Receipt receipt(StoredOutcomes outcomes, Method method, Object argument) {
    return new Receipt(
        UUID.randomUUID(),
        0,
        outcomes.fingerprint(method, new Object[] {argument}),
        outcomes.write(null, null));
  }

  /** A receipt of version 1, which no release writes any more, for a call that returned null. */
  private static Receipt version1Receipt(Object request) {
    long check = VALUES.fingerprint(SUBMIT, new Object[] {request});
    return new Receipt(UUID.randomUUID(), 0, check, ByteBuffer.wrap(new byte[] {0}));
  }

  /** An outcome of version 1: the tag for an exception, and its uncompressed frame. */
  private static ByteBuffer version1Outcome(Throwable thrown) {
    byte[] frame = CODEC.encodeThrownWithoutStack(thrown);
    return ByteBuffer.allocate(1 + frame.length).put((byte) 2).put(frame).flip();
  }

  private static boolean repeats(Receipt receipt, Method method, Object argument) {
    return VERSION_2.repeats(receipt, method, new Object[] {argument});
  }

  private static List<String> fingerprints(StoredOutcomes outcomes) {
    return Requests.different().stream()
        .map(request -> Long.toHexString(receipt(outcomes, SUBMIT, request).check()))
        .toList();
  }

  private byte[] sample(String name) throws IOException {
    try (InputStream in = getClass().getResourceAsStream(name)) {
      return in.readAllBytes();
    }
  }

  @Test
  void different_requests_never_match() {
    assertThat(fingerprints(VERSION_2)).doesNotHaveDuplicates();
    Method deposit = method(Requests.class, "book", Deposit.Request.class);
    Method withdrawal = method(Requests.class, "book", Withdrawal.Request.class);
    assertThat(repeats(receipt(VERSION_2, deposit, null), deposit, null)).isTrue();
    assertThat(repeats(receipt(VERSION_2, deposit, null), withdrawal, null)).isFalse();
  }

  @Test
  void equal_requests_match() {
    Iban hashed = new Iban("a");
    int hash = hashed.hashCode();
    Receipt first = receipt(
        VERSION_2, SUBMIT, List.of(new Iban("a"), Set.of(2, 1), Set.of(), Map.of(3, 4, 1, 2)));
    List<Object> retry = new ArrayList<>(List.of(
        hashed, new TreeSet<>(Set.of(1, 2)), new TreeSet<>(), new TreeMap<>(Map.of(1, 2, 3, 4))));
    assertThat(repeats(first, SUBMIT, retry)).isTrue();
    assertThat(hashed).hasFieldOrPropertyWithValue("hash", hash);
  }

  @Test
  void a_retry_matches_after_a_compatible_release_and_after_its_rollback() {
    StoredOutcomes before = outcomesOf(Till.class);
    StoredOutcomes after = outcomesOf(NextTill.class);
    Method pay = method(Till.class, "pay", Till.Payment.class);
    Method nextPay = method(NextTill.class, "pay", NextTill.Payment.class);
    Object[] payment = {new Till.Payment(5)};
    Object[] nextPayment = {new NextTill.Payment(5, false, null)};
    assertThat(after.repeats(receipt(before, pay, payment[0]), nextPay, nextPayment))
        .isTrue();
    assertThat(before.repeats(receipt(after, nextPay, nextPayment[0]), pay, payment))
        .isTrue();
  }

  private static StoredOutcomes outcomesOf(Class<?> bean) {
    return new StoredOutcomes(new StoredValues(bean, Requests.codec(bean)), Requests.codec(bean));
  }

  @Test
  void version_1_has_the_fingerprints_of_release_95a146de_and_matches_their_retries()
      throws IOException {
    assertThat(Requests.different().stream()
            .map(request -> Long.toHexString(version1Receipt(request).check()))
            .toList())
        .isEqualTo(new String(sample("fingerprints-1.txt"), UTF_8).lines().toList());
    assertThat(Requests.different())
        .allMatch(request -> repeats(version1Receipt(request), SUBMIT, request));
  }

  @Test
  void version_2_has_the_stored_fingerprints_and_reads_a_stored_exception() throws IOException {
    assertThat(fingerprints(VERSION_2))
        .isEqualTo(new String(sample("fingerprints-2.txt"), UTF_8).lines().toList());
    Receipt receipt =
        new Receipt(UUID.randomUUID(), 0, 0, ByteBuffer.wrap(sample("declined-2.outcome")));
    assertThatThrownBy(() -> VERSION_2.replay("till", "a", SUBMIT, receipt))
        .cause()
        .hasFieldOrPropertyWithValue("missing", 42L);
  }

  @Test
  void a_key_from_before_format_level_4_still_matches_an_argument_that_is_now_adapted() {
    Codec adapting = CODEC.with(() -> 4, CallValues::new);
    StoredOutcomes now = new StoredOutcomes(new StoredValues(Till.class, adapting), adapting);
    Receipt receipt = receipt(VERSION_2, SUBMIT, Map.entry("a", 1));
    assertThat(now.repeats(receipt, SUBMIT, new Object[] {Map.entry("a", 1)})).isTrue();
    assertThat(now.repeats(receipt, SUBMIT, new Object[] {Map.entry("a", 2)})).isFalse();
    assertThat(now.repeats(receipt, SUBMIT, new Object[] {UTF_8})).isFalse();
  }

  @Test
  void an_exception_is_not_replayed_with_a_default_in_place_of_a_renamed_field() {
    byte[] renamed = new String(version1Outcome(new Declined(42)).array(), ISO_8859_1)
        .replace("missing", "lacking")
        .getBytes(ISO_8859_1);
    Receipt receipt = new Receipt(UUID.randomUUID(), 0, 0, ByteBuffer.wrap(renamed));
    assertThatThrownBy(() -> VERSION_2.replay("till", "a", SUBMIT, receipt))
        .cause()
        .isInstanceOf(ChildFailedException.class)
        .hasMessageContaining("no funds");
  }

  @Test
  void a_declined_call_takes_little_space_and_is_replayed_with_its_fields_and_cause() {
    Declined declined = new Declined(42);
    Receipt stored = new Receipt(UUID.randomUUID(), 0, 0, VERSION_2.write(null, declined));
    assertThat(DeliveryRules.DEFAULT.maxKeyBytes() / stored.size()).isGreaterThan(12_000);

    declined.initCause(new IOException("offline"));
    for (ByteBuffer outcome : List.of(version1Outcome(declined), VERSION_2.write(null, declined))) {
      Receipt receipt = new Receipt(UUID.randomUUID(), 0, 0, outcome);
      assertThat(receipt.size()).isLessThan(1_100);
      assertThatThrownBy(() -> VERSION_2.replay("till", "a", SUBMIT, receipt))
          .hasRootCauseMessage("offline")
          .cause()
          .hasMessage("no funds")
          .hasFieldOrPropertyWithValue("missing", 42L);
    }
  }
}
