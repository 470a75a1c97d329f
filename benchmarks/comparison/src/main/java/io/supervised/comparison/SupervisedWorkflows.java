package io.supervised.comparison;

import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.workflow.Steps;
import io.supervised.workflow.Workflow;
import io.supervised.workflow.WorkflowRun;
import io.supervised.workflow.WorkflowStatus;
import io.supervised.workflow.Workflows;
import jakarta.enterprise.inject.se.SeContainer;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** A call starts a run with as many empty steps as its counter's number, and waits for the result. */
final class SupervisedWorkflows extends PooledContender {

  private final SeContainer container = SupervisedContender.container(
      Chain.class, Sleeper.class, Workflows.class, SupervisedContender.Database.class);
  private final Workflows workflows = container.select(Workflows.class).get();

  @SupervisedEntity
  public static class Chain extends Workflow<Integer, Integer> {
    @Override
    protected Integer run(Steps steps, Integer length) {
      int sum = 0;
      for (int step = 0; step < length; step++) {
        sum += steps.call("step-" + step, key -> 1);
      }
      return sum;
    }
  }

  /** Without the limit, all runs would stay active for ten minutes. */
  @SupervisedEntity(maxActive = 1_000)
  public static class Sleeper extends Workflow<Integer, Integer> {
    @Override
    protected Integer run(Steps steps, Integer number) {
      steps.sleep("wait", Duration.ofDays(3));
      return number;
    }
  }

  @Override
  public void join(int node, int size) throws Exception {
    Supervisor supervisor = container.select(Supervisor.class).get();
    Waiting.until(
        "a cluster of " + size, () -> supervisor.nodes().size() == size && supervisor.hasQuorum());
  }

  @Override
  public long addNow(int length, int amount) {
    WorkflowRun<Integer, Integer> run =
        workflows.of(Chain.class, UUID.randomUUID().toString());
    run.start(length);
    return run.result(Duration.ofMinutes(5)).toCompletableFuture().join();
  }

  /** Starts sleeping runs, and checks that a query finds them all. */
  @Override
  public void create(int from, int to) throws Exception {
    AtomicInteger next = new AtomicInteger(from);
    Runnable starter = () -> {
      for (int number = next.getAndIncrement(); number < to; number = next.getAndIncrement()) {
        workflows.of(Sleeper.class, Integer.toString(number)).start(number);
      }
    };
    Stream.generate(() -> CompletableFuture.runAsync(starter, task -> new Thread(task).start()))
        .limit(Workload.IN_FLIGHT)
        .toList()
        .forEach(CompletableFuture::join);
    long sleeping =
        workflows.query(Sleeper.class).equalTo("status", WorkflowStatus.RUNNING).count();
    if (sleeping != to) {
      throw new IllegalStateException(sleeping + " runs sleep instead of " + to);
    }
  }
}
