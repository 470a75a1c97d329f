package io.supervised.job;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static io.supervised.job.AdminAccess.TOKEN;
import static io.supervised.job.AdminAccess.checkLayout;
import static io.supervised.job.AdminAccess.textsOf;
import static io.supervised.job.Scripts.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.supervised.engine.admin.Chromium;
import io.supervised.job.Scripts.Scripted;
import io.supervised.job.Scripts.Task;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator finds out why jobs fail, changes many at once, and changes the limits of their queue. */
@Tag("nodes")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {Jobs.class, OnCallTest.Billing.class, OnCallTest.Export.class, OnCallTest.Ledger.class
    },
    settings = {"supervised.admin.port=17830", "supervised.admin.token=" + TOKEN})
class OnCallTest {

  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private static volatile boolean outage;

  /** Each tenth job has a permanent error, and the others fail during an outage. */
  @JobQueue(maxAttempts = 1)
  static class Billing implements JobHandler<Integer, Integer> {
    @Override
    public Integer run(Integer invoice, JobContext job) throws IOException {
      if (invoice % 10 == 0) {
        throw new JobFailure("Invoice " + invoice + " has no <img src=x> customer");
      } else if (outage) {
        throw new ConnectException("The bank has refused the connection for invoice " + invoice);
      }
      return invoice;
    }
  }

  @JobQueue(concurrency = 1)
  static class Export extends Scripted {}

  @JobQueue(keepOrder = true, maxAttempts = 1)
  static class Ledger extends Scripted {}

  private final Scripts scripts = new Scripts();
  private TestCluster cluster;
  private AdminAccess admin;
  private WorkQueue<Integer, Integer> billing;
  private WorkQueue<Task, String> export;

  @BeforeEach
  void lookUp(TestCluster started) {
    outage = true;
    cluster = started;
    admin = new AdminAccess(cluster.node(0));
    billing = cluster.node(0).get(Jobs.class).of(Billing.class);
    export = cluster.node(0).get(Jobs.class).of(Export.class);
  }

  @AfterEach
  void endJobs() {
    scripts.openGate();
  }

  private void fail(int jobs) {
    try (ExecutorService callers = Executors.newFixedThreadPool(100)) {
      IntStream.range(0, jobs)
          .forEach(invoice -> callers.execute(() -> billing.submit("i" + invoice, invoice)));
    }
    awaitCount(JobStatus.FAILED, jobs);
  }

