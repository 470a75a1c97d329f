package io.supervised.comparison;

import static java.util.Objects.requireNonNull;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerBuilder;
import com.github.kagkarlsson.scheduler.SchedulerName;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import io.supervised.comparison.row.QueuedJobs;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The work of {@link SupervisedJobs} as one-time tasks of db-scheduler. */
final class DbSchedulerContender extends PooledContender {

  /** The columns and indexes that it needs without priorities. The lock lets the nodes start together. */
  private static final String TABLE = """
      BEGIN;
      SELECT pg_advisory_xact_lock(1);
      CREATE TABLE IF NOT EXISTS scheduled_tasks (
        task_name text, task_instance text, version bigint NOT NULL, task_data bytea,
        picked boolean NOT NULL, picked_by text, consecutive_failures integer,
        execution_time timestamptz NOT NULL, last_heartbeat timestamptz,
        last_success timestamptz, last_failure timestamptz,
        PRIMARY KEY (task_name, task_instance));
      CREATE INDEX IF NOT EXISTS due_tasks ON scheduled_tasks (execution_time);
      CREATE INDEX IF NOT EXISTS silent_tasks ON scheduled_tasks (last_heartbeat);
      COMMIT""";

  private final Workload workload = Workload.ofThisNode();
  private final DataSource database = workload.pool(QueuedJobs.PEER_CONNECTIONS);
  private final Transactions transactions = new Transactions(database);
  private final boolean transactional = workload.work() == Workload.Work.TRANSACTIONAL_JOB;
  private final OneTimeTask<Long> task = Tasks.oneTime("logged", Long.class)
      .execute((instance, context) -> JobLog.run(instance.getData()));
  private final boolean tuned;
  private volatile @Nullable Scheduler scheduler;

  DbSchedulerContender(boolean tuned) {
    this.tuned = tuned;
  }

  @Override
  public void join(int node, int size) throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(TABLE);
    }
    SchedulerBuilder builder = Scheduler.create(
            transactional ? transactions.localSource() : database, task)
        .schedulerName(new SchedulerName.Fixed("node-" + node))
        .threads(QueuedJobs.WORKERS);
    if (tuned) {
      builder
          .pollUsingLockAndFetch(1.0, 4.0)
          .enableImmediateExecution()
          .pollingInterval(Duration.ofSeconds(1))
          .heartbeatInterval(Duration.ofSeconds(1))
          .missedHeartbeatsLimit(4);
    }
    Scheduler built = builder.build();
    built.start();
    scheduler = built;
  }

  @Override
  public void submit(long input) {
    if (transactional) {
      transactions.inLocal(() -> schedule(input));
    } else {
      schedule(input);
    }
  }

  private void schedule(long input) {
    var _ = requireNonNull(scheduler)
        .scheduleIfNotExists(task.instance(UUID.randomUUID().toString(), input), Instant.now());
  }

  @Override
  public Duration pollingInterval() {
    return tuned ? Duration.ZERO : SchedulerBuilder.DEFAULT_POLLING_INTERVAL;
  }
}
