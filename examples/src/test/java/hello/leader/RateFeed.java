package hello.leader;

import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigDecimal;

@ApplicationScoped
public class RateFeed {

  /** Blocks until the next rate arrives, or the thread is interrupted. */
  public BigDecimal next() throws InterruptedException {
    Thread.sleep(1000);
    return new BigDecimal("1.08");
  }
}
