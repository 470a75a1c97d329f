package io.supervised.engine.feature.unit;

import io.supervised.ClusterNode;
import io.supervised.StopReason;
import io.supervised.Token;
import io.supervised.engine.base.thread.Batch;
import io.supervised.engine.child.ChildPlan;
import io.supervised.engine.child.KeptSchedule;
import io.supervised.engine.child.MailboxTask;
import io.supervised.engine.child.activation.ActivationOutcome;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.activation.PlainListener;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.entity.EntityRecord;
import io.supervised.engine.child.entity.Observation;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.ledger.UnitFacts;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.state.PlainWriter;
import io.supervised.engine.child.state.StateRevisions;
import io.supervised.engine.child.state.StateRevisions.Revision;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.child.unit.UnitRequest;
import io.supervised.engine.child.unit.Verdict;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.feature.unit.UnitHistory.Invariant;
import io.supervised.engine.feature.unit.UnitSimulation.Mutant;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The replicas and the segment of one entity. Each activation has a node of its own. A replaced activation can
 * continue, and an unacknowledged write can reappear until a later one is acknowledged.
 */
final class SimulatedEntity {

  private static final ClusterNode NODE = new ClusterNode("simulated", new UUID(0, 1));

  /** An empty record stands for a tombstone. */
  private record Stored(long version, Snapshot record) {}

  final String name;

  private final UnitSimulation world;
  private final List<Activation> reachable = new ArrayList<>();

  /** Newer than the acknowledged record, and on some replica. */
  private final List<Stored> strays = new ArrayList<>();

  private Stored acknowledged = new Stored(0, Snapshot.NONE);
  private Activation newest;
  private long starts;

  SimulatedEntity(String name, UnitSimulation world) {
    this.name = name;
    this.world = world;
  }

  /** Starts an activation, while the previous one continues without knowing. */
  void start() {
    newest = new Activation(
        strays.isEmpty() || world.time.random.nextBoolean()
            ? acknowledged
            : world.time.pick(strays));
    reachable.add(newest);
    newest.start();
  }

  /** Stops the newest activation gracefully. The next one follows its end. */
  void restart() {
    newest.stop();
  }

  /** Kills the nodes of all activations but the newest. */
  void killReplaced() {
    List.copyOf(reachable).stream().filter(each -> each != newest).forEach(Activation::kill);
  }

  void killAll() {
    List.copyOf(reachable).forEach(Activation::kill);
  }

  /** The activation that the next message reaches; empty if that one does not run. */
  Optional<Activation> route() {
    return reachable.isEmpty()
        ? Optional.empty()
        : Optional.of(world.time.pick(reachable)).filter(each -> each.child.isRunning());
  }

  boolean mayHaveDecided(UnitId id) {
    return strays.stream().anyMatch(stray -> Ledger.unitsOf(stray.record()).hasDecided(id));
  }

  /** The record with which an absent entity has fenced is no lock. */
  boolean isAtRest() {
    return newest.child.idleness().idleSince().isPresent()
        && (Ledger.unitsOf(acknowledged.record()).isEmpty()
            || EntityRecord.of(acknowledged.record()) == EntityRecord.NONE);
  }

  private WriteOutcome store(Activation writer, Stored write) {
    if (writer != newest || world.fails(15)) {
      if (write.version() > acknowledged.version()) {
        strays.add(write);
      }
      return WriteOutcome.LEASE_LOST;
    }
    UnitFacts.Intent before = Ledger.unitsOf(acknowledged.record()).intent();
    acknowledged = write;
    strays.removeIf(stray -> stray.version() < write.version());
    world.history.acknowledged(
        name, write.record(), id -> world.entity(id.coordinator()).mayHaveDecided(id), before);
    return WriteOutcome.REPLICATED;
  }

  final class Activation implements PlainWriter, PlainListener {
    final SimulatedNode node = new SimulatedNode(world, this);
    LiveChild child;

    private final Token token = new Token(1, "simulated", 1, ++starts);
    private final Snapshot restored;

    // Writes arrive in order, and so do their outcomes.
    private final Deque<Runnable> writes = new ArrayDeque<>();
    private final Deque<Runnable> outcomes = new ArrayDeque<>();

    private long version = starts << 32;
    private boolean terminated;
    private boolean receivingRequest;
    private boolean fenced;
    private final StateRevisions revisions = new StateRevisions();
    private Snapshot lastRecord;

    /** Null while the record is only restored. */
    private CompletableFuture<WriteOutcome> lastWrite;

    private Activation(Stored restored) {
      this.restored = restored.record();
      this.lastRecord = this.restored;
    }

