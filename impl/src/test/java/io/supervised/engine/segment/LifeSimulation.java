package io.supervised.engine.segment;

import static java.util.Objects.requireNonNull;

import io.supervised.Restart;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.history.OperationIds;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.StartOrder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The entities of one id, in a segment with two owners. The owners receive the writes of a holder in order, but not at the same time, and a holder
 * that fails leaves each of them with another part. The next holder reads the entry and the state from any owner.
 */
final class LifeSimulation {
  static final String CHILD = "order/1";

  /** The rule that a run lacks. */
  enum Mutant {
    NONE,
    /** An instance takes calls before all owners have its entry. */
    CALLS_BEFORE_ENTRY,
    /** An activation takes a mark for an ordinary empty state. */
    IGNORES_MARK,
    /** A repeated deletion does not consider that a holder may have completed it. */
    REPEATS_BLINDLY
  }

  /** The copies of one owner, and the writes on their way to it. */
  static final class Owner {
    final Queue<Runnable> incoming = new ArrayDeque<>();

    @Nullable
    ChildEntry entry;

    @Nullable
    ChildEntry state;
  }

  final Random random;
  final Mutant mutant;
  final List<Owner> owners = List.of(new Owner(), new Owner());
  final List<String> violations = new ArrayList<>();

  /** The number of acknowledged calls of each entity, by its start operation. */
  final Map<UUID, Integer> acknowledged = new HashMap<>();

  int writes;
  boolean startsFail;

  private final List<Runnable> events = new ArrayList<>();
  private final Set<UUID> victims = new HashSet<>();
  private SimulatedEntityHolder holder;
  private long grants = 1;
  private @Nullable UUID deletion;
  private boolean deleting;

  LifeSimulation(Random random, Mutant mutant) {
    this.random = random;
    this.mutant = mutant;
    this.holder = new SimulatedEntityHolder(grants, this);
    holder.supervisor.open();
  }

  void later(Runnable event) {
    events.add(event);
  }

  Owner anyOwner() {
    return owners.get(random.nextInt(owners.size()));
  }

  /** Runs an event or delivers a write; false if there is neither. */
  boolean step() {
    List<Owner> waiting =
        owners.stream().filter(owner -> !owner.incoming.isEmpty()).toList();
    if (events.isEmpty() && waiting.isEmpty()) {
      return false;
    }
    int next = random.nextInt(events.size() + waiting.size());
    (next < waiting.size()
            ? waiting.get(next).incoming.remove()
            : events.remove(next - waiting.size()))
        .run();
    return true;
  }

  void settle() {
    for (int step = 0; step(); step++) {
      if (step > 10_000) {
        throw new AssertionError("the simulation does not come to rest");
      }
    }
    if (holder.isWanted() && !holder.isActive() && !holder.isGivenUp()) {
      violations.add("an entity exists and does not run");
    }
  }

  /** Calls the entity, or starts one. */
  void call() {
    if (holder.isActive()) {
      holder.call();
    } else if (!holder.isWanted()) {
      UUID start = OperationIds.firstCall(newOperation());
      var _ = holder
          .registrar()
          .startOne(new StartOrder(CHILD, start, SampleEntries.spec("", Restart.PERMANENT)));
    }
  }

  private UUID newOperation() {
    return new UUID(random.nextLong() | 0xF000L, random.nextLong()); // of no version with a meaning
  }

  /** Sends a deletion, or repeats the last one if its outcome is open. */
  void delete() {
    if (deleting) {
      return;
    }
    boolean repeats = deletion != null;
    if (!repeats) {
      deletion = newOperation();
      victims.clear();
    }
    UUID operation = requireNonNull(deletion);
    ChildEntry before = holder.isWanted() ? holder.supervisor.known(CHILD) : null;
    deleting = true;
    var _ = (repeats && mutant != Mutant.REPEATS_BLINDLY
            ? holder.registrar().terminateAgain(CHILD, operation, true)
            : holder.registrar().terminate(CHILD, operation, true))
        .thenAccept(reply -> {
          deleting = false;
          deletion = reply.kind() == Kind.UNSETTLED ? operation : null;
        });
    if (before != null
        && !holder.isWanted()
        && acknowledged.containsKey(before.desired().startId())) {
      victims.add(before.desired().startId());
    }
    if (victims.size() > 1) {
      violations.add("one deletion has removed two entities");
    }
  }

  /** Closes the segment, and opens it again under the same grant. */
  void expireLease() {
    holder.expireLease();
  }

  void kill() {
    for (Owner owner : owners) {
      for (int arriving = random.nextInt(owner.incoming.size() + 1); arriving > 0; arriving--) {
        owner.incoming.remove().run();
      }
      owner.incoming.clear();
    }
    events.clear();
    deleting = false;
    holder = new SimulatedEntityHolder(++grants, this);
    holder.supervisor.open();
  }
}
