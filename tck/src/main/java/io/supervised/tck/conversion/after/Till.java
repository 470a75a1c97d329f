package io.supervised.tck.conversion.after;

import io.supervised.ChildContext;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Supervised;
import io.supervised.tck.conversion.Declined;
import io.supervised.tck.conversion.Journal;
import io.supervised.tck.conversion.Sales;
import io.supervised.tck.conversion.SoldOut;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ejb.Schedule;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Duration;

/** The supervised bean of the page "Convert an EJB". */
@SuppressWarnings("NullAway.Init") // the container injects the fields
@Supervised(keepOn = SoldOut.class)
@Transactional(dontRollbackOn = SoldOut.class, rollbackOn = Declined.class)
@PermitAll
public class Till implements Sales {
  public record Expiry(String item) {}

  @Inject
  Journal journal;

  @Inject
  ChildContext self;

  @Keep
  private int attempts;

  @Override
  @RolesAllowed("clerk")
  public void sell(String item) throws Declined {
    attempts++;
    journal.book(item);
  }

  @Override
  @ReadOnly
  @Transactional(TxType.NOT_SUPPORTED)
  public int attempts() {
    return attempts;
  }

  @Override
  public void reserve(String item) {
    self.remind(item, Duration.ofSeconds(1), new Expiry(item));
  }

  @Receive
  public void expire(Expiry expiry) {
    journal.add("expired " + expiry.item());
  }

  @Schedule(hour = "*", minute = "*", second = "*/5")
  public void audit() {
    journal.add("audit by the child");
  }
}
