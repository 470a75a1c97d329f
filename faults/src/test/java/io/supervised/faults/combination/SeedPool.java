package io.supervised.faults.combination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.supervised.faults.combination.run.Plan;
import io.supervised.faults.combination.run.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** Runs plans in several JVMs, because a single run spends much of its time waiting. For one thread. */
final class SeedPool implements AutoCloseable {

  private final int size;
  private final Path folder;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CompletionService<Verdict> verdicts = new ExecutorCompletionService<>(threads);
  private final Queue<SeedProcess> idle = new ConcurrentLinkedQueue<>();
  private int running;

  SeedPool(int size, Path folder) {
    assertThat(size).as("the number of JVMs").isPositive();
    this.size = size;
    this.folder = folder;
  }

  /** Returns the verdicts as they arrive. It takes each plan only when a JVM is free, so plans can depend on earlier verdicts. */
  Stream<Verdict> run(Stream<Plan> plans) {
    Iterator<Plan> remaining = plans.iterator();
    return Stream.generate(() -> next(remaining))
        .takeWhile(Optional::isPresent)
        .map(Optional::orElseThrow);
  }

  private Optional<Verdict> next(Iterator<Plan> remaining) {
    for (; running < size && remaining.hasNext(); running++) {
      Plan plan = remaining.next();
      var _ = verdicts.submit(() -> runInIdleJvm(plan));
    }
    if (running == 0) {
      return Optional.empty();
    }
    running--;
    return Optional.of(assertDoesNotThrow(() -> verdicts.take().get()));
  }

  /** A JVM is not used again after a failure, whose threads and ports could fail the next run. */
  private Verdict runInIdleJvm(Plan plan) throws IOException {
    SeedProcess warm = idle.poll();
    SeedProcess jvm = warm != null ? warm : new SeedProcess(folder);
    Verdict verdict = jvm.run(plan);
    if (verdict.outcome() == Verdict.Outcome.FAILED) {
      jvm.close();
    } else {
      idle.add(jvm);
    }
    return verdict;
  }

  @Override
  public void close() {
    threads.shutdownNow();
    idle.forEach(SeedProcess::close);
  }
}
