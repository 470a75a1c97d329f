package io.supervised.engine.cluster.arbiter;

import io.supervised.engine.base.database.DatabaseLog;
import io.supervised.engine.base.database.DatabaseRole;
import io.supervised.engine.base.database.SharedDatabase;
import io.supervised.engine.base.database.SqlErrors;
import io.supervised.engine.base.problem.Problems;
import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.cluster.peer.Inquiry;
import io.supervised.engine.cluster.peer.PeerNetwork;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.problem.Problem;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;

/**
 * Proves that this node and the others use the same databases: one node commits a new mark, and the other must find it. An
 * identifier that is stored permanently would not do, because a dump copies it.
 *
 * <p>A node answers before it asks, so of two nodes that start together, at least one asks the other.
 *
 * <p>Nodes with and without the store's database can form a cluster, unless that database has the only copy of passivated children. Thread-safe.
 */
public final class DatabaseProof implements Inquiry.Responder, AutoCloseable {

  /** The period of {@link #review}. */
  public static final Duration REVIEW_INTERVAL = Duration.ofSeconds(5);

  private static final Backoff RETRY = Backoff.fixed(250);
  private static final Duration REQUIRED_LIMIT = Duration.ofSeconds(10);

  /** After that, the data grid has dropped a frozen node, and the silent address is that of a host that is off. */
  private static final int LEASES_FOR_SILENT_NODES = 3;

  /** The key of the question whether the store's database {@linkplain SharedDatabase#isSoleCopy has the only copy}, and of its answer. */
  private static final String SOLE_COPY = "sole-copy";

  private final String name;
  private final List<SharedDatabase> databases;
  private final PeerNetwork network;
  private final Duration lease;
  private final ExecutorService threads;
  private final AtomicBoolean reviewing = new AtomicBoolean();

  /** The nodes that share all databases with this one, or whose release cannot prove it. */
  private final Set<NodeId> settled = ConcurrentHashMap.newKeySet();

  /** The roles in which a node that has passed its own proof has found a mark. Used by the starting thread only. */
  private final Set<DatabaseRole> confirmed = EnumSet.noneOf(DatabaseRole.class);

  private volatile boolean passed;
  private volatile Optional<Problem> problem = Optional.empty();

  public DatabaseProof(
      String name, List<SharedDatabase> databases, PeerNetwork network, Duration lease) {
    this.name = name;
    this.databases = databases;
    this.network = network;
    this.lease = lease;
    this.threads =
        Executors.newCachedThreadPool(DaemonThreads.factory("supervised-" + name + "-proof"));
  }

  @Override
  public Map<String, String> answer(NodeId requester, Map<String, String> marks) {
    if (marks.containsKey(SOLE_COPY)) {
      return Map.of(SOLE_COPY, String.valueOf(mayHaveSoleCopy()), ProofRound.NODE, name);
    }
    Map<String, String> answer = new HashMap<>();
    for (SharedDatabase database : databases) {
      String mark = marks.get(database.role().name());
      if (mark != null) {
        answer.put(database.role().name(), lookFor(mark, database));
      }
    }
    if (answer.values().stream().allMatch(ProofRound.FOUND::equals)) {
      settled.add(requester);
    }
    answer.put(ProofRound.NODE, name);
    answer.put(ProofRound.PASSED, String.valueOf(passed));
    return Collections.unmodifiableMap(answer);
  }

  private String lookFor(String mark, SharedDatabase database) {
    try {
      return database.hasMark(mark, limit(database)) ? ProofRound.FOUND : ProofRound.MISSING;
    } catch (Exception failed) {
      return SqlErrors.describe(failed);
    }
  }

  /** True if the database does not answer. */
  private boolean mayHaveSoleCopy() {
    try {
      for (SharedDatabase database : databases) {
        if (database.isSoleCopy(limit(database))) {
          return true;
        }
      }
      return false;
    } catch (Exception failed) {
      DatabaseLog.LOG.debug("the marker of the table was not read", failed);
      return true;
    }
  }

  /**
   * For a node without the store's database: asks every node that this one knows of whether the cluster depends on it.
   *
   * @throws io.supervised.StartupException if one says so
   */
  public void requireNoSoleCopy() throws InterruptedException {
    for (Inquiry.Reply reply : askForSoleCopy(network.others())) {
      if (Boolean.parseBoolean(reply.answer().get(SOLE_COPY))) {
        throw DatabaseLog.LOG.tableRequired(String.valueOf(reply.answer().get(ProofRound.NODE)));
      }
    }
  }

