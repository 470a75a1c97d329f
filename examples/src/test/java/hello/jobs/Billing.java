package hello.jobs;

import static java.time.ZoneOffset.UTC;

import io.supervised.AfterRestore;
import io.supervised.ChildContext;
import io.supervised.DeliveryPolicy;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.Supervised;
import jakarta.inject.Inject;
import java.time.LocalDate;

@Supervised
@DeliveryPolicy(maxAttempts = Integer.MAX_VALUE)
public class Billing {

  public record DayEnded() {}

  @Inject
  ChildContext self;

  @Inject
  BackOffice office;

  @Keep
  private LocalDate unbilled;

  @AfterRestore
  void start() {
    if (unbilled == null) { // the first start; later instances inherit the day and the reminder
      awaitEndOf(LocalDate.ofInstant(self.now(), UTC));
    }
  }

  @Receive
  void bill(DayEnded ended) {
    office.writeInvoices(unbilled);
    awaitEndOf(unbilled.plusDays(1));
  }

  private void awaitEndOf(LocalDate day) {
    unbilled = day;
    self.remind("bill", day.plusDays(1).atStartOfDay(UTC).toInstant(), new DayEnded());
  }
}
