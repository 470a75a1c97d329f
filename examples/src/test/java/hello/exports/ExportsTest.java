package hello.exports;

import static io.supervised.job.JobPriority.NORMAL;
import static io.supervised.job.JobPriority.URGENT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.supervised.job.Job;
import io.supervised.job.JobFailure;
import io.supervised.job.JobInfo;
import io.supervised.job.JobStatus;
import io.supervised.job.Jobs;
import io.supervised.job.WorkQueue;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@SupervisedCluster(
    nodes = 2,
    discovery = false,
    beans = {Exports.class, ExportJob.class, ExportsTest.TestArchive.class, Jobs.class})
class ExportsTest {

  private record Page(long customer, int number) {}

  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final UUID ID = new UUID(0, 1);
  private static final int YEAR = 2020;
  private static final int EMPTY_YEAR = 1900;
  private static final int SLOW_YEAR = 2000;

  private static final Map<String, Page> LAST_PAGES = new ConcurrentHashMap<>();
  private static final BlockingQueue<String> BLOCKED = new LinkedBlockingQueue<>();
  private static final BlockingQueue<String> INTERRUPTED = new LinkedBlockingQueue<>();

  /** Has two pages for a year. The second page of the slow year waits for the test. */
  @Singleton
  static class TestArchive extends Archive {
    final CountDownLatch proceed = new CountDownLatch(1);

    @Override
    public int countPages(ExportJob.Request request) {
      return request.year() == EMPTY_YEAR ? 0 : 2;
    }

    @Override
    public void writePage(ExportJob.Request request, int page, String folder)
        throws InterruptedException {
      if (request.year() == SLOW_YEAR && page == 2) {
        BLOCKED.add(folder);
        try {
          proceed.await();
        } catch (InterruptedException stop) {
          INTERRUPTED.add(folder);
          throw stop;
        }
      }
      LAST_PAGES.put(folder, new Page(request.customer(), page));
    }
  }

  @BeforeEach
  void resetArchive() {
    LAST_PAGES.clear();
    BLOCKED.clear();
    INTERRUPTED.clear();
  }

  @Test
  void only_its_customer_follows_and_cancels_an_export(TestCluster cluster) throws Exception {
    Exports exports = cluster.node(0).get(Exports.class);
    exports.submit(7, ID, SLOW_YEAR, URGENT);
    String folder = BLOCKED.take();
    JobInfo running = exports.info(7, ID).orElseThrow();
    assertEquals(JobStatus.RUNNING, running.status());
    // The progress is empty if the node of the job is slow to answer.
    assertTrue(List.of(OptionalInt.of(50), OptionalInt.empty()).contains(running.percent()));

    assertEquals(Optional.empty(), exports.info(8, ID));
    assertFalse(exports.cancel(8, ID));
    assertTrue(exports.cancel(7, ID));
    assertEquals(folder, INTERRUPTED.take());
    assertEquals(JobStatus.CANCELLED, exports.info(7, ID).orElseThrow().status());
  }

  @Test
  void an_interrupted_export_is_repeated_in_another_folder(TestCluster cluster) throws Exception {
    Exports before = cluster.node(0).get(Exports.class);
    before.submit(7, ID, SLOW_YEAR, NORMAL);
    String abandoned = BLOCKED.take();
    String worker = before.info(7, ID).flatMap(JobInfo::node).orElseThrow();
    TestNode host = cluster.node(worker.equals("node-0") ? 0 : 1);
    TestNode survivor = cluster.another(host);

    survivor.get(TestArchive.class).proceed.countDown();
    host.kill();
    Exports exports = survivor.get(Exports.class);
    String folder = folderOf(exports, 7);
    assertNotEquals(abandoned, folder);
    assertEquals(new Page(7, 2), LAST_PAGES.get(folder));
    assertEquals(0, exports.info(7, ID).orElseThrow().failedAttempts());
  }

  @Test
  void each_job_has_one_result_although_a_node_dies_and_the_caller_retries(TestCluster cluster) {
    Exports exports = cluster.node(1).get(Exports.class);
    WorkQueue<ExportJob.Request, String> queue =
        cluster.node(1).get(Jobs.class).of(ExportJob.class);
    Job<String> late =
        queue.after(Duration.ofHours(1)).submit("late", new ExportJob.Request(98, YEAR));
    exports.submit(99, ID, EMPTY_YEAR, NORMAL);
    submitForty(exports);
    cluster.node(0).kill();
    submitForty(exports);

    for (long customer = 0; customer < 40; customer++) {
      assertEquals(new Page(customer, 2), LAST_PAGES.get(folderOf(exports, customer)));
    }
    assertEquals(40, queue.count(JobStatus.SUCCEEDED));
    Throwable failure = assertThrows(CompletionException.class, () -> folderOf(exports, 99));
    assertInstanceOf(JobFailure.class, failure.getCause());

    assertEquals(JobStatus.SCHEDULED, late.status());
    cluster.advanceTime(Duration.ofHours(1));
    assertEquals(
        new Page(98, 2),
        LAST_PAGES.get(late.result(PATIENCE).toCompletableFuture().join()));
  }

  private static void submitForty(Exports exports) {
    for (long customer = 0; customer < 40; customer++) {
      exports.submit(customer, ID, YEAR, NORMAL);
    }
  }

  private static String folderOf(Exports exports, long customer) {
    return exports.folder(customer, ID, PATIENCE).toCompletableFuture().join();
  }
}
