package io.supervised.job;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static io.supervised.job.AdminAccess.TOKEN;
import static io.supervised.job.AdminAccess.textsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.supervised.SupervisedEntity;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.admin.Chromium;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import io.supervised.spi.WorkCatalog.QueueReading;
import io.supervised.workflow.Steps;
import io.supervised.workflow.Workflow;
import io.supervised.workflow.Workflows;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the command line, the HTTP API and the admin page show of queues and workflows, and what they can change. */
@Tag("nodes")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {
      Jobs.class,
      Workflows.class,
      OperatorTest.Mail.class,
      OperatorTest.Rendering.class,
      OperatorTest.Checkout.class
    },
    settings = {"supervised.admin.port=17790", "supervised.admin.token=" + TOKEN})
class OperatorTest {

  /** A part of each input and result. */
  private static final String PRIVATE = "4111-1111";

  private static final String MARKUP = "<img src=x onerror=alert(1)>&amp;'#?%+/";
  private static final Duration DAY = Duration.ofDays(1);

  private static volatile boolean broken;
  private static volatile CountDownLatch release;

  @JobQueue(concurrency = 1)
  static class Mail implements JobHandler<String, String> {
    @Override
    public String run(String input, JobContext job) throws InterruptedException {
      if (input.startsWith("fail") && broken) {
        throw new JobFailure("no such mailbox " + MARKUP);
      } else if (input.startsWith("block")) {
        release.await();
      }
      return "sent " + input;
    }
  }

  /** No node has its label. */
  @JobQueue(requiredLabels = "gpu")
  static class Rendering implements JobHandler<String, String> {
    @Override
    public String run(String input, JobContext job) {
      return input;
    }
  }

  @SupervisedEntity(name = "checkout")
  public static class Checkout extends Workflow<String, String> {
    @Override
    protected String run(Steps steps, String input) {
      if (input.startsWith("fail") && broken) {
        throw new ArithmeticException("a bug");
      } else if (input.startsWith("block")) {
        steps.sleep("pause", DAY);
      }
      return input;
    }
  }

  private TestCluster cluster;
  private TestNode node;
  private WorkQueue<String, String> mail;
  private WorkQueue<String, String> rendering;

  @BeforeEach
  void lookUp(TestCluster started) {
    broken = true;
    release = new CountDownLatch(1);
    cluster = started;
    node = cluster.node(0);
    mail = node.get(Jobs.class).of(Mail.class);
    rendering = node.get(Jobs.class).of(Rendering.class);
  }

  @AfterEach
  void endJobs() {
    release.countDown();
  }

  /** Each job has its status as its id. */
  private void submitOneOfEachStatus() {
    awaitStatus(mail.submit("succeeded", PRIVATE), JobStatus.SUCCEEDED);
    awaitStatus(mail.submit("failed", "fail " + PRIVATE), JobStatus.FAILED);
    awaitStatus(mail.submit("running", "block " + PRIVATE), JobStatus.RUNNING);
    mail.submit("waiting", PRIVATE);
    mail.after(DAY).submit("scheduled", PRIVATE);
    mail.submit("cancelled", PRIVATE).cancel();
  }

  private void startRuns() {
    Workflows workflows = node.get(Workflows.class);
    workflows.of(Checkout.class, "done").start(PRIVATE);
    workflows.of(Checkout.class, "buggy").start("fail " + PRIVATE);
    oneSecondApart(
        List.of("older", "newer"),
        id -> workflows.of(Checkout.class, id).start("block " + PRIVATE));
    awaitOutput("\"running\":2,\"stuck\":1,\"completed\":1", "workflows", "--json");
  }

