package hello.guides;

import io.supervised.job.Jobs;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;

@ApplicationScoped
public class Sales {
  @Inject
  Jobs jobs;

  public void paid(long order) { // joins the caller's JTA transaction
    jobs.of(Receipts.class).after(Duration.ofMinutes(5)).submit("order-" + order, order);
  }
}
