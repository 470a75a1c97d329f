package io.supervised.examples.uses;

import io.supervised.Atomic;
import io.supervised.ChildContext;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A job queue that survives node failures. Each job's result is recorded exactly once, although a
 * worker repeats a job that a failover has interrupted.
 */
@Supervised
@Atomic
public class Jobs {

  private static final int WORKERS = 4;

  /** A number to square. */
  public record Job(String id, int number) {}

  /** A worker's answer. */
  public record Result(String id, int square) {}

  @Inject
  ChildContext self;

  @Inject
  Supervisor supervisor;

  @Keep
  private List<Result> results = new ArrayList<>();

  /** Accepts a job once, however often the caller retries. */
  public void submit(@IdempotencyKey String id, int number) {
    dispatch(new Job(id, number));
  }

  public void submitAfter(Duration delay, @IdempotencyKey String id, int number) {
    self.remind(id, delay, new Job(id, number));
  }

  @Receive
  void dispatch(Job job) {
    String worker = "job-worker-" + Math.floorMod(job.id().hashCode(), WORKERS);
    self.sendReliably(supervisor.child(JobWorker.class, worker), job);
  }

  @Receive
  void collect(Result result) {
    results.add(result);
  }

  @ReadOnly
  public List<Result> results() {
    return results;
  }
}
