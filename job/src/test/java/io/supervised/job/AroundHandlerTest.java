package io.supervised.job;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static io.supervised.job.Scripts.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Supervised;
import io.supervised.job.Scripts.Scripted;
import io.supervised.job.Scripts.Task;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import io.supervised.spi.WorkCatalog.QueueReading;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.RequestScoped;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jboss.logging.MDC;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What surrounds a handler: its request, its interrupt and the log of its failures. */
@Tag("nodes")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {
      Jobs.class,
      AroundHandlerTest.Serial.class,
      AroundHandlerTest.Limited.class,
      AroundHandlerTest.Stale.class,
      AroundHandlerTest.Buffer.class,
      AroundHandlerTest.Gateway.class
    },
    settings = {
      "supervised.context.mdc=requestId",
      "supervised.bean.supervised-job-worker.shutdown-timeout=10m"
    })
class AroundHandlerTest {

  @JobQueue(concurrency = 1, maxAttempts = 3, backoff = "1ms")
  static class Serial extends Scripted {}

  @JobQueue(timeout = "2s", maxAttempts = 1)
  static class Limited extends Scripted {}

  /** Returns a view of a list that has changed. */
  @JobQueue(backoff = "1ms")
  static class Stale implements JobHandler<String, List<String>> {
    static final AtomicInteger RUNS = new AtomicInteger();

    @Override
    public List<String> run(String input, JobContext job) {
      RUNS.incrementAndGet();
      List<String> all = new ArrayList<>(List.of(input));
      List<String> view = all.subList(0, 1);
      all.add(input);
      return view;
    }
  }

  @RequestScoped
  static class Buffer {
    private Runnable flush = () -> {};

    void atEnd(Runnable action) {
      flush = action;
    }

    @PreDestroy
    void close() {
      flush.run();
    }
  }

  @Supervised
  static class Gateway {
    static volatile Callable<String> request = () -> "";

    String send() throws Exception {
      return request.call();
    }
  }

  private record Entry(String text, Throwable thrown, Map<String, Object> mdc) {}

