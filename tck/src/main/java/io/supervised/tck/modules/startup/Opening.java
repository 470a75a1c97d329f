package io.supervised.tck.modules.startup;

import io.supervised.Supervisor;
import io.supervised.tck.lifetime.Logbook;
import io.supervised.tck.modules.library.Resident;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Objects;

/** Calls the children that it sees before any WAR has started, within its transaction. */
@Singleton
@Startup
@SuppressWarnings("NullAway.Init") // injected
public class Opening {

  @Inject
  @Any
  Instance<Resident> residents;

  @Inject
  Supervisor supervisor;

  @Inject
  Buyer buyer;

  @Inject
  Errand errand;

  @Resource
  TransactionSynchronizationRegistry transactions;

  @PostConstruct
  void open() {
    Logbook.record("early: startup bean", () -> {
      residents.forEach(Resident::call);
      var _ = supervisor.child(Bell.class, "shopBell").call(Bell::ring);
      return Objects.requireNonNull(transactions.getTransactionKey(), "its transaction");
    });
    Logbook.record("early: session bean of a child", buyer::answer);
    errand.run();
  }
}
