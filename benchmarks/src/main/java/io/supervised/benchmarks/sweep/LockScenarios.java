package io.supervised.benchmarks.sweep;

import static io.supervised.benchmarks.sweep.Scenario.below;
import static io.supervised.benchmarks.sweep.Scenario.forEach;
import static io.supervised.benchmarks.sweep.Scenario.probe;
import static io.supervised.benchmarks.sweep.Scenario.require;

import io.supervised.benchmarks.sweep.Scenario.Probe;
import io.supervised.lock.FencedLocks;
import io.supervised.lock.FencedSemaphores;
import io.supervised.lock.Rate;
import io.supervised.lock.RateLimits;
import java.time.Duration;
import java.util.List;

/** Locks, semaphores and rate limits. The threads are spread over the nodes. */
final class LockScenarios {

  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final int PERMITS = 5;
  private static final List<Class<?>> BEANS =
      List.of(FencedLocks.class, FencedSemaphores.class, RateLimits.class);

  static final List<Scenario> ALL = List.of(
      new Scenario("few-waiters", "waiters", 10, BEANS, LockScenarios::waiters),
      new Scenario("many-waiters", "waiters", 90, BEANS, LockScenarios::waiters),
      new Scenario("permits", "permits in use", 90, BEANS, LockScenarios::permits),
      new Scenario("names", "names", 300, BEANS, LockScenarios::names));

  private LockScenarios() {}

  private static List<Probe> waiters(Nodes nodes, int from, int to) {
    List<FencedLocks> locks = nodes.each(FencedLocks.class);
    List<FencedSemaphores> semaphores = nodes.each(FencedSemaphores.class);
    List<RateLimits> limits = nodes.each(RateLimits.class);
    Rate rate = new Rate(10, Duration.ofMillis(50));
    return List.of(
        probe(
            "A hold of a contended lock",
            to,
            thread -> of(locks, thread).tryLock("one", PATIENCE).orElseThrow().close()),
        probe(
            "A hold of a contended semaphore",
            to,
            thread -> of(semaphores, thread)
                .tryAcquire("one", PERMITS, PATIENCE)
                .orElseThrow()
                .close()),
        probe(
            "A permit of a contended rate limit",
            to,
            thread -> require(of(limits, thread).tryAcquire("one", rate, PATIENCE), "a permit")));
  }

  private static List<Probe> permits(Nodes nodes, int from, int to) throws Exception {
    FencedSemaphores semaphores = nodes.get(FencedSemaphores.class);
    int all = FencedSemaphores.MAX_PERMITS;
    forEach(
        from,
        to,
        _ -> require(semaphores.tryAcquire("one", all, PATIENCE).isPresent(), "a permit"));
    return List.of(probe(
        "A hold of a semaphore",
        _ -> semaphores.tryAcquire("one", all, PATIENCE).orElseThrow().close()));
  }

  private static List<Probe> names(Nodes nodes, int from, int to) throws Exception {
    FencedLocks locks = nodes.get(FencedLocks.class);
    RateLimits limits = nodes.get(RateLimits.class);
    Scenario.Action lock =
        name -> locks.tryLock("name-" + name, PATIENCE).orElseThrow().close();
    Scenario.Action permit = name ->
        require(limits.tryAcquire("name-" + name, Rate.perMinute(1_000)).isZero(), "a permit");
    forEach(from, to, lock);
    forEach(from, to, permit);
    return List.of(
        probe("A hold of a free lock", _ -> lock.run(below(to))),
        probe("A permit of a rate limit", _ -> permit.run(below(to))),
        new Probe("The command `locks`, for each lock", 1, _ -> {
          nodes.command("locks");
          return to;
        }));
  }

  private static <T> T of(List<T> ofNodes, int thread) {
    return ofNodes.get(thread % ofNodes.size());
  }
}
