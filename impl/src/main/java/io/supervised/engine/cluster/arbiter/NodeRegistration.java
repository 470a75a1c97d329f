package io.supervised.engine.cluster.arbiter;

import io.supervised.engine.base.database.SqlErrors;
import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.base.thread.ThreadPools;
import io.supervised.engine.cluster.peer.DatabaseDiscovery;
import io.supervised.engine.cluster.peer.PeerLog;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.member.NodeRow;
import io.supervised.engine.core.message.Effect.Heartbeat;
import io.supervised.engine.core.message.Input;
import io.supervised.engine.core.message.Time;
import io.supervised.engine.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Performs a node's heartbeats on a thread of its own. While the database is slow, only the newest one waits. Thread-safe. */
public final class NodeRegistration implements AutoCloseable {

  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(2);

  private final DatabaseDiscovery discovery;
  private final Consumer<Input.Event> answers;
  private final ThreadPoolExecutor thread;
  private volatile Optional<NodeId> registered = Optional.empty();
  private volatile Optional<Problem> problem = Optional.empty();

  public NodeRegistration(
      DatabaseDiscovery discovery, Consumer<Input.Event> answers, String threadName) {
    this.discovery = discovery;
    this.answers = answers;
    this.thread = ThreadPools.latestOnly(DaemonThreads.factory(threadName));
  }

  /**
   * Registers the node before its data grid connects, so that nodes that start together form one grid.
   *
   * @throws io.supervised.StartupException if the database does not respond in time
   */
  public void open(NodeId node, Duration timeout) {
    NodeRow row = new NodeRow(
        node,
        discovery.self().lifeAddress(),
        0,
        false,
        discovery.outageTolerance().toMillis());
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      try {
        exchange(
            new Heartbeat(row, Epoch.NONE, List.of(), Time.NEVER),
            Duration.ofNanos(deadline - System.nanoTime())
                .plus(Duration.ofMillis(Backoff.OUTAGE.millis())));
        return;
      } catch (InterruptedException stop) {
        Thread.currentThread().interrupt();
        throw PeerLog.LOG.notRegistered(timeout, "the start was interrupted", stop);
      } catch (Exception failed) {
        if (System.nanoTime() + Backoff.OUTAGE.nanos() - deadline >= 0) {
          throw PeerLog.LOG.notRegistered(timeout, SqlErrors.describe(failed), failed);
        }
        report(failed);
        LockSupport.parkNanos(Backoff.OUTAGE.nanos());
      }
    }
  }

  /** Returns at once. A failed heartbeat has no answer. */
  public void send(Heartbeat heartbeat) {
    thread.execute(() -> {
      try {
        answers.accept(exchange(heartbeat, discovery.outageTolerance().dividedBy(3)));
      } catch (InterruptedException closed) {
        Thread.currentThread().interrupt();
      } catch (Exception failed) {
        report(failed);
      }
    });
  }

  private Input.TableRead exchange(Heartbeat heartbeat, Duration limit) throws Exception {
    Input.TableRead read = discovery.table().exchange(heartbeat, limit);
    registered = Optional.of(heartbeat.row().node());
    if (problem.isPresent()) {
      problem = Optional.empty();
      PeerLog.LOG.databaseRecovered();
    }
    return read;
  }

  private void report(Exception failed) {
    if (problem.isEmpty()) {
      String message = PeerLog.LOG.databaseFails(
          discovery.self(), SqlErrors.describe(failed), discovery.outageTolerance());
      problem = Optional.of(new Problem("discovery-failing", message, 1, Instant.now()));
      PeerLog.LOG.warn(message);
    }
  }

  /** Present while heartbeats fail. */
  public Optional<Problem> problem() {
    return problem;
  }

  /** Gives up the node's claim. Its children must have stopped. */
  @Override
  public void close() {
    thread.shutdown();
    try {
      // a heartbeat in flight would insert the row again
      if (thread.awaitTermination(CLOSE_LIMIT.toMillis(), TimeUnit.MILLISECONDS)
          && registered.isPresent()) {
        discovery.table().remove(registered.get(), CLOSE_LIMIT);
      }
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    } catch (Exception failed) {
      PeerLog.LOG.debug("the registration is left to expire", failed);
    } finally {
      thread.shutdownNow();
    }
  }
}
