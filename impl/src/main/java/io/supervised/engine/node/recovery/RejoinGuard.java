package io.supervised.engine.node.recovery;

import io.supervised.StateUnavailableException;
import io.supervised.engine.base.jdbc.DatabaseLog;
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
import org.jspecify.annotations.Nullable;

/**
 * Guards the registry of a node that does not read the archive. While such a node is evicted, the other members may drop passivated children
 * from the data grid, and it would start them empty after it has rejoined. It therefore decides nothing until the data grid is complete again.
 * Thread-safe.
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

  private final ReplicaGuard replicas;
  private final Supplier<State> state;
  private final Predicate<Member> archives;
  private final Completion completion;
  private final Optional<SurvivorReload> reload;
  private final Executor executor;

  /** The last incarnation for which the data grid was complete. The start has ensured that for the first one. */
  private volatile NodeId complete;

  private volatile Optional<Problem> problem = Optional.empty();

  /** Present from the moment at which a new incarnation has met a member that archives, even if that member leaves. */
  private @Nullable CompletableFuture<Void> attempt; // guarded by this

  /**
   * Wraps the guard of the replicas.
   *
   * @param archives whether a member reads the archive, and so may drop children
   * @param reload present with a shared store
   */
  public RejoinGuard(
      ReplicaGuard replicas,
      Supplier<State> state,
      Predicate<Member> archives,
      Completion completion,
      Optional<SurvivorReload> reload,
      Executor executor) {
    this.replicas = replicas;
    this.state = state;
    this.archives = archives;
    this.completion = completion;
    this.reload = reload;
    this.executor = executor;
    this.complete = state.get().self().id();
  }

  /** Begins or repeats the completion if it is due, since a node that holds no segment reads nothing. To be called periodically. Never blocks. */
  public void review() {
    var unused = attemptIfDue(true);
  }

  /** The reason for which the completion has failed, until it succeeds. */
  public Optional<Problem> problem() {
    return problem;
  }

  private synchronized @Nullable CompletableFuture<Void> attemptIfDue(boolean repeatFailed) {
    State now = state.get();
    NodeId incarnation = now.self().id();
    if (incarnation.equals(complete)) {
      attempt = null;
    } else if (now.hasQuorum() && isOver(attempt, repeatFailed)) {
      List<Member> archiving = now.members().stream().filter(archives).toList();
      if (archiving.isEmpty() && attempt == null) {
        complete = incarnation;
      } else {
        attempt = CompletableFuture.runAsync(() -> complete(incarnation, archiving), executor);
      }
    }
    return attempt;
  }

  private boolean isOver(@Nullable CompletableFuture<Void> last, boolean evenIfFailed) {
    return last == null || (last.isDone() && (evenIfFailed || problem.isEmpty()));
  }

  private void complete(NodeId incarnation, List<Member> archiving) {
    try {
      completion.run(archiving);
      complete = incarnation;
      problem = Optional.empty();
    } catch (Exception failed) {
      String message = DatabaseLog.LOG.childrenMissing(String.valueOf(failed.getMessage()));
      problem = Optional.of(Problems.following(
          problem.orElse(null), "store-mixed", message, 1, DatabaseLog.LOG::error));
    }
  }

  private void awaitCompletion() {
    State now = state.get();
    if (now.mayLackWrites()) {
      reload.ifPresent(stored -> stored.await(now.id()));
    }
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
      throw new StateUnavailableException(
          problem.map(Problem::message).orElseGet(DatabaseLog.LOG::stillRejoining));
    }
  }

  private boolean isComplete() {
    return state.get().self().id().equals(complete);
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
