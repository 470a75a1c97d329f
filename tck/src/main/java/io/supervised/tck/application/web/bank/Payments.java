package io.supervised.tck.application.web.bank;

import io.supervised.Supervisor;
import java.time.Duration;

/** Calls the {@link Purse}. */
public final class Payments {

  private Payments() {}

  /** Pays with the given ending, and returns how the call ended and what the purse has counted. */
  public static String pay(Supervisor supervisor, String ending) {
    // A timeout would look like an expected exception.
    Purse purse =
        supervisor.child(Purse.class, "purse-1").within(Duration.ofMinutes(1)).proxy();
    try {
      if (ending.equals("own")) {
        purse.payAtSecondAttempt();
      } else {
        purse.pay(ending);
      }
      return "returned " + purse.paid();
    } catch (Exception failed) {
      return "threw " + purse.paid();
    }
  }
}
