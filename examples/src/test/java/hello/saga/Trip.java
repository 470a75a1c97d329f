package hello.saga;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;

@SupervisedEntity
public class Trip {

  public enum Status {
    NEW,
    RESERVING,
    RESERVED,
    CONFIRMED,
    SOLD_OUT,
    EXPIRED
  }

  public record Answer(boolean granted) {}

  public record Timeout() {}

  @Inject
  ChildContext self;

  @Inject
  Entities<Offer> offers;

  @Keep
  private Status status = Status.NEW;

  @Keep
  private List<String> steps = List.of();

  @Keep
  private int requested;

  /** Starts to reserve the offers, one after another. A repeated call changes nothing. */
  public void book(List<String> offerIds) {
    if (status == Status.NEW) {
      offerIds.forEach(offers::child); // refuses an invalid id before the first step
      status = Status.RESERVING;
      steps = List.copyOf(offerIds);
      self.remind("timeout", Duration.ofMinutes(15), new Timeout());
      reserveNext();
    }
  }

  @Receive
  void answered(Answer answer) {
    if (status != Status.RESERVING) {
      return; // the answer is late, and the timeout has already sent the release
    }
    if (answer.granted()) {
      reserveNext();
    } else {
      self.cancelReminder("timeout");
      compensate(Status.SOLD_OUT);
    }
  }

  /** Returns CONFIRMED, or the status that prevents the confirmation. */
  public Status confirm() {
    if (status == Status.RESERVED) {
      status = Status.CONFIRMED;
      self.cancelReminder("timeout");
    }
    return status;
  }

  @Receive
  void expire(Timeout timeout) {
    compensate(Status.EXPIRED);
  }

  @ReadOnly
  public Status status() {
    return status;
  }

  private void reserveNext() {
    if (requested == steps.size()) {
      status = Status.RESERVED;
    } else {
      self.sendReliably(offers.child(steps.get(requested)), new Offer.Reserve(self.id()));
      requested++;
    }
  }

  private void compensate(Status outcome) {
    status = outcome;
    for (String offer : steps.subList(0, requested)) {
      self.sendReliably(offers.child(offer), new Offer.Release(self.id()));
    }
  }
}