  /** The same for members that use the database with {@code refuse}. Each must deny it. */
  public void requireNoSoleCopy(List<Member> strict) throws InterruptedException {
    List<Inquiry.Reply> replies =
        askForSoleCopy(strict.stream().map(Member::address).toList());
    for (int i = 0; i < replies.size(); i++) {
      if (!"false".equals(replies.get(i).answer().get(SOLE_COPY))) {
        throw DatabaseLog.LOG.tableRequired(strict.get(i).name());
      }
    }
  }

  private List<Inquiry.Reply> askForSoleCopy(List<Address> addresses) throws InterruptedException {
    return network.inquire(addresses, () -> Map.of(SOLE_COPY, ""));
  }

  /** A slow tie-breaker must not delay a start for long. */
  private Duration limit(SharedDatabase database) {
    return database.role().isRequired() ? REQUIRED_LIMIT : lease;
  }

  /**
   * Asks every node that this one knows of. To be called before the node reads or changes the cluster's data.
   *
   * @param gridSize the number of nodes in the data grid, including this one
   * @throws io.supervised.StartupException if a database differs, or a required one cannot be compared within the timeout
   */
  public void beforeJoin(Duration timeout, IntSupplier gridSize) throws InterruptedException {
    prove(network.others(), timeout, gridSize);
    passed = true;
  }

  /** As {@link #beforeJoin}, for the members that were unreachable or unknown then. */
  public void afterJoin(Duration timeout, List<Member> others) throws InterruptedException {
    prove(unsettled(others), timeout, () -> 1);
  }

  private void prove(Collection<Address> addresses, Duration timeout, IntSupplier gridSize)
      throws InterruptedException {
    long begun = System.nanoTime();
    while (!databases.isEmpty()) {
      ProofRound round = ask(addresses);
      confirmed.addAll(round.confirmed());
      List<String> differences = round.differences(confirmed);
      if (!differences.isEmpty()) {
        throw DatabaseLog.LOG.refused(String.join("; ", differences));
      }
      // a member that shares the database keeps such a node out, which is then only trying to start
      if (!confirmed.contains(DatabaseRole.STORE)
          && !round.withoutStore().isEmpty()
          && mayHaveSoleCopy()) {
        throw DatabaseLog.LOG.tableIgnored(round.withoutStore().get(0));
      }
      if (!round.requiredWriteFailures().isEmpty()) {
        throw DatabaseLog.LOG.unproven(String.join("; ", round.requiredWriteFailures()));
      }
      Duration waited = Duration.ofNanos(System.nanoTime() - begun);
      List<String> readFailures = round.requiredReadFailures(confirmed);
      if (!readFailures.isEmpty() && waited.compareTo(timeout) >= 0) {
        throw DatabaseLog.LOG.unproven(String.join("; ", readFailures));
      }
      boolean awaitsSilentNode = confirmed.size() < databases.size()
          && round.mayHaveMissed(gridSize.getAsInt() - 1)
          && waited.compareTo(lease.multipliedBy(LEASES_FOR_SILENT_NODES)) < 0;
      if (readFailures.isEmpty() && !awaitsSilentNode) {
        return;
      }
      TimeUnit.MILLISECONDS.sleep(RETRY.millis());
    }
  }

  private ProofRound ask(Collection<Address> addresses) throws InterruptedException {
    ProofRound round = new ProofRound(databases, this::limit);
    round.ask(addresses, network);
    settled.addAll(round.settled());
    return round;
  }

  private List<Address> unsettled(List<Member> others) {
    return others.stream()
        .filter(member -> !settled.contains(member.id()))
        .map(Member::address)
        .toList();
  }

  /** Repeats the proof with the members for which it has not succeeded yet, and reports a difference. Returns at once. */
  public void review(List<Member> others) {
    settled.retainAll(others.stream().map(Member::id).toList());
    List<Address> open = databases.isEmpty() ? List.of() : unsettled(others);
    if (open.isEmpty()) {
      problem = Optional.empty();
    } else if (reviewing.compareAndSet(false, true)) {
      threads.execute(() -> {
        try {
          report(ask(open).differences(Set.of()));
        } catch (InterruptedException closed) {
          Thread.currentThread().interrupt();
        } finally {
          reviewing.set(false);
        }
      });
    }
  }

  /** A round without a difference may have had no answer, so only {@link #review} ends the problem. */
  private void report(List<String> differences) {
    if (differences.isEmpty()) {
      return;
    }
    String message = DatabaseLog.LOG.notShared(String.join("; ", differences));
    problem = Optional.of(Problems.following(
        problem.orElse(null), "database-not-shared", message, 1, DatabaseLog.LOG::error));
  }

  /** Present while a member uses another database. */
  public Optional<Problem> problem() {
    return problem;
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
