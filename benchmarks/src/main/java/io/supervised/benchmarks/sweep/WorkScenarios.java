package io.supervised.benchmarks.sweep;

import static io.supervised.benchmarks.sweep.Scenario.below;
import static io.supervised.benchmarks.sweep.Scenario.forEach;
import static io.supervised.benchmarks.sweep.Scenario.probe;

import io.supervised.SupervisedEntity;
import io.supervised.benchmarks.sweep.Scenario.Probe;
import io.supervised.job.JobContext;
import io.supervised.job.JobHandler;
import io.supervised.job.JobQueue;
import io.supervised.job.Jobs;
import io.supervised.job.WorkQueue;
import io.supervised.workflow.Steps;
import io.supervised.workflow.Workflow;
import io.supervised.workflow.WorkflowRun;
import io.supervised.workflow.Workflows;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** Workflows and jobs. */
final class WorkScenarios {

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  static final List<Scenario> ALL = List.of(
      new Scenario(
          "runs", "sleeping runs", 500, List.of(Workflows.class, Chain.class), WorkScenarios::runs),
      new Scenario(
          "steps",
          "steps of a run",
          20,
          List.of(Workflows.class, Chain.class),
          WorkScenarios::steps),
      new Scenario(
          "jobs",
          "scheduled jobs and keys",
          2_000,
          List.of(Jobs.class, Echo.class),
          WorkScenarios::jobs));

  /** Has as many steps as its input says, or sleeps. */
  @SupervisedEntity(name = "chain")
  public static class Chain extends Workflow<Integer, Integer> {
    @Override
    protected Integer run(Steps steps, Integer length) {
      if (length == 0) {
        steps.sleep("wait", Duration.ofDays(3));
      }
      int sum = 0;
      for (int step = 0; step < length; step++) {
        sum += steps.call("step-" + step, _ -> 1);
      }
      return sum;
    }
  }

  @JobQueue(name = "echo", perKey = 1)
  public static class Echo implements JobHandler<Integer, Integer> {
    @Override
    public Integer run(Integer input, JobContext job) {
      return input;
    }
  }

  private WorkScenarios() {}

  private static List<Probe> runs(Nodes nodes, int from, int to) throws Exception {
    Workflows workflows = nodes.get(Workflows.class);
    forEach(from, to, number -> workflows.of(Chain.class, "sleeping-" + number).start(0));
    return List.of(
        probe("The command `workflows` for one type", 1, _ -> nodes.command("workflows", "chain")),
        probe("A run of three steps", _ -> complete(workflows, 3)));
  }

  private static List<Probe> steps(Nodes nodes, int from, int to) {
    return List.of(new Probe("A step", 2, _ -> complete(nodes.get(Workflows.class), to)));
  }

  private static int complete(Workflows workflows, int steps) throws Exception {
    WorkflowRun<Integer, Integer> run =
        workflows.of(Chain.class, UUID.randomUUID().toString());
    run.start(steps);
    return run.result(PATIENCE).toCompletableFuture().get();
  }

  private static List<Probe> jobs(Nodes nodes, int from, int to) throws Exception {
    WorkQueue<Integer, Integer> queue = nodes.get(Jobs.class).of(Echo.class);
    forEach(
        from,
        to,
        number -> queue
            .forKey("key-" + number)
            .after(Duration.ofDays(1))
            .submit("later-" + number, number));
    return List.of(
        probe(
            "A job and its result",
            64,
            _ -> queue
                .forKey("key-" + below(to))
                .submit(1)
                .result(PATIENCE)
                .toCompletableFuture()
                .get()),
        probe("The status of a job", _ -> queue.job("later-" + below(to)).status()),
        probe(
            "The command `queues` for one queue",
            1,
            _ -> nodes.command("queues", "echo", "--status=scheduled")));
  }
}