  @Test
  void jobs_are_counted_and_listed_by_status_without_their_inputs_and_results() {
    submitOneOfEachStatus();

    assertThat(command("queues", "--json"))
        .contains(
            "{\"name\":\"mail\",\"state\":\"active\",\"scheduled\":1,\"waiting\":1,\"running\":1,"
                + "\"succeeded\":1,\"failed\":1,\"cancelled\":1,\"oldestWaiting\":\""
                + textsOf("time", command("queues", "mail", "--json")).get(0)
                + "\",\"actions\":[\"pause\"]}",
            "{\"name\":\"rendering\",\"state\":\"active\",\"scheduled\":0,\"waiting\":0,")
        .containsOnlyOnce("oldestWaiting");
    assertThat(command("queues")).containsPattern("mail +active( +1){6} +2");
    assertThat(command("queues", "rendering")).containsPattern("items +none");
    for (JobStatus each : JobStatus.values()) {
      String status = each.label();
      String listed = command("queues", "mail", "--status=" + status, "--json");
      assertThat(textsOf("id", listed)).containsExactly(status);
      String child = textsOf("child", listed).get(0);
      assertThat(listed + command("inspect", child)).contains(each.name()).doesNotContain(PRIVATE);
    }
    assertThat(command("state", "supervised-queue/mail"))
        .containsPattern("\"commit\": *\"[^\"]*secret[^\"]*\"");
    assertThat(command("inspect", "supervised-job/mail/failed")).contains("no such mailbox");
  }

  @Test
  void pages_begin_with_the_oldest_waiting_job_and_with_the_latest_ended_one() {
    List<String> ids = List.of("e", "d/ +%", "c", "b", "a");
    oneSecondApart(ids, id -> rendering.submit(id, PRIVATE));

    assertThat(pages("queues", "rendering", "waiting"))
        .containsExactly(List.of("e", "d/ +%"), List.of("c", "b"), List.of("a"));

    oneSecondApart(ids, id -> command("act", "supervised-job/rendering/" + id, "cancel"));
    assertThat(pages("queues", "rendering", "cancelled"))
        .containsExactly(List.of("a", "b"), List.of("c", "d/ +%"), List.of("e"));
  }

  @Test
  void an_operator_cancels_and_retries_jobs() {
    submitOneOfEachStatus();
    assertThat(command("queues", "mail", "--status=failed", "--json"))
        .contains("[\"retry\",\"delete\"]");
    assertThat(command("queues", "mail", "--status=running", "--json")).contains("[\"cancel\"]");

    command("act", "supervised-job/mail/scheduled", "cancel");
    command("act", "supervised-job/mail/running", "cancel");
    awaitStatus(mail.job("waiting"), JobStatus.SUCCEEDED);
    assertThat(mail.job("running").status()).isEqualTo(JobStatus.CANCELLED);
    assertThat(mail.job("scheduled").status()).isEqualTo(JobStatus.CANCELLED);

    broken = false;
    for (String id : List.of("failed", "cancelled")) {
      command("act", "supervised-job/mail/" + id, "retry");
      awaitStatus(mail.job(id), JobStatus.SUCCEEDED);
    }
  }

  @Test
  void a_paused_queue_starts_no_job_until_it_is_resumed() {
    assertThat(command("pause-queue", "mail") + command("pause-queue", "mail"))
        .doesNotContain("SUPV");
    Job<String> job = mail.submit("held", PRIVATE);

    cluster.advanceTime(DAY);
    awaitSurvey(() -> assertThat(reading("mail").oldestWait()).isGreaterThanOrEqualTo(DAY));
    assertThat(job.status()).isEqualTo(JobStatus.WAITING);
    assertThat(command("queues", "--json"))
        .contains("\"name\":\"mail\",\"state\":\"paused\"", "[\"resume\"]");
    assertThat(command("problems")).doesNotContain("queue-stalled");

    command("resume-queue", "mail");
    awaitStatus(job, JobStatus.SUCCEEDED);
    assertThat(command("queues")).doesNotContain("paused");
  }

