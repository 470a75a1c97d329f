package io.supervised.engine.options;

import io.supervised.engine.child.StuckCallLimits;
import io.supervised.engine.executor.ServerExecutor;
import io.supervised.engine.executor.ThreadKind;
import io.supervised.engine.segment.Backoff;
import java.time.Duration;
import java.util.Optional;

/**
 * How a node runs children, and what it does about those that crash or hang.
 *
 * @param backoff how long they wait for their restarts
 * @param patience how long their calls may run
 * @param threads on which their code runs, unless it runs on others
 * @param serverExecutor whose threads their code runs on if it can
 * @param maxState how many bytes the state of a child may have
 * @param rememberEnded how long the name of a child that is over is remembered at least
 * @param memoryLimit the percentage of the heap above which new children are refused
 */
public record SupervisionOptions(
    Backoff backoff,
    StuckCallLimits patience,
    ThreadKind threads,
    Optional<ServerExecutor> serverExecutor,
    int maxState,
    Duration rememberEnded,
    int memoryLimit) {

  /** The default of {@link #memoryLimit}. */
  public static final int USUAL_MEMORY_LIMIT = 85;

  /** The {@link #memoryLimit} that switches the memory guard off. */
  public static final int NO_MEMORY_LIMIT = 0;

  /** How many bytes the state of a child may have unless somebody says otherwise. */
  public static final int USUAL_STATE = 1 << 20;

  /** How long names are remembered unless somebody says otherwise. */
  public static final Duration USUAL_MEMORY = Duration.ofMinutes(10);

  /** Threads of the node alone, and states of the usual size. */
  public SupervisionOptions(Backoff backoff, StuckCallLimits patience, ThreadKind threads) {
    this(
        backoff,
        patience,
        threads,
        Optional.empty(),
        USUAL_STATE,
        USUAL_MEMORY,
        USUAL_MEMORY_LIMIT);
  }

  /** These options for a node that remembers names of children that are over for so long. */
  public SupervisionOptions remembering(Duration ended) {
    return new SupervisionOptions(
        backoff, patience, threads, serverExecutor, maxState, ended, memoryLimit);
  }

  /** The usual: a call that has been running for 30 s is reported, and goes on. */
  public static SupervisionOptions defaults() {
    return new SupervisionOptions(
        Backoff.DEFAULT,
        new StuckCallLimits(Optional.of(Duration.ofSeconds(30)), Optional.empty()),
        ThreadKind.AUTO);
  }
}
