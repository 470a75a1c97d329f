package hello.leader;

import io.supervised.ChildContext;
import io.supervised.Run;
import io.supervised.Supervised;
import jakarta.inject.Inject;
import java.sql.SQLException;

@Supervised
public class RateImporter {

  @Inject
  ChildContext self;

  @Inject
  RateFeed feed;

  @Inject
  RateTable table;

  @Run
  void lead() throws InterruptedException, SQLException {
    while (self.isActive()) {
      if (!table.write(feed.next(), self.token())) {
        throw new IllegalStateException("The row is missing, or a later leader has written it");
      }
    }
  }

  public String leader() {
    return self.node().name();
  }
}
