package io.supervised.engine.registry.replica;

import io.supervised.engine.base.wire.FrameChannel;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.replica.DirectWrites.Topology;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** Three owners of all keys, connected by a queue. The first is the holder. Each can hand its entries to a fourth node, as a state transfer does. */
final class SimulatedOwners {
  static final List<UUID> IDS = List.of(new UUID(0, 0), new UUID(0, 1), new UUID(0, 2));
  private static final Topology FIRST = new Topology(1, IDS, key -> IDS, true);

  final List<Owner> owners = IDS.stream().map(Owner::new).toList();
  final Queue<Runnable> network = new ConcurrentLinkedQueue<>();
  final Queue<Runnable> timers = new ConcurrentLinkedQueue<>();
  volatile int bytesSent;

  volatile Set<UUID> withoutObservers = Set.of();

  /** Runs before each access of a write to an owner. */
  Runnable onStep = () -> {};

  /** The mutant: an owner that looks at its topology only before it applies a write. */
  boolean checksOnlyBefore;

  Owner holder() {
    return owners.get(0);
  }

  void deliverAll() {
    for (Runnable next = network.poll(); next != null; next = network.poll()) {
      next.run();
    }
  }

  final class Owner implements DirectWrites.Replica, FrameChannel {
    final UUID id;
    final DirectWrites writes;
    final Map<String, byte[]> entries = new ConcurrentHashMap<>();
    final Queue<Runnable> unjournaled = new ArrayDeque<>();
    boolean journalIsSlow;
    volatile @Nullable Topology topology = FIRST;
    private volatile boolean applied;

    Owner(UUID id) {
      this.id = id;
      this.writes = new DirectWrites(
          id,
          () -> withoutObservers,
          this,
          (millis, task) -> timers.add(task),
          Runnable::run,
          () -> {});
      writes.attach(this);
    }

    /** Installs a topology with a new owner, and returns the entries that it transfers to that owner. */
    Map<String, byte[]> transfer() {
      topology = null;
      return new HashMap<>(entries);
    }

    @Override
    public @Nullable Topology topology() {
      onStep.run();
      return checksOnlyBefore && applied ? FIRST : topology;
    }

    @Override
    public int segmentOf(String key) {
      return 0;
    }

    @Override
    public byte @Nullable [] get(int segment, String key) {
      onStep.run();
      return entries.get(key);
    }

    @Override
    public void putIfNewer(int segment, String key, byte[] entry) {
      onStep.run();
      entries.merge(
          key, entry, (present, next) -> EntryCodec.isNewer(present, next) ? present : next);
      applied = true;
    }

    @Override
    public void journal(String key, byte[] entry, Runnable done) {
      onStep.run();
      if (journalIsSlow) {
        unjournaled.add(done);
      } else {
        done.run();
      }
    }

    @Override
    public void remove(String key, byte[] expected, Runnable done) {
      onStep.run();
      entries.remove(key, expected);
      done.run();
    }

    @Override
    @SuppressWarnings("NonAtomicVolatileUpdate") // read only by tests with one thread
    public boolean send(UUID to, byte[] frame) {
      onStep.run();
      bytesSent += frame.length;
      return network.add(
          () -> owners.get(IDS.indexOf(to)).writes.receive(id, frame, 0, frame.length));
    }
  }
}
