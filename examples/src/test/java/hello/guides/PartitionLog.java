package hello.guides;

import io.supervised.event.DuplicateEvent;
import io.supervised.event.DuplicateResolved;
import io.supervised.event.QuorumEvent;
import io.supervised.event.QuorumLost;
import io.supervised.event.QuorumRegained;
import io.supervised.event.StateDiscarded;
import io.supervised.event.StateEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.logging.Logger;

@ApplicationScoped
public class PartitionLog {
  private static final Logger LOG = Logger.getLogger("partitions");

  void lost(@Observes @QuorumLost QuorumEvent event) {
    LOG.severe(event.node().name() + " has no quorum, and refuses calls");
  }

  void regained(@Observes @QuorumRegained QuorumEvent event) {
    LOG.info(event.node().name() + " has quorum again");
  }

  // This happens only with supervised.partition=available.
  void duplicate(@Observes @DuplicateResolved DuplicateEvent event) {
    LOG.warning(event.name() + " was active on two nodes");
  }

  void discarded(@Observes @StateDiscarded StateEvent event) {
    LOG.warning("An older state of " + event.name() + " was discarded");
  }
}