  private void awaitCount(JobStatus status, long jobs) {
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(billing.count(status)).isEqualTo(jobs));
  }

  @Test
  void failed_jobs_are_grouped_by_cause_and_retried_or_deleted_together() {
    fail(1_200);
    String details = admin.command("queue", "billing", "--json");
    List<String> causes = textsOf("cause", details);
    assertThat(causes).hasSize(2);
    assertThat(details)
        .containsSubsequence("\"jobs\":1080", "ConnectException", "\"jobs\":120", "has no");
    assertThat(textsOf(
            "detail",
            admin.command(
                "queues", "billing", "--status=failed", "--cause=" + causes.get(1), "--json")))
        .hasSize(100)
        .allMatch(failure -> failure.contains("customer"));

    outage = false;
    assertThat(admin.command("retry-jobs", "billing")).contains("Nothing was done");
    assertThat(admin.command("retry-jobs", "billing", "--cause=" + causes.get(0), "--yes"))
        .containsPattern("changed +1080");
    awaitCount(JobStatus.SUCCEEDED, 1_080);
    assertThat(textsOf("cause", admin.command("queue", "billing", "--json")))
        .containsExactly(causes.get(1));

    assertThat(admin.command("delete-jobs", "billing", "--yes")).containsPattern("changed +120");
    assertThat(billing.job("i10").info()).isEmpty();
    assertThat(billing.job("i11").status()).isEqualTo(JobStatus.SUCCEEDED);
    assertThat(admin.command("events"))
        .contains("billing: retry the failed jobs with the cause", "delete the failed jobs");
  }

  @Test
  void jobs_that_are_retried_together_keep_their_order_and_are_retried_once() {
    Task failing = scripts.task(_ -> {
      throw new IOException("outage");
    });
    Batch<Task, String> batch = cluster
        .node(0)
        .get(Jobs.class)
        .of(Ledger.class)
        .forKey("account")
        .batch("day")
        .submit(Collections.nCopies(1_100, failing));
    cluster.awaitEmptyQueue("ledger");
    List<String> order = scripts.started();
    scripts.starts.clear();

    assertThat(admin.command("retry-jobs", "ledger", "--yes")).containsPattern("changed +1100");
    cluster.awaitEmptyQueue("ledger");

    assertThat(scripts.started()).isEqualTo(order);
    assertThat(batch.progress().failed()).isEqualTo(1_100);
  }

  @Test
  void scheduled_jobs_are_started_or_cancelled_together_and_those_of_a_batch_are_not_deleted() {
    outage = false;
    Job<Integer> job = billing.after(DAY).submit(1);
    assertThat(admin.command("start-jobs", "billing", "--yes")).containsPattern("changed +1");
    assertThat(resultOf(job)).isOne();

    Batch<Integer, Integer> batch = billing.after(DAY).batch("month").submit(List.of(2, 3));
    assertThat(admin.command("delete-jobs", "billing", "--status=scheduled", "--yes"))
        .contains("SUPV08947", "[succeeded, failed, cancelled]");
    assertThat(admin.command("cancel-jobs", "billing", "--status=scheduled", "--yes"))
        .containsPattern("changed +2");
    assertThat(admin.command("delete-jobs", "billing", "--status=cancelled", "--yes"))
        .containsPattern("skipped +2");
    assertThat(batch.progress().cancelled()).isEqualTo(2);
    assertThat(admin.command("retry-jobs", "billing", "--cause=typo", "--yes"))
        .containsPattern("^error +SUPV08915");
  }

  @Test
  void a_changed_limit_holds_through_a_failover_until_it_is_reset() {
    IntStream.range(0, 20).forEach(_ -> export.submit(scripts.blocking()));
    scripts.awaitRunning(1);
    assertThat(admin.command("limit-queue", "export", "--concurrency=0")).contains("SUPV08929");

    assertThat(admin.command("limit-queue", "export", "--concurrency=4", "--rate=900 per hour"))
        .containsPattern("concurrency +4 +true")
        .containsPattern("per-node +4 +false")
        .containsPattern("rate +900/1h +true");
    scripts.awaitRunning(4);

    AdminAccess successor = new AdminAccess(cluster.start());
    admin.node().kill();
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(successor.command("queues"))
            .containsPattern("export +active +0 +16 +4 .*limits changed"));
    assertThat(successor.command("limit-queue", "export", "--reset", "--rate=off"))
        .containsPattern("concurrency +1 +false")
        .containsPattern("rate +off +true");
    successor.command("limit-queue", "export", "--reset");
    assertThat(successor.command("queues")).doesNotContain("limits changed");
  }

  @Test
  void the_children_of_a_queue_are_neither_listed_nor_terminated_and_its_jobs_are_found_by_id() {
    fail(1);

    assertThat(admin.command("children") + admin.command("entities") + admin.command("beans"))
        .doesNotContain("supervised-queue");
    assertThat(admin.command("children", "--bean=supervised-queue"))
        .contains("supervised-queue/billing");
    assertThat(admin.command("terminate", "supervised-queue/billing")).contains("SUPV08999");
    assertThat(admin.command("terminate-entities", "supervised-queue", "--yes"))
        .contains("SUPV08999");
    assertThat(admin.command("inspect", "billing/i0"))
        .contains("such as supervised-job/billing/i0");
    assertThat(admin.command("act", "supervised-job/billing/i0", "cancel"))
        .contains("SUPV07215", "retry, delete");
  }

  @Test
  @Tag("processes")
  void the_page_handles_100_000_failed_jobs(@TempDir Path profile) throws IOException {
    assumeTrue(Chromium.executable().isPresent(), "needs chromium on the PATH, or -Dchromium=FILE");
    fail(100_000);
    cluster.advanceTime(Duration.ofMinutes(2));

    try (Chromium page = new Chromium(profile)) {
      page.open(admin.url(), TOKEN);
      assertThat(page.awaitText("#state", "100,000 failed jobs")).doesNotContain("No problems");
      page.awaitText("#failed-jobs", "billing");
      checkLayout(page, "failed-overview");

      page.click("#failed-queues .name");
      page.awaitText("#queue-causes", "90,000", "ConnectException", "10,000", "<img src=x>");
      page.awaitText("#failures-chart", "failed");
      page.awaitText("#work-items", "nvoice");
      checkLayout(page, "causes");

      followLinks(page);

      outage = false;
      page.resize(390, 800);
      page.click("#queue-causes tr:nth-child(2) [value=retry]");
      awaitCount(JobStatus.SUCCEEDED, 90_000);
      page.awaitText("[aria-label='10,000 failed: billing']", "10,000");
      page.awaitText("#queue-causes tr:nth-child(2)", "10,000");
      page.click("#queue-causes tr:nth-child(2) [value=delete]");
      awaitCount(JobStatus.FAILED, 0);
      page.awaitText("#state", "No problems");

      page.evaluate("window.prompt = () => '3'");
      page.click("[aria-label='Change concurrency']");
      page.awaitText("#work-groups", "limits changed");
      page.awaitText("#queue-limits", "changed");
      checkLayout(page, "limits");
      page.click("[aria-label='Reset concurrency']");
      page.awaitText("#queue-limits div", "unlimited");
      page.show("events");
      page.awaitText("#events", "retry the failed jobs", "set the limits");
    }
  }

  /** A list and a job each have a URL, and the browser's buttons move between them. */
  private static void followLinks(Chromium page) throws IOException {
    page.click("#queue-causes tr:nth-child(3) .name");
    page.awaitText("#work-pages", "All causes", "Next page");
    page.click("#work-pages button:last-child");
    page.awaitText("#work-pages", "Page 2");
    page.evaluate("document.body.replaceChildren(); location.reload()");
    page.awaitText("#work-pages", "Page 2");
    assertThat(page.awaitText("#work-items", "customer")).doesNotContain("bank");

    page.type("#search input", "i77");
    page.pressEnter("#search input");
    page.awaitText("#child-view", "FAILED", "node-0", "OnCallTest.java");
    checkLayout(page, "attempts");
    page.evaluate("history.back()");
    await()
        .atMost(SOON)
        .until(() -> "false".equals(page.evaluate("document.getElementById('child').open")));
    page.awaitText("#work-pages", "Page 2");
    page.evaluate("history.forward()");
    page.awaitText("#child-name", "supervised-job/billing/i77");
    page.click("#child form button");
  }
}
