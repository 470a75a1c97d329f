package io.supervised.tck.upgrade;

import io.supervised.Supervisor;
import io.supervised.event.Durable;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;

/** Reports each durable event back to its wallet, so that the event stays pending while the wallet is blocked. */
@Dependent
public class Auditor {

  void audit(@Observes @Durable Wallet.Paid paid, Supervisor supervisor) {
    supervisor.child(Wallet.class, paid.wallet()).proxy().audit(paid.purpose());
  }
}
