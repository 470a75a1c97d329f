package io.supervised.job;

import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.ClusterNode;
import io.supervised.Concurrent;
import io.supervised.ReadOnly;
import io.supervised.Run;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.event.NodeDown;
import io.supervised.spi.Coordination;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * <b>Internal:</b> runs the jobs of all queues on one node. Its attempts are its background work, so they end with it. The
 * signatures of its methods are wire format.
 */
@Coordination
@Supervised(name = JobWorker.BEAN, everyNode = true)
public class JobWorker {

  static final String BEAN = "supervised-job-worker";

  private static final long BUSY_TICK_MILLIS = 50;
  private static final long IDLE_TICK_MILLIS = 1_000;

  @Inject
  ChildContext self;

  @Inject
  Supervisor supervisor;

  @Inject
  LocalQueues local;

  private final Map<String, QueueClient> clients = new ConcurrentHashMap<>();

  /** Gets a permit when the loop should not sleep for long. */
  private final Semaphore alert = new Semaphore(0);

  @SuppressWarnings("NullAway.Init")
  private WorkerContext context;

  /** For the container. */
  public JobWorker() {}

  static Child<JobWorker> on(Supervisor supervisor, String node) {
    return supervisor.child(JobWorker.class, BEAN + "@" + node);
  }

  @PostConstruct
  void prepare() {
    context = new WorkerContext(
        self, supervisor.currentActivation().orElseThrow(), supervisor, local, alert::release);
    local.definitions().keySet().forEach(this::clientOf);
    local.attach(job -> clientOf(JobIds.queueOf(job.job())).offer(job));
  }

  private QueueClient clientOf(String queue) {
    return clients.computeIfAbsent(
        queue, first -> new QueueClient(context, queue, local.definitions().get(queue)));
  }

  /** Keeps the time for the queues and attempts. All work that blocks is forked. */
  @Run
  void keepTime() {
    try {
      tickUntilStop();
    } catch (InterruptedException stop) {
      tickLastAttempts();
    }
  }

  private void tickUntilStop() throws InterruptedException {
    QueueSurvey survey = new QueueSurvey(context);
    while (true) {
      alert.drainPermits();
      boolean busy = false;
      for (QueueClient client : clients.values()) {
        busy |= client.tick();
      }
      survey.tick();
      if (busy) {
        TimeUnit.MILLISECONDS.sleep(BUSY_TICK_MILLIS);
      } else {
        var _ = alert.tryAcquire(IDLE_TICK_MILLIS, TimeUnit.MILLISECONDS);
      }
    }
  }

  /** A stop interrupts the loop at once, but time limits and cancellations apply for as long as attempts may continue. */
  private void tickLastAttempts() {
    boolean running = true;
    while (running && !context.activation().isForkedWorkInterrupted()) {
      alert.drainPermits();
      running = false;
      for (QueueClient client : clients.values()) {
        running |= client.tickAttempts();
      }
      try {
        var _ = running && alert.tryAcquire(BUSY_TICK_MILLIS, TimeUnit.MILLISECONDS);
      } catch (InterruptedException again) {
        // The condition of the loop tells whether the attempts are interrupted too.
      }
    }
  }

  /** The queue has work for this node. */
  void wake(String queue) {
    clientOf(queue).report();
  }

  /** The permits of that node are free. */
  void nodeLeft(@Observes @NodeDown ClusterNode node) {
    clients.values().forEach(QueueClient::report);
  }

  /** Null if the attempt has set none, or has ended. */
  @Concurrent
  @ReadOnly
  @Nullable
  Integer progress(String queue, long fence) {
    QueueClient client = clients.get(queue);
    return client == null ? null : client.progressOf(fence);
  }

  @PreDestroy
  void stop() {
    local.detach();
  }
}
