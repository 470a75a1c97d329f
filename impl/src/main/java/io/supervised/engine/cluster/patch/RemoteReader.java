package io.supervised.engine.cluster.patch;

import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.cluster.log.ClusterLog;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.infinispan.commons.CacheException;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the remote reads of a cache, and repeats them after a topology change. In Infinispan, a read that is in flight during
 * successive merges can outlast the remote timeout, and a synchronous {@code get} then blocks its thread. Thread-safe.
 *
 * <p>Can be removed once Infinispan applies the remote timeout to a read as a whole.
 *
 * @param topology supplies the id of the current topology
 */
public record RemoteReader(IntSupplier topology, Duration timeout) {

  private static final long POLL_MILLIS = 100;

  /** Returns the first reply to {@code request}, or throws a {@link CacheException} after the timeout. */
  public byte @Nullable [] read(Supplier<? extends Future<byte[]>> request) {
    long deadline = System.nanoTime() + timeout.toNanos();
    int requestTopology = topology.getAsInt();
    Future<byte[]> reply = request.get();
    while (true) {
      try {
        return Waits.get(reply, POLL_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException pending) {
        if (System.nanoTime() - deadline > 0) {
          throw new CacheException(ClusterLog.LOG.readTimedOut(timeout), pending);
        }
      } catch (ExecutionException failed) {
        throw failed.getCause() instanceof RuntimeException cause
            ? cause
            : new CacheException(failed.getCause());
      } catch (InterruptedException stop) {
        Thread.currentThread().interrupt();
        throw new CacheException(stop);
      }
      int current = topology.getAsInt();
      if (current != requestTopology) {
        requestTopology = current;
        reply = request.get();
      }
    }
  }
}