  @Test
  void a_bad_request_is_refused_and_changes_nothing() throws Exception {
    awaitStatus(mail.submit("sent", PRIVATE), JobStatus.SUCCEEDED);

    assertThat(command("queues", "male")).contains("SUPV08915", "[mail, rendering]");
    assertThat(command("pause-queue", "male")).contains("SUPV08915");
    assertThat(command("queues", "mail", "--status=late")).contains("SUPV08915", "waiting");
    assertThat(command("workflows", "cart")).contains("SUPV08750", "[checkout]");
    assertThat(command("workflows", "checkout", "--status=late")).contains("SUPV08750", "stuck");
    for (String path : List.of(
        "work/tasks",
        "work/queues/mail",
        "work/queues/mail?status=waiting&limit=0",
        "work/queues/mail?status=waiting&limit=1001",
        "work/queues/mail?status=waiting&limit=many",
        "work/queues/mail?status=waiting&from=damaged",
        "work/workflows/checkout?status=running&from=damaged")) {
      assertRefused(400, send("GET", path, TOKEN));
    }
    for (String path : List.of(
        "work/queues/mail/empty",
        "work/queues/mail/pause?for=1h",
        "work/workflows/checkout/pause",
        "child/act?name=supervised-job/mail/sent&action=retry")) {
      assertRefused(400, send("POST", path, TOKEN));
    }
    assertRefused(404, send("POST", "child/act?name=supervised-job/mail/no&action=cancel", TOKEN));
    assertThat(send("POST", "work/queues/mail/pause", "").statusCode()).isEqualTo(403);

    assertThat(send("GET", "work", TOKEN).body()).contains("[\"queues\",\"workflows\"]");
    assertThat(send("GET", "work/queues", TOKEN).body())
        .contains("\"succeeded\":1")
        .doesNotContain("male", "paused", "\"cancelled\":1");
  }

  @Test
  void the_runs_of_a_workflow_are_counted_and_listed_by_status() {
    startRuns();

    assertThat(command("workflows")).containsPattern("checkout +2 +1 +1 +0 +0");
    assertThat(textsOf("id", command("workflows", "checkout", "--json")))
        .containsExactly("newer", "older");
    assertThat(command("workflows", "checkout", "--status=stuck", "--json"))
        .contains("\"child\":\"checkout/buggy\"", "[\"resume\",\"cancel\"]");
    assertThat(command("workflows", "checkout", "--status=completed"))
        .contains("checkout/done")
        .doesNotContain(PRIVATE, "cancel");

    for (String id : List.of("buggy", "older", "newer")) {
      command("act", "checkout/" + id, "cancel");
    }
    awaitOutput("\"cancelled\":3", "workflows", "--json");
    assertThat(pages("workflows", "checkout", "cancelled"))
        .containsExactly(List.of("newer", "older"), List.of("buggy"));
  }

  @Test
  void a_queue_whose_jobs_no_node_takes_is_a_problem_until_none_waits() {
    Job<String> job = rendering.submit("1", PRIVATE);
    awaitSurvey(() -> assertThat(reading("rendering").jobs()).containsEntry("waiting", 1L));
    assertThat(command("problems")).doesNotContain("queue-stalled");

    cluster.advanceTime(Duration.ofMinutes(10));
    awaitSurvey(() -> assertThat(command("problems"))
        .contains("queue-stalled", "SUPV08923", "'rendering'")
        .doesNotContain("'mail'"));
    assertThat(command("queues")).containsPattern("rendering +stalled");

    job.cancel();
    awaitSurvey(() -> assertThat(command("problems")).doesNotContain("queue-stalled"));
  }

  @Test
  void the_readings_have_the_attempts_the_counts_and_the_longest_wait() {
    assertThat(reading("mail").attempts())
        .containsOnlyKeys("succeeded", "retried", "failed", "stopped", "postponed", "abandoned")
        .allSatisfy((result, count) -> assertThat(count).isZero());
    submitOneOfEachStatus();

    cluster.advanceTime(Duration.ofMinutes(15));
    awaitSurvey(() -> {
      QueueReading reading = reading("mail");
      assertThat(reading.attempts()).contains(entry("succeeded", 1L), entry("failed", 1L));
      assertThat(reading.jobs())
          .containsOnly(
              entry("scheduled", 1L),
              entry("waiting", 1L),
              entry("running", 1L),
              entry("failed", 1L));
      assertThat(reading.oldestWait()).isGreaterThanOrEqualTo(Duration.ofMinutes(15));
    });
    assertThat(reading("mail").stall()).as("a running job explains the wait").isEmpty();

    cluster.advanceTime(Duration.ofHours(1));
    awaitSurvey(() -> assertThat(reading("mail").stall()).isPresent());
  }

