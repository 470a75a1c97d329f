package io.supervised.engine.base.thread;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletableFuture.AsynchronousCompletionTask;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.RecursiveAction;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the stages that a fork-join worker has queued out of a unit of work or a transaction.
 *
 * <p>An application's {@link CompletableFuture#join} would run them in the middle of it. {@link TaskLocal} hides only
 * our own values from them: they would still share the container's transaction, and could wait for a lock that the unit
 * beneath them holds. That wait runs no other kind of task, so this one takes their place in the queue, where other
 * workers can still steal it.
 */
@SuppressWarnings("serial") // never serialized
public final class QueuedStages extends RecursiveAction {

  /** In the order in which they were queued. */
  private final List<ForkJoinTask<?>> stages;

  private QueuedStages(List<ForkJoinTask<?>> stages) {
    this.stages = stages;
  }

  /** Runs work on this thread, without the stages that are next in its queue, and passes on its failure. */
  public static <V extends @Nullable Object> V excludedFrom(Callable<V> work) throws Exception {
    if (!inForkJoinPool() || !isStageNext()) {
      return work.call();
    }
    QueuedStages queued = new QueuedStages(takeStages());
    var _ = queued.fork();
    try {
      return work.call();
    } finally {
      // A later join() may have to run one of them, if the pool has no spare worker.
      if (queued.tryUnfork()) {
        queued.stages.forEach(ForkJoinTask::fork);
      }
    }
  }

  private static boolean isStageNext() {
    return peekNextLocalTask() instanceof AsynchronousCompletionTask stage
        && stage instanceof Runnable;
  }

  private static List<ForkJoinTask<?>> takeStages() {
    List<ForkJoinTask<?>> stages = new ArrayList<>();
    while (isStageNext()) {
      ForkJoinTask<?> stage = pollNextLocalTask();
      if (stage != null) { // another worker may have stolen it
        stages.add(stage);
      }
    }
    if (!getPool().getAsyncMode()) {
      Collections.reverse(stages);
    }
    return stages;
  }

  /** Queues halves rather than single stages, which each further unit would have to collect again. */
  @Override
  protected void compute() {
    int size = stages.size();
    for (; size > 1; size /= 2) {
      var _ = new QueuedStages(stages.subList(size / 2, size)).fork();
    }
    // A stage never completes as a task, so invoking it as one would block this worker for ever.
    stages.subList(0, size).forEach(stage -> ((Runnable) stage).run());
  }
}