    /** Answers as a registrar does, which needs the lease, and first writes a record that is not acknowledged. */
    CompletionStage<Optional<Observation>> observe(boolean withState) {
      if (this != newest || terminated) {
        return CompletableFuture.completedStage(Optional.empty());
      } else if (lastWrite == null || !lastWrite.getNow(WriteOutcome.REPLICATED).isSafe()) {
        var _ = write(lastRecord, false);
      }
      Revision revision = revisions.current(token);
      boolean exists = EntityRecord.of(lastRecord) != EntityRecord.NONE;
      Observation seen = Observation.of(
          exists,
          startId(),
          exists && world.mutant == Mutant.UNSEEN_INTENT ? Ledger.strip(lastRecord) : lastRecord,
          world.mutant == Mutant.UNSEEN_COORDINATOR
              ? new Revision(revision.version(), null)
              : revision,
          withState);
      return lastWrite.thenApply(outcome -> Optional.of(seen).filter(any -> outcome.isSafe()));
    }

    @Override
    public StateRevisions revisions() {
      return revisions;
    }

    private void start() {
      SupervisedBean bean = Journal.bean(() -> new Journal(node, world.history));
      node.host.start(
          new ChildPlan(
              name,
              "",
              0,
              bean,
              0,
              List::of,
              Duration.ofDays(1),
              this,
              Map::of,
              true,
              Long.MAX_VALUE,
              -1,
              KeptSchedule.NONE),
          token,
          NODE);
    }

    private void stop() {
      node.host.stop(name, token, StopReason.RESTART);
    }

    private void kill() {
      node.alive = false;
      reachable.remove(this);
      stop();
    }

    CompletionStage<Verdict> receive(UnitRequest request) {
      if (world.mutant == Mutant.ORDINARY_ROUTE) {
        return MailboxTask.submit(child, () -> settle(request))
            .result()
            .thenCompose(run -> run.orElseGet(Verdict.UNDECIDED::now));
      }
      AtomicReference<CompletionStage<Verdict>> verdict = new AtomicReference<>();
      Batch.run(() -> verdict.set(settle(request))); // as the reader of a socket does
      return verdict.get();
    }

    private CompletionStage<Verdict> settle(UnitRequest request) {
      receivingRequest = true;
      try {
        return child.calls().request(request.text()).thenApply(Verdict::valueOf);
      } finally {
        receivingRequest = false;
      }
    }

    @Override
    public Snapshot open() {
      return restored;
    }

    @Override
    public boolean hasOwnRecord() {
      return !restored.isNone();
    }

    @Override
    public CompletionStage<WriteOutcome> write(Snapshot state, boolean changed) {
      boolean isFence = receivingRequest; // any other write of a request waits for the turn
      if (isFence
          && (world.mutant == Mutant.NO_FENCE
              || (world.mutant == Mutant.EARLIER_FENCE && fenced))) {
        return WriteOutcome.REPLICATED.completed();
      }
      Stored write = new Stored(++version, state);
      boolean sent = node.alive && !terminated;
      CompletableFuture<WriteOutcome> result = new CompletableFuture<>();
      revisions.written(lastRecord, state);
      lastRecord = state;
      lastWrite = result;
      inOrder(writes, () -> {
        WriteOutcome outcome = sent ? store(this, write) : WriteOutcome.ACTIVATION_ENDED;
        inOrder(outcomes, () -> {
          fenced |= isFence && outcome.isSafe();
          node.hasFailedWrite |= !outcome.isSafe();
          result.complete(outcome);
        });
      });
      return result;
    }

    private void inOrder(Deque<Runnable> queue, Runnable step) {
      queue.add(step);
      world.time.after(world.latency(), () -> queue.remove().run());
    }

    @Override
    public CompletionStage<Boolean> terminate(LiveChild uncreated) {
      CompletionStage<WriteOutcome> tombstone = write(Snapshot.NONE, true);
      terminated = true;
      stop();
      return tombstone.thenApply(WriteOutcome::isSafe);
    }

    @Override
    public void starting(LiveChild live) {
      child = live;
    }

    @Override
    public void started(LiveChild live) {
      // Messages ask whether the child runs.
    }

    @Override
    public CompletionStage<Boolean> tick(LiveChild live, String method, Instant time) {
      throw new AssertionError("a journal has no cron method");
    }

    @Override
    public void ended(LiveChild live, ActivationOutcome ending) {
      world.history.check(
          Invariant.PROGRESS,
          ending.cause() == null,
          () -> name + " has crashed with " + ending.cause());
      inOrder(writes, () -> {
        if (reachable.remove(this) && this == newest) {
          SimulatedEntity.this.start();
        }
      });
    }
  }
}
