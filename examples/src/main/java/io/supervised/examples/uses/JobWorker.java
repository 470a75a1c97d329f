package io.supervised.examples.uses;

import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.Receive;
import io.supervised.Supervised;
import jakarta.inject.Inject;

/**
 * Runs its share of the {@link Jobs} in order. A job that throws is retried and then parked, which
 * holds back this worker's later jobs until an operator retries or discards it.
 */
@Supervised(onDemand = true, names = "job-worker-[0-9]+")
public class JobWorker {

  @Inject
  ChildContext self;

  @Inject
  Child<Jobs> queue;

  @Receive
  void run(Jobs.Job job) {
    self.sendReliably(
        queue, new Jobs.Result(job.id(), Math.multiplyExact(job.number(), job.number())));
  }
}
