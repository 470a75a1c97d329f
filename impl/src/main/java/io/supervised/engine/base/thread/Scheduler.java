package io.supervised.engine.base.thread;

import java.util.concurrent.Executor;

/** Runs tasks after a delay. Unless its provider says otherwise, the tasks share a thread and must not block. */
@FunctionalInterface
public interface Scheduler {

  /** Never blocks. The task is dropped if the node stops before it is due. */
  void after(long millis, Runnable task);

  /** Returns a scheduler that hands each task to the executor when it is due, so that the task may do what that executor allows. */
  default Scheduler on(Executor executor) {
    return (millis, task) -> after(millis, () -> executor.execute(task));
  }
}
