package io.supervised.tck.quarkus;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.junit.QuarkusTest;
import io.supervised.job.Job;
import io.supervised.job.JobContext;
import io.supervised.job.JobHandler;
import io.supervised.job.JobQueue;
import io.supervised.job.Jobs;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@QuarkusTest
class JobsInTransactionsTest {

  /** Returns the number of rows that the job finds. */
  @JobQueue(maxAttempts = 1)
  public static class Welcome implements JobHandler<String, Integer> {
    @Inject
    EntityManager database;

    @Override
    @Transactional
    public Integer run(String teller, JobContext job) {
      return database
          .createNativeQuery("select teller from Account where teller = ?1")
          .setParameter(1, teller)
          .getResultList()
          .size();
    }
  }

  @Inject
  EntityManager database;

  @Inject
  Jobs jobs;

  private Job<Integer> beginHiring(String teller) {
    QuarkusTransaction.begin();
    Job<Integer> job = jobs.of(Welcome.class).submit(teller, teller);
    database
        .createNativeQuery("insert into Account (teller, balance) values (?1, 0)")
        .setParameter(1, teller)
        .executeUpdate();
    return job;
  }

  @Test
  void a_job_runs_only_after_its_transaction_has_committed() throws Exception {
    Job<Integer> rejected = beginHiring("rejected");
    QuarkusTransaction.rollback();
    Job<Integer> hired = beginHiring("hired");
    QuarkusTransaction.commit();

    assertThat(hired.result(Duration.ofMinutes(1)).toCompletableFuture().get(1, MINUTES)).isOne();
    assertThat(rejected.info()).isEmpty();
  }
}
