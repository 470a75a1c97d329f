package io.supervised.engine.child.executor;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("interleavings")
class ElasticPoolInterleavingsTest {

  /** A stopped timer: every task must find a worker without a retry. */
  private static final ScheduledExecutorService STOPPED_TIMER =
      Executors.newSingleThreadScheduledExecutor();

  static {
    STOPPED_TIMER.shutdown();
  }

  @Test
  void each_task_is_run_by_a_requested_worker() {
    new ModelCheckingOptions()
        .threads(2)
        .actorsPerThread(2)
        .actorsBefore(0)
        .actorsAfter(0)
        .iterations(12)
        .invocationsPerIteration(150)
        .check(Tasks.class);
  }

  /** Threads that submit tasks, and workers that run them. */
  public static class Tasks {

    private final Queue<Runnable> requestedWorkers = new ConcurrentLinkedQueue<>();
    private final ElasticPool pool = new ElasticPool(1, requestedWorkers::add, STOPPED_TIMER);
    private final AtomicInteger submitted = new AtomicInteger();
    private final AtomicInteger done = new AtomicInteger();

    @Operation
    public void execute() {
      submitted.incrementAndGet();
      pool.execute(done::incrementAndGet);
    }

    /** The submitting thread then acts as a worker. */
    @Operation
    public void executeAndTake() {
      execute();
      Runnable thread = requestedWorkers.poll();
      if (thread != null) {
        thread.run();
      }
    }

    @Validate
    public void allTasksHaveRun() {
      for (Runnable thread = requestedWorkers.poll();
          thread != null;
          thread = requestedWorkers.poll()) {
        thread.run();
      }
      if (done.get() != submitted.get()) {
        throw new IllegalStateException(submitted + " tasks, and " + done + " have run");
      }
    }
  }
}
