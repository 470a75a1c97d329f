package io.supervised.engine.node.recovery;

import io.supervised.StateUnavailableException;
import io.supervised.engine.base.database.DatabaseLog;
import io.supervised.engine.base.problem.Problems;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.ReplicaGuard;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Guards the registry of a node that does not read the archive. Such a node decides nothing after an eviction until the data grid is complete
 * again. The other members may have dropped passivated children, which it would start empty. If they have died, their last writes are only
 * in a shared store, and it would overwrite them. Thread-safe.
 */
public final class RejoinGuard implements ReplicaGuard {

  /** The period of {@link #review}. */
  public static final Duration INTERVAL = Duration.ofSeconds(2);

  private static final long WAIT_SECONDS = 3;

  /** Makes sure that the data grid has all children. May block. */
  public interface Completion {

    /** Throws if the data grid may lack a child that these members have archived. */
    void run(List<Member> archiving) throws Exception;
  }

  /** Work that may block, and that the guard repeats after an exception. */
  public interface Repair {
    void run() throws Exception;
  }

  private final ReplicaGuard replicas;
  private final Supplier<State> state;
  private final Predicate<Member> archives;
  private final Completion completion;
  private final Optional<Repair> reload;
  private final Executor executor;

  /** The last incarnation for which the data grid was complete. The start has ensured that for the first one. */
  private volatile NodeId complete;

  private volatile Optional<Problem> problem = Optional.empty();

  /** The last incarnation that has reloaded the store. */
  private volatile NodeId reloaded = NodeId.NONE;

  /** Whether a reload has begun and not succeeded. It then remains due in later incarnations. */
  private volatile boolean reloading;

  /** Whether a new incarnation has met a member that archives, even if that member has left since. */
  private boolean mayLackChildren; // guarded by this

  private @Nullable CompletableFuture<Void> attempt; // guarded by this

  /**
   * Wraps the guard of the replicas.
   *
   * @param archives whether a member reads the archive, and so may drop children
   * @param reload adds the newer rows of a shared store to the data grid; empty without such a store
   */
  public RejoinGuard(
      ReplicaGuard replicas,
      Supplier<State> state,
      Predicate<Member> archives,
      Completion completion,
      Optional<Repair> reload,
      Executor executor) {
    this.replicas = replicas;
    this.state = state;
    this.archives = archives;
    this.completion = completion;
    this.reload = reload;
    this.executor = executor;
    this.complete = state.get().self().id();
  }

  /** Begins or repeats a repair that is due, since a node that holds no segment reads nothing. To be called periodically. Never blocks. */
  public void review() {
    var _ = attemptIfDue(true);
  }

  /** The reason for which a repair has failed, until it succeeds. */
  public Optional<Problem> problem() {
    return problem;
  }

  private synchronized @Nullable CompletableFuture<Void> attemptIfDue(boolean repeatFailed) {
    State now = state.get();
    if (now.hasQuorum() && isOver(attempt, repeatFailed)) {
      attempt = begin(now);
    }
    return attempt;
  }

  /** Returns null if nothing is due. */
  private synchronized @Nullable CompletableFuture<Void> begin(State now) {
    List<Member> archiving = now.members().stream().filter(archives).toList();
    mayLackChildren = !now.id().equals(complete) && (mayLackChildren || !archiving.isEmpty());
    if (mayLackChildren) {
      return repair("store-mixed", DatabaseLog.LOG::childrenMissing, () -> {
        completion.run(archiving);
        complete = now.id();
      });
    }
    complete = now.id();
    if (!mustReload(now)) {
      return null;
    }
    reloading = true;
    return repair("state-unavailable", DatabaseLog.LOG::reloadIncomplete, () -> {
      reload.orElseThrow().run();
      reloaded = now.id();
      reloading = false;
    });
  }

  private boolean mustReload(State now) {
    return reloading || (now.mayLackWrites() && reload.isPresent() && !now.id().equals(reloaded));
  }

  private boolean isOver(@Nullable CompletableFuture<Void> last, boolean evenIfFailed) {
    return last == null || (last.isDone() && (evenIfFailed || problem.isEmpty()));
  }

  private CompletableFuture<Void> repair(String kind, UnaryOperator<String> describe, Repair work) {
    Runnable reporting = () -> {
      try {
        work.run();
        problem = Optional.empty();
      } catch (Exception | Error failed) {
        String message = describe.apply(String.valueOf(failed.getMessage()));
        problem = Optional.of(
            Problems.following(problem.orElse(null), kind, message, 1, DatabaseLog.LOG::error));
      }
    };
    return CompletableFuture.runAsync(reporting, executor);
  }

  private void awaitCompletion() {
    if (isComplete()) {
      return;
    }
    CompletableFuture<Void> running = attemptIfDue(false);
    try {
      if (running != null) {
        Waits.get(running, WAIT_SECONDS, TimeUnit.SECONDS);
      }
    } catch (ExecutionException | TimeoutException unfinished) {
      DatabaseLog.LOG.debug("the data grid is not complete yet", unfinished);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
    if (!isComplete()) {
      throw new StateUnavailableException(problem
          .map(Problem::message)
          .orElseGet(
              reloading ? DatabaseLog.LOG::stillReloading : DatabaseLog.LOG::stillRejoining));
    }
  }

  private boolean isComplete() {
    State now = state.get();
    return now.id().equals(complete) && !mustReload(now);
  }

  @Override
  public <T> T read(int segment, Supplier<T> read) {
    awaitCompletion();
    return replicas.read(segment, read);
  }

  @Override
  public <T> T read(String key, Supplier<T> read) {
    awaitCompletion();
    return replicas.read(key, read);
  }

  @Override
  public Set<Integer> lost() {
    return replicas.lost();
  }

  @Override
  public boolean isLost(String key) {
    return replicas.isLost(key);
  }

  @Override
  public GridView confirmed(String key, GridView view) {
    return replicas.confirmed(key, view);
  }
}