  private final List<Entry> entries = new CopyOnWriteArrayList<>();
  private final Logger logger = Logger.getLogger("io.supervised.job");
  private final Handler capture = new Handler() {
    @Override
    public void publish(LogRecord entry) {
      entries.add(new Entry(entry.getMessage(), entry.getThrown(), Map.copyOf(MDC.getMap())));
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
  };

  private final Scripts scripts = new Scripts();
  private TestNode node;
  private WorkQueue<Task, String> queue;

  @BeforeEach
  void prepare(TestCluster cluster) {
    node = cluster.node(0);
    queue = node.get(Jobs.class).of(Serial.class);
    logger.addHandler(capture);
  }

  @AfterEach
  void release() {
    scripts.openGate();
    logger.removeHandler(capture);
    MDC.remove("requestId");
  }

  /** The nodes of other tests may share the logger. */
  private List<Entry> logged(String id, String job) {
    return entries.stream()
        .filter(entry -> entry.text().startsWith(id) && entry.text().contains("'serial/" + job))
        .toList();
  }

  @Test
  void the_request_ends_before_the_verdict() {
    CompletableFuture<JobStatus> atEnd = new CompletableFuture<>();
    Job<String> job = queue.submit("buffered", scripts.task(attempt -> {
      node.get(Buffer.class).atEnd(() -> atEnd.complete(queue.job("buffered").status()));
      return "written";
    }));

    assertThat(resultOf(job)).isEqualTo("written");
    assertThat(atEnd).isCompletedWithValue(JobStatus.RUNNING);
  }

  @Test
  void a_cancellation_ends_only_the_wait_for_a_called_child() throws InterruptedException {
    Gateway gateway = node.get(Gateway.class);
    CountDownLatch entered = new CountDownLatch(1);
    CompletableFuture<String> sent = new CompletableFuture<>();
    Gateway.request = () -> {
      entered.countDown();
      scripts.gate.acquire();
      sent.complete("whole");
      return "sent";
    };
    Job<String> job = queue.submit("calling", scripts.task(attempt -> gateway.send()));
    entered.await();

    job.cancel();
    scripts.awaitRunning(0);
    scripts.openGate();

    assertThat(sent).succeedsWithin(SOON).isEqualTo("whole");
    assertThat(resultOf(queue.submit("next", scripts.task(attempt -> gateway.send()))))
        .isEqualTo("sent");
  }

  @Test
  void the_time_limit_holds_while_the_worker_stops() {
    Job<String> job = node.get(Jobs.class).of(Limited.class).submit("hung", scripts.blocking());
    await().atMost(SOON).until(() -> !scripts.starts.isEmpty());

    node.supervisor().restartChild(JobWorker.BEAN + "@" + node.name());

    assertThatThrownBy(() -> resultOf(job)).hasMessageContaining("SUPV08920");
    assertThat(scripts.starts).hasSize(1);
  }

  @Test
  void a_handler_that_ignores_its_interrupt_is_reported_until_it_ends() {
    Job<String> deaf = queue.submit("deaf", scripts.task(attempt -> {
      scripts.gate.acquireUninterruptibly();
      return "late";
    }));
    scripts.awaitRunning(1);
    Job<String> next = queue.submit("next", scripts.returning("ran"));

    deaf.cancel();
    await().atMost(SOON).until(() -> !logged("SUPV08937", "deaf").isEmpty());

    assertThat(logged("SUPV08937", "deaf").get(0).thrown().getStackTrace())
        .extracting(StackTraceElement::getClassName)
        .contains(Semaphore.class.getName());
    assertThat(reading().overdue()).isEqualTo(1);
    assertThat(reading().stall().orElseThrow()).contains("SUPV08938", "'deaf'");
    assertThat(next.status()).isEqualTo(JobStatus.WAITING);

    scripts.openGate();

    assertThat(resultOf(next)).isEqualTo("ran");
    assertThat(reading().overdue()).isZero();
    assertThat(reading().stall()).isEmpty();
    assertThat(logged("SUPV08937", "deaf")).hasSize(1);
  }

  private QueueReading reading() {
    return node.get(QueueCatalog.class).readings().stream()
        .filter(each -> each.queue().equals("serial"))
        .findAny()
        .orElseThrow();
  }

  @Test
  void each_kind_of_failure_is_logged_once_with_the_mdc_of_the_submission_alone() {
    List<Object> inherited = new CopyOnWriteArrayList<>();
    Task broken = scripts.task(attempt -> {
      Stream.ofNullable(MDC.get("customer")).forEach(inherited::add);
      MDC.put("customer", "ada");
      throw attempt.attempt() == 2 ? new IllegalStateException() : new IOException();
    });
    MDC.put("requestId", "r-1");

    for (String id : List.of("broken-1", "broken-2")) {
      Job<String> job = queue.submit(id, broken);
      assertThatThrownBy(() -> resultOf(job)).hasMessageContaining("SUPV08909");
    }

    assertThat(logged("SUPV08936", "broken"))
        .<Class<?>>map(entry -> entry.thrown().getClass())
        .containsExactly(IOException.class, IllegalStateException.class);
    assertThat(logged("SUPV08930", "broken")).hasSize(1);
    assertThat(logged("SUPV", "broken-1"))
        .hasSize(3)
        .allSatisfy(entry -> assertThat(entry.mdc())
            .containsEntry("requestId", "r-1")
            .doesNotContainKey("customer"));
    assertThat(inherited).isEmpty();
  }

  @Test
  void a_value_that_cannot_be_read_or_written_is_reported_as_that() {
    Job<List<String>> stale = node.get(Jobs.class).of(Stale.class).submit("stale", "one");
    byte[] text = node.supervisor().codec(Serial.class).encode("the input of another release");
    Scripts.submitEncoded(node.get(Gateways.class).of("serial"), "other", text);

    assertThatThrownBy(() -> resultOf(stale))
        .hasMessageContainingAll("SUPV08939", "ConcurrentModificationException");
    assertThat(Stale.RUNS).hasValue(1);
    await().atMost(SOON).until(() -> queue.job("other").status() == JobStatus.SCHEDULED);
    JobInfo other = queue.job("other").info().orElseThrow();
    assertThat(other.failure().orElseThrow()).contains("SUPV08922", "SUPV08940");
    assertThat(other.failedAttempts()).isZero();
  }
}
