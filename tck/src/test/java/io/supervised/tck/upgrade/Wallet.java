package io.supervised.tck.upgrade;

import io.supervised.ChildContext;
import io.supervised.DeliveryPolicy;
import io.supervised.Durability;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.OneWay;
import io.supervised.Receive;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.event.Durable;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A child with reminders, reliable messages, durable events, idempotency keys and a plain class as state. It uses nothing that the previous build lacks. */
@Supervised(autoStart = false, durability = Durability.EACH_CALL)
@DeliveryPolicy(maxAttempts = 10_000, backoff = "500ms", maxBackoff = "500ms")
public class Wallet {

  /** The argument of a keyed call. Its last component needs an adapter. */
  public record Payment(String purpose, List<Integer> parts, Charset encoding) {}

  /** Its result. */
  public record Receipt(int number) {}

  /** A reliable message. */
  public record Credit(String purpose) {}

  /** A reminder. */
  public record Due(String purpose) {}

  /** A durable event. */
  public record Paid(String wallet, String purpose) {}

  static class Book {
    final Set<String> audits = new TreeSet<>();
    final List<String> credits = new ArrayList<>();
    final List<String> dues = new ArrayList<>();
    final List<String> notes = new ArrayList<>();
    int payments;
  }

  @Inject
  ChildContext self;

  @Inject
  Supervisor supervisor;

  @Inject
  @Durable
  Event<Paid> paid;

  @Keep
  private Book book = new Book();

  /** While it is set, deliveries fail and stay pending. */
  @Keep
  private boolean blocked;

  public Receipt pay(@IdempotencyKey String key, Payment payment, String receiver) {
    self.sendReliably(supervisor.child(Wallet.class, receiver), new Credit(payment.purpose()));
    self.remind(key, Duration.ofMillis(1), new Due(payment.purpose()));
    paid.fire(new Paid(self.name(), payment.purpose()));
    return new Receipt(++book.payments);
  }

  @OneWay
  public void note(String text) {
    book.notes.add(text);
  }

  public void block(boolean block) {
    blocked = block;
  }

  @Receive
  public void on(Credit credit) {
    record(book.credits, credit.purpose());
  }

  @Receive
  public void on(Due due) {
    record(book.dues, due.purpose());
  }

  public void audit(String purpose) {
    record(book.audits, purpose);
  }

  /** The payments whose events an observer has received. */
  public String audits() {
    return book.audits.toString();
  }

  private void record(Collection<String> entries, String purpose) {
    if (blocked) {
      throw new IllegalStateException("blocked");
    }
    entries.add(purpose);
  }

  /** Credits and notes are in their order of arrival. Reminders that were retried have no order. */
  public String book() {
    return book.credits + " " + book.dues.stream().sorted().toList() + " " + book.notes;
  }
}
