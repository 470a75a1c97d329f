package hello.guides;

import io.supervised.ChildContext;
import io.supervised.Keep;
import io.supervised.Restart;
import io.supervised.Run;
import io.supervised.Supervised;
import jakarta.inject.Inject;

@Supervised(restart = Restart.TRANSIENT)
public class Backfill {

  public interface Rows {
    boolean copyPage(int number); // false after the last page
  }

  @Inject
  ChildContext self;

  @Inject
  Rows rows;

  @Keep
  private int page;

  @Run(graceful = true)
  void copy() {
    while (self.isActive() && rows.copyPage(page)) {
      page++;
      self.checkpoint();
    }
  }
}
