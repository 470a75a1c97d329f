package io.supervised.job;

import io.supervised.AfterRestore;
import io.supervised.ChildContext;
import io.supervised.Deadline;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.SupervisedException;
import io.supervised.Supervisor;
import io.supervised.job.core.Request;
import io.supervised.spi.Coordination;
import io.supervised.spi.Superseded;
import jakarta.inject.Inject;
import java.time.Duration;

/**
 * <b>Internal:</b> the dispatcher of a queue in the earlier format. It exists for as long as the queue may have jobs in that format,
 * and drives their {@link Migration}. The names of its kept fields and the signatures of its methods are stored and wire formats.
 */
@Coordination
@Superseded(level = Migration.LEVEL)
@SupervisedEntity(name = "supervised-job-queue", passivateAfter = "365d")
@SuppressWarnings("FieldCanBeFinal") // the node assigns them
public class QueueEntity {

  private static final Duration RETRY = Duration.ofSeconds(1);

  record Committed(boolean paused, Grants grants) {}

  @Inject
  ChildContext self;

  @Inject
  Supervisor supervisor;

  @Inject
  Gateways gateways;

  /** It is indexed so that a query lists the queues. */
  @Keep
  @Indexed
  private boolean paused;

  @Keep
  private Grants grants = new Grants();

  private transient boolean migrating;
  private transient int failures;

  /** For the container. */
  public QueueEntity() {}

  @AfterRestore
  void resume() {
    var _ = self.schedule(Duration.ZERO, this::beginOnceUpgraded);
  }

  private void beginOnceUpgraded() {
    try {
      if (supervisor.libraryNode().formatLevel() >= Migration.LEVEL) {
        begin();
      }
    } catch (SupervisedException unavailable) {
      Messages.logMigrationFailed(self.id(), ++failures, unavailable);
    }
    if (!migrating) {
      var _ = self.schedule(RETRY, this::beginOnceUpgraded);
    }
  }

  /** Returns once the owner has the pause and the rate, and starts no job ahead of an earlier one of its key. */
  @Deadline("30s")
  void begin() {
    if (!migrating) {
      QueueGateway queue = gateways.of(self.id());
      var _ = queue.owner().ask(new Request.Inherit(paused, grants.recentStarts()));
      migrating =
          supervisor.currentActivation().orElseThrow().fork(() -> migrate(queue.migration()));
    }
  }

  private void migrate(Migration migration) {
    try {
      long jobs = migration.adoptAll();
      var _ = self.schedule(Duration.ZERO, () -> {
        Messages.logMigrated(self.id(), jobs);
        supervisor.terminateChild(self.name());
      });
    } catch (RuntimeException failed) {
      var _ = self.schedule(RETRY, () -> {
        Messages.logMigrationFailed(self.id(), ++failures, failed);
        migrating = false;
        beginOnceUpgraded();
      });
    }
  }

  void setPaused(boolean next) {
    paused = next;
  }
}
