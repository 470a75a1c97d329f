package io.supervised.engine.feature.unit;

import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.base.thread.Batch;
import io.supervised.engine.base.thread.Futures;
import io.supervised.engine.child.commit.CallerTransaction;
import io.supervised.engine.child.executor.ChildThreads;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.unit.OpenUnit;
import io.supervised.engine.child.unit.UnitConflictException;
import io.supervised.engine.child.unit.UnitRequest;
import io.supervised.engine.child.unit.UnitRequest.Kind;
import io.supervised.engine.child.unit.Verdict;
import io.supervised.engine.feature.unique.Claim;
import io.supervised.engine.feature.unique.ClaimCluster;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The services that the units of work of one node share: transport, timers and counters. Thread-safe. */
public final class NodeUnits {

  private static final long SWEEP_MILLIS = 100;

  /** With this many commits in one sweep, saving a write for each matters more than an early passivation. */
  private static final long BUSY_COMMITS = 5;

  /** Carries requests to entities, wherever they are. */
  public interface Transport {

    /**
     * Makes one attempt, and fails as a call does. Never creates the entity. The stage may complete on a thread that
     * must not block.
     */
    CompletionStage<Verdict> send(String entity, UnitRequest request);

    /** The deadline of a method, in nanoseconds. */
    long deadlineNanos(Class<?> bean, Method method);
  }

  /**
   * The attempts that this node has coordinated or, for an ordinary bean, begun.
   *
   * @param aborts the units that an exception has rolled back
   * @param conflicts the attempts that were rolled back to be repeated
   */
  public record Counts(long commits, long aborts, long conflicts) {}

  private final ChildThreads threads;
  private final Set<ChildUnits> busy = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean sweeping = new AtomicBoolean();
  private final LongAdder commits = new LongAdder();
  private final LongAdder aborts = new LongAdder();
  private final LongAdder conflicts = new LongAdder();
  private final Contention contention = new Contention();
  private final CostlyLookups costlyLookups = new CostlyLookups();
  private final Transport transport;
  private final EntityRecords records;
  private final ClaimCluster claims;

  private final FormatGate formats;
  private final BooleanSupplier repeatsUnits;
  private final Supplier<Optional<CallerTransaction>> transaction;

  /** Whether an entity can run on both sides of a network partition. */
  private final boolean severalOwners;

  private volatile long commitsAtSweep;

  NodeUnits(
      ChildThreads threads,
      Transport transport,
      EntityRecords records,
      ClaimCluster claims,
      FormatGate formats,
      BooleanSupplier repeatsUnits,
      Supplier<Optional<CallerTransaction>> transaction,
      boolean severalOwners) {
    this.threads = threads;
    this.transport = transport;
    this.records = records;
    this.claims = claims;

    this.formats = formats;
    this.repeatsUnits = repeatsUnits;
    this.transaction = transaction;

    this.severalOwners = severalOwners;
  }

  Contention contention() {
    return contention;
  }

  CostlyLookups costlyLookups() {
    return costlyLookups;
  }

  EntityRecords records() {
    return records;
  }

  FormatGate formats() {
    return formats;
  }

  /** Whether a test wants each repeatable unit to be repeated once. */
  boolean repeatsUnits() {
    return repeatsUnits.getAsBoolean();
  }

  /** The JTA transaction of this thread, unless it has ended. */
  public Optional<CallerTransaction> transaction() {
    return transaction.get().filter(open -> open.state() != CallerTransaction.State.ENDED);
  }

  ClaimCluster claims() {
    return claims;
  }

  /**
   * Whether the owner of a claim has replicated the outcome of its attempt, or no longer exists. The stage never fails.
   */
  public CompletionStage<Boolean> hasEnded(Claim claim) {
    return send(claim.owner(), new UnitRequest(Kind.ASK, claim.attempt()))
        .thenApply(verdict -> verdict != Verdict.UNDECIDED);
  }

  void checkAvailable() {
    if (severalOwners) {
      throw new IllegalStateException(UnitLog.LOG.needsSingleOwner());
    }
  }

  long deadlineNanos(Class<?> bean, Method method) {
    return transport.deadlineNanos(bean, method);
  }

  /** The stage never fails. */
  CompletionStage<Verdict> send(String entity, UnitRequest request) {
    return transport.send(entity, request).exceptionally(thrown -> {
      Throwable failure = Futures.unwrap(thrown);
      UnitLog.LOG.debugf(failure, "entity '%s' has not answered %s", entity, request.kind());
      if (failure instanceof NoSuchChildException) {
        return request.ifAbsent();
      }
      return failure instanceof NotExecutedException ? request.ifRefused() : Verdict.UNDECIDED;
    });
  }

  /** Releases entities without waiting for them. One that misses the request asks its coordinator. */
  void abort(UnitId id, List<String> entities) {
    entities.forEach(entity -> {
      var _ = send(entity, new UnitRequest(Kind.ABORT, id));
    });
  }

  /** Runs a task that does not block, outside the locks of the current thread. */
  void execute(Runnable task) {
    if (!Batch.runAtEnd(task)) {
      threads.callbacks().execute(task);
    }
  }

  /** Runs a task after a pause; false if the node has stopped. */
  boolean later(Runnable task) {
    return threads.trySchedule(() -> threads.callbacks().execute(task), SWEEP_MILLIS) != null;
  }

  /** Runs a task that does not block after some milliseconds; null if the node has stopped. */
  @Nullable
  Future<?> schedule(long millis, Runnable task) {
    return threads.trySchedule(task, millis);
  }

  /** One timer serves all entities, because most units end long before it is due. */
  void watch(ChildUnits entity) {
    busy.add(entity);
    sweepLater();
  }

  private void sweepLater() {
    if (!sweeping.get() && !busy.isEmpty() && sweeping.compareAndSet(false, true)) {
      var _ = later(this::sweep);
    }
  }

  private void sweep() {
    long before = commitsAtSweep;
    commitsAtSweep = commits.sum();
    boolean mayLinger = commitsAtSweep - before >= BUSY_COMMITS;
    try {
      for (ChildUnits entity : List.copyOf(busy)) {
        if (!entity.sweep(mayLinger) && busy.remove(entity) && entity.sweep(mayLinger)) {
          busy.add(entity); // a unit has begun meanwhile
        }
      }
    } finally {
      sweeping.set(false);
      sweepLater();
    }
  }

  /** The units that have not ended at the entities of this node. */
  public List<OpenUnit> open() {
    return busy.stream().flatMap(ChildUnits::open).toList();
  }

  void countCommit() {
    commits.increment();
  }

  void countAbort(@Nullable Throwable cause) {
    (cause instanceof UnitConflictException ? conflicts : aborts).increment();
  }

  public Counts counts() {
    return new Counts(commits.sum(), aborts.sum(), conflicts.sum());
  }
}