  @Test
  void one_node_reports_the_counts_and_the_stall_of_a_queue_also_after_a_failover() {
    rendering.submit("1", PRIVATE);
    List<TestNode> nodes = new ArrayList<>(List.of(node, cluster.start(), cluster.start()));
    cluster.advanceTime(Duration.ofMinutes(10));

    TestNode first = awaitSoleReporter(nodes);
    first.stop();
    nodes.remove(first);
    awaitSoleReporter(nodes);
  }

  @Test
  void an_operator_cannot_discard_the_reminder_that_starts_a_job() {
    Job<String> job = mail.after(DAY).submit("later", PRIVATE);

    assertThat(command("discard", "supervised-queue/mail", "reminder:due")).contains("SUPV04226");

    cluster.elapse(DAY);
    awaitStatus(job, JobStatus.SUCCEEDED);
  }

  private TestNode awaitSoleReporter(List<TestNode> nodes) {
    List<TestNode> reporters = new ArrayList<>();
    awaitSurvey(() -> {
      reporters.clear();
      nodes.stream()
          .filter(each -> !reading(each, "rendering").jobs().isEmpty())
          .forEach(reporters::add);
      assertThat(reporters).hasSize(1);
      assertThat(nodes)
          .allSatisfy(
              each -> assertThat(each.get(ClusterSupervisor.class).problems().affectedByKind())
                  .containsEntry("queue-stalled", 1L));
    });
    return reporters.get(0);
  }

  /** Leaves screenshots in {@code target/screenshots}. */
  @Test
  @Tag("processes")
  void the_page_lists_and_changes_jobs_and_runs(@TempDir Path profile) throws IOException {
    assumeTrue(Chromium.executable().isPresent(), "needs chromium on the PATH, or -Dchromium=FILE");
    awaitStatus(mail.submit(MARKUP, "fail"), JobStatus.FAILED);
    submitOneOfEachStatus();
    for (int i = 1; i <= 25; i++) {
      rendering.submit("scene-" + i, PRIVATE);
    }
    startRuns();

    try (Chromium page = new Chromium(profile)) {
      page.open(url() + "#checkout%2Fbuggy", TOKEN);
      page.awaitText("#child-view", "STUCK");
      page.click("#child form button");
      page.awaitText("nav", "Queues");
      page.awaitText("#nodes", node.name());
      assertThat(
              page.evaluate(
                  "performance.getEntriesByType('resource').some(each => each.name.includes('api/work/workflows'))"))
          .as("costly counts that are not shown")
          .isEqualTo("false");

      pageThroughJobs(page);
      changeJobs(page);
      changeRuns(page);
      page.evaluate("location.search = '?view=queues&name=male'");
      page.awaitText("#work-items-error", "SUPV08915");
      page.awaitText("#work-groups", "mail");
      check(page, "unknown-queue");
    }
  }

  private static void pageThroughJobs(Chromium page) throws IOException {
    page.pressEnter("nav [href='?view=queues']");
    page.pressEnter("[aria-label='25 waiting: rendering']");
    assertThat(page.awaitText("#work-items", "scene-20")).doesNotContain("scene-21");
    page.awaitText("#work-status", "waiting");
    page.awaitText("#work-groups tr", "Cancelled\tOldest waiting");
    page.awaitText("#problems", "workflow-stuck");
    check(page, "queues");
    page.pressEnter("#work-pages button");
    assertThat(page.awaitText("#work-items", "scene-25")).doesNotContain("scene-20");
    assertThat(page.awaitText("#work-pages", "Page 2")).doesNotContain("Next");
    page.click("[aria-label='Cancel: supervised-job/rendering/scene-25']");
    page.awaitText("[aria-label='1 cancelled: rendering']", "1");
    page.click("#work-pages button");
    page.awaitText("#work-items", "scene-20");
  }

