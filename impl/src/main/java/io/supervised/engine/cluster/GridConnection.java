package io.supervised.engine.cluster;

import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.cluster.jgroups.QuietCloser;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A connected data grid. It connects on a separate thread, because Infinispan can wait minutes for the reply of a dead member, and that
 * wait is not configurable.
 */
final class GridConnection {

  private static final long ABANDON_TIMEOUT_MILLIS = 5_000;

  private final Grid grid;

  private GridConnection(Grid grid) {
    this.grid = grid;
  }

  /**
   * Connects to a data grid.
   *
   * @throws TimeoutException if that takes too long; all resources are then closed, at the latest when Infinispan gives up
   * @throws ExecutionException if it fails; all resources are then closed
   */
  static GridConnection open(Grid grid, String name, long millis)
      throws TimeoutException, InterruptedException, ExecutionException {
    GridConnection opening = new GridConnection(grid);
    FutureTask<GridConnection> connecting = new FutureTask<>(opening::connect, opening);
    Thread thread = DaemonThreads.create(connecting, "supervised-" + name + "-connect");
    thread.start();
    try {
      return connecting.get(millis, TimeUnit.MILLISECONDS);
    } catch (TimeoutException | InterruptedException abandoned) {
      connecting.cancel(true);
      opening.abandon(thread);
      throw abandoned;
    }
  }

  /** Frees the port before the next attempt. The abandoned attempt may also have completed at the last moment. */
  private void abandon(Thread opening) throws InterruptedException {
    try {
      opening.join(ABANDON_TIMEOUT_MILLIS);
    } finally {
      if (!opening.isAlive()) { // else this would block on the attempt
        QuietCloser.closeQuietly("caches", grid::stop);
      }
      QuietCloser.closeQuietly("channel", grid::close);
    }
  }

  private void connect() {
    try {
      grid.connect();
    } catch (RuntimeException | Error failed) {
      close();
      throw failed;
    }
  }

  Grid grid() {
    return grid;
  }

  /** Closes the caches, then the channel. */
  void close() {
    QuietCloser.closeQuietly("caches", grid::stop);
    QuietCloser.closeQuietly("channel", grid::close);
  }
}
