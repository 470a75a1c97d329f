package io.supervised.comparison;

import java.time.Duration;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/** An event-sourced entity of Cluster Sharding, with a snapshot after every 100 events. It restarts if the journal fails. */
abstract class PekkoEntity<C, E, S> extends EventSourcedBehavior<C, E, S> {

  PekkoEntity(EntityContext<C> entity) {
    super(
        PersistenceId.of(entity.getEntityTypeKey().name(), entity.getEntityId()),
        SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(5), 0.1));
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(100, 2);
  }
}