  private void changeJobs(Chromium page) throws IOException {
    page.pressEnter("[aria-label='Pause: mail']");
    page.awaitText("#work-groups", "paused");
    await()
        .atMost(SOON)
        .until(() -> "Resume: mail".equals(page.evaluate("document.activeElement.ariaLabel")));
    page.click("[aria-label='2 failed: mail']");
    page.awaitText("#work-items", MARKUP);
    check(page, "failed-jobs");
    page.click("#work-items tr:last-child .name");
    page.awaitText("#child-view", "FAILED", "no such mailbox " + MARKUP);
    check(page, "job");
    page.click("#child form button");

    broken = false;
    release.countDown();
    page.click("#work-items tr:last-child [value=retry]");
    awaitStatus(mail.job(MARKUP), JobStatus.WAITING);
    page.click("[aria-label='Resume: mail']");
    awaitStatus(mail.job(MARKUP), JobStatus.SUCCEEDED);
  }

  private static void changeRuns(Chromium page) throws IOException {
    page.show("workflows");
    page.click("[aria-label='1 stuck: checkout']");
    page.awaitText("#work-items", "buggy");
    check(page, "workflows");
    page.click("[aria-label='Resume: checkout/buggy']");
    page.awaitText("#work-items", "No stuck runs");
    page.evaluate(
        "(list => (list.value = 'running', list.dispatchEvent(new Event('input'))))(document.getElementById('work-status'))");
    page.click("[aria-label='Cancel: checkout/older']");
    page.awaitText("[aria-label='1 cancelled: checkout']", "1");
    page.evaluate("history.back()");
    page.awaitText("#work-items", "No stuck runs");
  }

  private static void check(Chromium page, String screenshot) throws IOException {
    AdminAccess.checkLayout(page, screenshot);
    assertThat(page.evaluate("document.body.textContent")).doesNotContain(PRIVATE);
  }

  /** Items with equal times would be ordered by their ids. */
  private void oneSecondApart(List<String> ids, Consumer<String> action) {
    for (String id : ids) {
      cluster.advanceTime(Duration.ofSeconds(1));
      action.accept(id);
    }
  }

  private static void awaitStatus(Job<?> job, JobStatus status) {
    await().atMost(SOON).untilAsserted(() -> assertThat(job.status()).isEqualTo(status));
  }

  private void awaitOutput(String expected, String... words) {
    await().atMost(SOON).untilAsserted(() -> assertThat(command(words)).contains(expected));
  }

  /** The pause between two surveys follows the clock of the cluster. */
  private void awaitSurvey(Runnable assertion) {
    await().atMost(SOON).untilAsserted(() -> {
      cluster.advanceTime(Duration.ofSeconds(2));
      assertion.run();
    });
  }

  private QueueReading reading(String queue) {
    return reading(node, queue);
  }

  private static QueueReading reading(TestNode reporter, String queue) {
    return reporter.get(ClusterSupervisor.class).catalogs().readings().stream()
        .filter(reading -> reading.queue().equals(queue))
        .findFirst()
        .orElseThrow();
  }

  /** The ids on all pages of two. */
  private List<List<String>> pages(String kind, String group, String status) {
    List<List<String>> pages = new ArrayList<>();
    List<String> next = List.of();
    do {
      List<String> words =
          new ArrayList<>(List.of(kind, group, "--status=" + status, "--limit=2", "--json"));
      next.forEach(cursor -> words.add("--from=" + cursor));
      String page = command(words.toArray(String[]::new));
      pages.add(textsOf("id", page));
      next = textsOf("next", page);
      assertThat(page).contains("\"more\":" + !next.isEmpty());
    } while (!next.isEmpty());
    return pages;
  }

  private static void assertRefused(int status, HttpResponse<String> response) {
    assertThat(response.statusCode()).as("%s %s", response, response.body()).isEqualTo(status);
    assertThat(response.body()).as("%s", response).contains("SUPV");
  }

  private HttpResponse<String> send(String method, String path, String token)
      throws IOException, InterruptedException {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url()).resolve("/api/" + path))
        .method(method, BodyPublishers.noBody());
    if (!token.isEmpty()) {
      request.header("Authorization", "Bearer " + token);
    }
    return HttpClient.newHttpClient().send(request.build(), BodyHandlers.ofString());
  }

  private String url() {
    return new AdminAccess(node).url();
  }

  private String command(String... words) {
    return new AdminAccess(node).command(words);
  }
}
