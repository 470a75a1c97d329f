package io.supervised.tck.conversion.before;

import io.supervised.tck.conversion.Declined;
import io.supervised.tck.conversion.Journal;
import io.supervised.tck.conversion.Sales;
import jakarta.annotation.Resource;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ejb.Lock;
import jakarta.ejb.LockType;
import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;
import jakarta.ejb.Timeout;
import jakarta.ejb.Timer;
import jakarta.ejb.TimerConfig;
import jakarta.ejb.TimerService;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;

/** The EJB of the page "Convert an EJB". */
@SuppressWarnings({"NullAway.Init", "UnusedMethod"}) // the container uses the members
@Singleton
@PermitAll
public class Till implements Sales {
  @Inject
  Journal journal;

  @Resource
  TimerService timers;

  private int attempts;

  @Override
  @RolesAllowed("clerk")
  public void sell(String item) throws Declined {
    attempts++;
    journal.book(item);
  }

  @Override
  @Lock(LockType.READ)
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public int attempts() {
    return attempts;
  }

  @Override
  public void reserve(String item) {
    timers.createSingleActionTimer(1000, new TimerConfig(item, true));
  }

  @Timeout
  void expire(Timer timer) {
    journal.add("expired " + timer.getInfo());
  }

  @Schedule(hour = "*", minute = "*", second = "*/5")
  private void audit() {
    journal.add("audit by the EJB");
  }
}
