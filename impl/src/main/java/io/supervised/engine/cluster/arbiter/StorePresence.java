package io.supervised.engine.cluster.arbiter;

import io.supervised.engine.base.database.DatabaseLog;
import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.cluster.peer.Discovery;
import io.supervised.engine.cluster.peer.Inquiry.Reply;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.cluster.peer.PeerNetwork;
import io.supervised.engine.core.State;
import io.supervised.engine.registry.store.backend.TableUsers;
import io.supervised.engine.registry.store.backend.TableUsers.Usage;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a second cluster of the same name out of a database store. The running cluster rewrites a reserved row with its members
 * every second. A starting node may use the store if it reaches one of them, or once the row has stopped changing. Thread-safe.
 */
public final class StorePresence implements AutoCloseable {

  /** How long the row must be unchanged. If its writer dies, another member rewrites it within two beats. */
  private static final Duration EXPIRY = Duration.ofSeconds(5);

  private static final Duration BEAT = Duration.ofSeconds(1);
  private static final Duration START_LIMIT = Duration.ofMinutes(2);
  private static final Duration LIMIT = Duration.ofSeconds(3);

  private final TableUsers table;
  private final String cluster;
  private final Discovery discovery;
  private final PeerNetwork network;
  private final Supplier<State> state;
  private final ScheduledExecutorService beats;

  /** The beat that this node has last read or written; null until it has entered. */
  private @Nullable String seen; // guarded by this

  private boolean hadQuorum; // guarded by this

  public StorePresence(
      TableUsers table,
      String cluster,
      Discovery discovery,
      PeerNetwork network,
      Supplier<State> state,
      String threadName) {
    this.table = table;
    this.cluster = cluster;
    this.discovery = discovery;
    this.network = network;
    this.state = state;
    this.beats = Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory(threadName));
  }

  /**
   * Returns once this node may use the store, and is listed in it.
   *
   * @param timeout how long to look for the nodes of a running cluster that may be on other machines
   * @throws io.supervised.StartupException if another cluster uses the store, or the database fails
   */
  public void enter(Duration timeout) throws InterruptedException {
    Usage before = table.prepare();
    long begun = System.nanoTime();
    long changed = begun;
    long aliveFor = -1; // as of the previous round, because the writer may have come or left since
    for (Usage now = before; ; now = table.read(START_LIMIT)) {
      long read = System.nanoTime();
      List<Reply> replies = isVacant(now) ? List.of() : network.greet();
      // an earlier release does not write the row, and shows only by its stamps
      boolean besideEarlier = replies.stream().anyMatch(Reply::isOfEarlierRelease);
      boolean moved = !Objects.equals(now.beat(), before.beat())
          || (!besideEarlier && !Objects.equals(now.stamp(), before.stamp()));
      if (moved) {
        changed = read;
      }
      boolean joins = listsAny(now, replies) || (besideEarlier && now.nodes().isEmpty());
      if (joins || isVacant(now) || read - changed >= EXPIRY.toNanos()) {
        if (register(now, joins ? now.nodes() : Set.of())) {
          return;
        }
      } else if (aliveFor >= patience(now, replies, timeout).toNanos()) {
        throw DatabaseLog.LOG.secondCluster(cluster, discovery.describe());
      }
      aliveFor = moved ? read - begun : aliveFor;
      before = now;
      TimeUnit.MILLISECONDS.sleep(Backoff.HOUSEKEEPING.millis());
    }
  }

  /** Whether the last node has left in order, or no node has ever come. */
  private static boolean isVacant(Usage usage) {
    return usage.beat() == null ? usage.stamp() == null : usage.nodes().isEmpty();
  }

  private static boolean listsAny(Usage usage, List<Reply> replies) {
    return replies.stream()
        .flatMap(reply -> Stream.ofNullable(reply.node()))
        .anyMatch(node -> usage.nodes().contains(node.incarnation()));
  }

  /**
   * How long a cluster must show itself before this node gives up. On one machine, no node can be behind a broken link or an
   * outdated DNS answer, but one that leaves still writes after it has closed its ports. An idle earlier release may not stamp again.
   */
  private Duration patience(Usage usage, List<Reply> replies, Duration timeout) {
    if (!(discovery instanceof LocalDiscovery) || replies.stream().anyMatch(Reply::silent)) {
      return timeout;
    }
    return usage.beat() == null ? Duration.ZERO : EXPIRY;
  }

  private synchronized boolean register(Usage usage, Set<UUID> others) {
    seen = table.replace(usage, withSelf(others), START_LIMIT);
    if (seen != null) {
      var _ = beats.scheduleWithFixedDelay(
          this::beat, BEAT.toMillis(), BEAT.toMillis(), TimeUnit.MILLISECONDS);
    }
    return seen != null;
  }

  /**
   * Rewrites the row unless another node has done so since the last beat. A member that has lost its quorum runs nothing, and must
   * not keep the majority from starting again.
   */
  private synchronized void beat() {
    State now = state.get();
    hadQuorum |= now.hasQuorum();
    if ((hadQuorum && !now.hasQuorum()) || network.isClosed()) {
      return;
    }
    try {
      Usage usage = table.read(LIMIT);
      String beat = usage.beat();
      if (beat == null || beat.equals(seen)) {
        Set<UUID> nodes = now.hasQuorum()
            ? now.members().stream()
                .map(member -> member.id().incarnation())
                .collect(Collectors.toSet())
            : withSelf(usage.nodes());
        beat = table.replace(usage, nodes, LIMIT);
      }
      if (beat != null) {
        seen = beat;
      }
    } catch (RuntimeException | Error failed) { // the store reports an outage
      DatabaseLog.LOG.debug("the users of the table were not written", failed);
    }
  }

  private Set<UUID> withSelf(Set<UUID> others) {
    Set<UUID> nodes = new HashSet<>(others);
    nodes.add(state.get().id().incarnation());
    return nodes;
  }

  /** Removes this node from the row, so that a start after a graceful shutdown need not wait. To be called after its last write. */
  @Override
  public void close() {
    beats.shutdown(); // an interrupt would abort a connection of the pool
    try {
      leave();
    } catch (RuntimeException failed) {
      DatabaseLog.LOG.debug("the users of the table will expire", failed);
    }
  }

  private synchronized void leave() {
    while (seen != null) {
      Usage usage = table.read(LIMIT);
      Set<UUID> nodes = new HashSet<>(usage.nodes());
      if (!nodes.remove(state.get().id().incarnation())
          || table.replace(usage, nodes, LIMIT) != null) {
        seen = null;
      }
    }
  }
}
