package io.supervised.engine.executor;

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
  private static final ScheduledExecutorService ENDED =
      Executors.newSingleThreadScheduledExecutor();

  static {
    ENDED.shutdown();
  }

  @Test
  void each_task_is_taken_by_a_thread_that_was_asked_for() {
    new ModelCheckingOptions()
        .threads(2)
        .actorsPerThread(2)
        .actorsBefore(0)
        .actorsAfter(0)
        .iterations(12)
        .invocationsPerIteration(150)
        .check(Tasks.class);
  }

  /** Threads that bring tasks, and others that take them. */
  public static class Tasks {

    private final Queue<Runnable> asked = new ConcurrentLinkedQueue<>();
    private final ElasticPool pool = new ElasticPool(1, asked::add, ENDED);
    private final AtomicInteger given = new AtomicInteger();
    private final AtomicInteger done = new AtomicInteger();

    @Operation
    public void execute() {
      given.incrementAndGet();
      pool.execute(done::incrementAndGet);
    }

    /** Who has brought a task becomes one of the threads. */
    @Operation
    public void executeAndTake() {
      execute();
      Runnable thread = asked.poll();
      if (thread != null) {
        thread.run();
      }
    }

    @Validate
    public void nothingIsLeft() {
      for (Runnable thread = asked.poll(); thread != null; thread = asked.poll()) {
        thread.run();
      }
      if (done.get() != given.get()) {
        throw new IllegalStateException(given + " tasks, and " + done + " have run");
      }
    }
  }
}
