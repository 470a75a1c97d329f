package io.supervised.engine.node.recovery;

import io.supervised.StateUnavailableException;
import io.supervised.engine.base.jdbc.DatabaseLog;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.core.member.NodeId;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Reads a shared store again on a node that has outlived the nodes that continued without it. Their writes are then only in the table, and
 * this node would overwrite them. Thread-safe.
 */
public final class SurvivorReload {

  private static final long WAIT_SECONDS = 3;

  /** Adds the newer rows to the data grid. May block. */
  public interface Reload {
    void run() throws Exception;
  }

  private record Attempt(NodeId incarnation, CompletableFuture<Void> ended) {}

  private final Reload reload;
  private final Executor executor;
  private volatile Attempt last = new Attempt(NodeId.NONE, CompletableFuture.completedFuture(null));

  public SurvivorReload(Reload reload, Executor executor) {
    this.reload = reload;
    this.executor = executor;
  }

  /**
   * Reloads once in each incarnation.
   *
   * @throws StateUnavailableException if the reload is still running after a few seconds
   */
  public void await(NodeId incarnation) {
    Attempt known = last;
    Attempt attempt = known.incarnation().equals(incarnation) ? known : begin(incarnation);
    try {
      Waits.get(attempt.ended(), WAIT_SECONDS, TimeUnit.SECONDS);
      return;
    } catch (ExecutionException | TimeoutException unfinished) {
      DatabaseLog.LOG.debug("the store is not reloaded yet", unfinished);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
    throw new StateUnavailableException(DatabaseLog.LOG.stillReloading());
  }

  private synchronized Attempt begin(NodeId incarnation) {
    if (!last.incarnation().equals(incarnation)) {
      last = new Attempt(incarnation, CompletableFuture.runAsync(this::reloadOrReport, executor));
    }
    return last;
  }

  /** With {@code supervised.store.on-failure=continue}, children must run without the database too. */
  private void reloadOrReport() {
    try {
      reload.run();
    } catch (Exception | Error failed) {
      DatabaseLog.LOG.notReloaded(failed);
    }
  }
}
