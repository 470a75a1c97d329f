package hello.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {Cleanup.class, Billing.class, JobsTest.TestOffice.class})
class JobsTest {

  @Singleton
  static class TestOffice extends BackOffice {
    final AtomicInteger cleanups = new AtomicInteger();
    final AtomicBoolean failNext = new AtomicBoolean(true);
    final List<LocalDate> billed = new CopyOnWriteArrayList<>();

    @Override
    public void deleteOldDrafts() {
      cleanups.incrementAndGet();
    }

    @Override
    public void writeInvoices(LocalDate day) {
      if (failNext.getAndSet(false)) {
        throw new IllegalStateException("The database is unavailable");
      }
      billed.add(day);
    }
  }

  @Test
  void every_day_is_billed_despite_a_failure_and_an_outage(TestCluster cluster) {
    TestOffice office = cluster.node(0).get(TestOffice.class);

    cluster.elapse(Duration.ofDays(2));
    assertEquals(2, office.cleanups.get());
    assertEquals(2, office.billed.size());

    cluster.advanceTime(Duration.ofDays(3)); // one jump, as after an outage
    LocalDate first = office.billed.get(0);
    assertEquals(first.datesUntil(first.plusDays(5)).toList(), office.billed);
  }
}
