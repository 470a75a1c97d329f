package hello.guides;

import io.supervised.event.ChildEvent;
import io.supervised.event.ChildMoved;
import io.supervised.event.ChildStarted;
import io.supervised.event.ChildStopped;
import io.supervised.event.MoveEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.logging.Logger;

@ApplicationScoped
public class ChildLog {
  private static final Logger LOG = Logger.getLogger("children");

  void started(@Observes @ChildStarted ChildEvent child) {
    LOG.info(child.name() + " started");
  }

  void stopped(@Observes @ChildStopped ChildEvent child) {
    LOG.info(child.name() + " stopped");
  }

  void moved(@Observes @ChildMoved MoveEvent move) {
    LOG.info(move.child().name() + " came from " + move.from().name());
  }
}
