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
import io.supervised.job.owner.Wakeable;
import io.supervised.spi.Coordination;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * <b>Internal:</b> runs the jobs of all queues on one node. Its attempts are its background work, so they end with it. The
 * signatures of its methods are wire format.
 */
@Coordination
@Supervised(name = Wakeable.BEAN, everyNode = true)
public class JobWorker implements Wakeable {

  private static final long BUSY_TICK_MILLIS = 50;
  private static final long IDLE_TICK_MILLIS = 1_000;

  @Inject
  ChildContext self;

  @Inject
  Supervisor supervisor;

  @Inject
  LocalQueues local;

  @Inject
  Gateways gateways;

  private final Map<String, QueueRunner> runners = new ConcurrentHashMap<>();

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
        self,
        supervisor.currentActivation().orElseThrow(),
        supervisor,
        local,
        alert::release,
        new Semaphore(1, true));
    local
        .definitions()
        .forEach((queue, definition) ->
            runners.put(queue, new QueueRunner(context, definition, gateways.of(queue))));
  }

  /** Keeps the time for the queues and attempts. All work that blocks is forked. */
  @Run
  void keepTime() {
    runners.forEach((queue, runner) -> gateways.of(queue).link().attach(runner));
    try {
      tickUntilStop();
    } catch (InterruptedException stop) {
      tickLastAttempts();
      runners.values().forEach(QueueRunner::flush);
    }
  }

  private void tickUntilStop() throws InterruptedException {
    for (Optional<Instant> restored = supervisor.libraryNode().lastRestore(); ; ) {
      alert.drainPermits();
      Optional<Instant> latest = supervisor.libraryNode().lastRestore();
      if (!latest.equals(restored)) { // the restored queues do not know this worker
        runners.values().forEach(QueueRunner::report);
        restored = latest;
      }
      if (tick()) {
        TimeUnit.MILLISECONDS.sleep(BUSY_TICK_MILLIS);
      } else {
        var _ = alert.tryAcquire(IDLE_TICK_MILLIS, TimeUnit.MILLISECONDS);
      }
    }
  }

  /** Returns whether any attempt runs. */
  private boolean tick() {
    boolean running = false;
    for (QueueRunner runner : runners.values()) {
      running |= runner.tick();
    }
    return running;
  }

  /** A stop interrupts the loop at once, but time limits and cancellations apply for as long as attempts may continue. */
  private void tickLastAttempts() {
    boolean running = true;
    while (running && !context.activation().isForkedWorkInterrupted()) {
      alert.drainPermits();
      running = tick();
      try {
        var _ = running && alert.tryAcquire(BUSY_TICK_MILLIS, TimeUnit.MILLISECONDS);
      } catch (InterruptedException again) {
        // The condition of the loop tells whether the attempts are interrupted too.
      }
    }
  }

  @Override
  public void nudge(String queue) {
    gateways.ifUsed(queue).ifPresent(gateway -> gateway.link().nudge());
  }

  /** The queue is paused, or a job that it has granted to this node is cancelled. */
  void recall(String queue) {
    Optional.ofNullable(runners.get(queue)).ifPresent(QueueRunner::recall);
  }

  /** The permits of that node are free. */
  void nodeLeft(@Observes @NodeDown ClusterNode node) {
    runners.values().forEach(QueueRunner::report);
  }

  /** Null if the attempt has set none, or has ended. */
  @Concurrent
  @ReadOnly
  @Nullable
  Integer progress(String queue, long fence) {
    QueueRunner runner = runners.get(queue);
    return runner == null ? null : runner.progressOf(fence);
  }

  @PreDestroy
  void stop() {
    runners.keySet().forEach(queue -> gateways.of(queue).link().attach(null));
  }
}
