package io.supervised.comparison;

import io.supervised.Supervisor;
import io.supervised.comparison.row.QueuedJobs;
import io.supervised.job.JobContext;
import io.supervised.job.JobHandler;
import io.supervised.job.JobQueue;
import io.supervised.job.Jobs;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.inject.Named;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** One job queue, with the default settings except for what the workload asks. */
final class SupervisedJobs extends PooledContender {

  private static final int KEYS = 1_000;
  private static final int INPUT_BYTES = 1_024;

  private final Workload.Work work = Workload.ofThisNode().work();
  private final SeContainer container = SupervisedContender.container(
      work == Workload.Work.KEYED_JOB ? Keyed.class : Logged.class,
      Jobs.class,
      work == Workload.Work.TRANSACTIONAL_JOB
          ? JtaDatabase.class
          : SupervisedContender.Database.class);
  private final Jobs jobs = container.select(Jobs.class).get();

  @JobQueue(perNode = QueuedJobs.WORKERS)
  public static class Logged implements JobHandler<Long, @Nullable Void> {
    @Override
    public @Nullable Void run(Long input, JobContext job) {
      JobLog.run(input);
      return null;
    }
  }

  @JobQueue(
      concurrency = QueuedJobs.NODES * QueuedJobs.WORKERS,
      perNode = QueuedJobs.WORKERS,
      perKey = 1)
  public static class Keyed implements JobHandler<byte[], @Nullable Void> {
    @Override
    public @Nullable Void run(byte[] input, JobContext job) {
      JobLog.run(JobLog.EMPTY);
      return null;
    }
  }

  /** What a server provides. Each transaction takes a connection, so the pool has the size of a peer's. */
  public static class JtaDatabase {
    @Produces
    @Named("store")
    @ApplicationScoped
    DataSource store() {
      return new Transactions(Workload.ofThisNode().pool(QueuedJobs.PEER_CONNECTIONS)).jtaSource();
    }

    @Produces
    TransactionSynchronizationRegistry registry() {
      return Transactions.registry();
    }
  }

  @Override
  public void join(int node, int size) throws Exception {
    Supervisor supervisor = container.select(Supervisor.class).get();
    Waiting.until(
        "a cluster of " + size, () -> supervisor.nodes().size() == size && supervisor.hasQuorum());
  }

  @Override
  public void submit(long input) {
    String id = UUID.randomUUID().toString();
    switch (work) {
      case KEYED_JOB -> submitKeyed(id);
      case TRANSACTIONAL_JOB -> Transactions.inJta(() -> jobs.of(Logged.class).submit(id, input));
      default -> jobs.of(Logged.class).submit(id, input);
    }
  }

  private void submitKeyed(String id) {
    byte[] incompressible = new byte[INPUT_BYTES];
    ThreadLocalRandom.current().nextBytes(incompressible);
    var _ = jobs.of(Keyed.class)
        .forKey("key-" + ThreadLocalRandom.current().nextInt(KEYS))
        .submit(id, incompressible);
  }
}
