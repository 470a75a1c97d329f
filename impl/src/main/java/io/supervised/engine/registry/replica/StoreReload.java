package io.supervised.engine.registry.replica;

import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.registry.log.RegistryLog;
import io.supervised.engine.registry.store.Store;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Reloads lost segments from a shared store. Reads in the background, so that a database that hangs does not delay the rounds. Not thread-safe. */
final class StoreReload {

  private static final Duration WAIT = Duration.ofSeconds(3);

  private final ReplicaContext context;
  private final SegmentRepair repair;
  private Set<Integer> requested = Set.of();
  private @Nullable Future<Boolean> running;

  /** An instance serves one view: a result from an earlier view says nothing about the current owners. */
  StoreReload(ReplicaContext context, SegmentRepair repair) {
    this.context = context;
    this.repair = repair;
  }

  /** Returns whether the owners have the stored entries. A reload that is not done in time continues until the next call. */
  boolean reload(Set<Integer> segments) {
    Store store = context.store().filter(Store::isShared).orElse(null);
    if (store == null || segments.isEmpty()) {
      return false;
    }
    try {
      boolean loaded = running == null
          ? Waits.get(start(store, Set.copyOf(segments)), WAIT.toMillis(), TimeUnit.MILLISECONDS)
          : Waits.get(running, 0, TimeUnit.MILLISECONDS);
      running = null;
      return loaded && requested.containsAll(segments);
    } catch (ExecutionException failed) {
      running = null;
      RegistryLog.REPLICA_LOG.debug("segments not reloaded", failed);
    } catch (TimeoutException slow) {
      RegistryLog.REPLICA_LOG.debug("segments not reloaded yet");
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
    return false;
  }

  private Future<Boolean> start(Store store, Set<Integer> segments) {
    FutureTask<Boolean> task = new FutureTask<>(() -> {
      Map<String, byte[]> entries =
          store.read(key -> segments.contains(context.segmentOf().applyAsInt(key)));
      boolean written = repair.write(entries::forEach);
      if (written) {
        RegistryLog.REPLICA_LOG.reloaded(segments.size(), entries.size());
      }
      entries.clear();
      return written;
    });
    DaemonThreads.create(task, context.threadName("reload")).start();
    requested = segments;
    running = task;
    return task;
  }
}
