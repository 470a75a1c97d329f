package io.supervised.engine.registry.replica;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.base.wire.FrameChannel;
import io.supervised.engine.base.wire.SendQueue;
import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.base.wire.WireOutput;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.RegistryLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends a state straight to the owners of its segment while the topology of the data grid is stable.
 *
 * <p>An owner applies the state unless it has a newer one, and confirms it only if its topology is the sender's both before and afterwards.
 * Any state transfer from that owner begins later, and so includes the state. Without the confirmation of every owner, the holder repeats
 * the write through the data grid. Thread-safe; no method blocks.
 */
public final class DirectWrites implements FrameChannel.Receiver {
  /** A smaller state is sent as quickly as its delta. */
  private static final int MIN_DELTA_BYTES = 4_096;

  private static final long SWEEP_MILLIS = 1_000;
  private static final int HEADER_BYTES = 1 + 2 * Long.BYTES + Short.BYTES + Integer.BYTES;

  private static final int WHOLE = 1;
  private static final int DELTA = 2;
  private static final int CONFIRMED = 3;
  private static final int REFUSED = 4;

  /** This node's entries in the data grid. Thread-safe; no method blocks. */
  public interface Replica {
    /** Null while entries move between nodes, and unless the data grid runs. */
    @Nullable
    Topology stableTopology();

    byte @Nullable [] get(String key);

    /** Writes a state, unless a newer one is present or this node has no copy of its segment. */
    void putIfNewer(String key, byte[] entry);

    /** Runs {@code done} once a store that belongs to this node has the entry, or is failing. */
    void journal(String key, byte[] entry, Runnable done);
  }

  /**
   * The owners of the keys at one time.
   *
   * @param id differs for topologies that differ
   */
  public record Topology(long id, Function<String, List<UUID>> owners) {}

  /** Receives the outcome of a write, once. Must not block. */
  @FunctionalInterface
  public interface Outcome {
    /** If the write is not {@code confirmed}, any of the owners may have it. */
    void ended(boolean confirmed);
  }

  private final UUID self;
  private final Scheduler scheduler;
  private final Function<UUID, SendQueue> newQueue;
  private final Map<UUID, SendQueue> queues = new ConcurrentHashMap<>();
  private final Map<Long, Write> inFlight = new ConcurrentHashMap<>();
  private final AtomicBoolean sweepScheduled = new AtomicBoolean();
  private final Runnable unconfirmed;

  /** A node that restarts on the application's channel has the same address, and must not accept replies to its predecessor. */
  private final AtomicLong ids = new AtomicLong(System.nanoTime());

  private volatile @Nullable Replica replica;

  /**
   * Refuses all writes until {@link #attach}.
   *
   * @param self this node's address in the data grid
   * @param senders runs tasks that may block on another node
   * @param unconfirmed runs for each write that ends without a confirmation
   */
  public DirectWrites(
      UUID self,
      FrameChannel channel,
      Scheduler scheduler,
      Executor senders,
      Runnable unconfirmed) {
    this.self = self;
    this.unconfirmed = unconfirmed;
    this.scheduler = scheduler;
    this.newQueue = to -> new SendQueue(channel, senders, to);
  }

  public void attach(Replica local) {
    replica = local;
  }

  /** Confirms no further write, so that the entries that this node hands off include all confirmed ones. */
  public void close() {
    replica = null;
    topologyChanged();
  }

  /** Ends the writes in flight, whose owners may never reply. */
  public void topologyChanged() {
    queues.clear();
    inFlight.keySet().forEach(this::fail);
  }

  // ---- at the holder

  /** Starts a write; false if it must go through the data grid, in which case {@code outcome} is not called. */
  public boolean write(String key, byte[] entry, Outcome outcome) {
    Replica local = replica;
    Topology topology = local == null ? null : local.stableTopology();
    if (local == null || topology == null) {
      return false;
    }
    List<UUID> owners = topology.owners().apply(key);
    long id = ids.incrementAndGet();
    byte[] base = entry.length < MIN_DELTA_BYTES ? null : local.get(key);
    Optional<byte[]> delta = base == null ? Optional.empty() : BinaryDelta.between(base, entry);
    byte[] frame =
        request(delta.isPresent() ? DELTA : WHOLE, id, topology, key, delta.orElse(entry));
    inFlight.put(id, new Write(owners, outcome));
    scheduleSweep();
    for (UUID owner : owners) {
      if (!owner.equals(self) && (queue(owner).isFull() || !queue(owner).send(frame))) {
        fail(id);
      }
    }
    if (owners.contains(self)) {
      apply(topology.id(), key, () -> entry, confirmed -> onReply(self, id, confirmed));
    }
    return true;
  }

  private static byte[] request(int kind, long id, Topology topology, String key, byte[] content) {
    WireOutput out = new WireOutput(HEADER_BYTES + key.length() + 1 + content.length);
    out.writeByte(kind);
    out.writeLong(id);
    out.writeLong(topology.id());
    out.writeUTF(key);
    out.writeBytes(content);
    return out.toByteArray();
  }

  private void onReply(UUID owner, long id, boolean confirmed) {
    Write write = inFlight.get(id);
    if (!confirmed) {
      fail(id);
    } else if (write != null && write.confirm(owner) && inFlight.remove(id) != null) {
      write.outcome.ended(true);
    }
  }

  private void fail(long id) {
    Write write = inFlight.remove(id);
    if (write != null) {
      unconfirmed.run();
      write.outcome.ended(false);
    }
  }

  private void scheduleSweep() {
    if (!sweepScheduled.get() && sweepScheduled.compareAndSet(false, true)) {
      long last = ids.get();
      scheduler.after(SWEEP_MILLIS, () -> sweep(last));
    }
  }

  /** A frame is lost if its connection is reset, so a write waits for at most two sweeps. */
  private void sweep(long last) {
    sweepScheduled.set(false);
    inFlight.keySet().stream().filter(id -> id - last <= 0).forEach(this::fail);
    if (!inFlight.isEmpty()) {
      scheduleSweep();
    }
  }

  private static final class Write {
    private final List<UUID> missing;
    private final Outcome outcome;

    Write(List<UUID> owners, Outcome outcome) {
      this.missing = new ArrayList<>(owners);
      this.outcome = outcome;
    }

    /** Returns whether all owners have confirmed. */
    synchronized boolean confirm(UUID owner) {
      return missing.remove(owner) && missing.isEmpty();
    }
  }

  // ---- at an owner

  @Override
  public void receive(UUID from, byte[] bytes, int offset, int length) {
    SendQueue.unpack(from, bytes, offset, length, this::receiveFrame);
  }

  @Override
  public boolean mayBlock() {
    return false;
  }

  private void receiveFrame(UUID from, byte[] bytes, int offset, int length) {
    try {
      WireInput in = new WireInput(bytes, offset, length);
      int kind = in.readUnsignedByte();
      long id = in.readLong();
      if (kind == CONFIRMED || kind == REFUSED) {
        onReply(from, id, kind == CONFIRMED);
        return;
      }
      long topology = in.readLong();
      String key = in.readUTF();
      byte[] content = in.readBytes();
      apply(
          topology,
          key,
          () -> kind == WHOLE
              ? content
              : BinaryDelta.apply(
                  content, requireNonNull(requireNonNull(replica).get(key))),
          confirmed -> reply(from, id, confirmed));
    } catch (IOException malformed) {
      RegistryLog.REPLICA_LOG.debugf(malformed, "malformed write from %s", from);
    }
  }

  private void reply(UUID to, long id, boolean confirmed) {
    WireOutput out = new WireOutput(1 + Long.BYTES);
    out.writeByte(confirmed ? CONFIRMED : REFUSED);
    out.writeLong(id);
    queue(to).send(out.toByteArray());
  }

  private void apply(long topology, String key, Supplier<byte[]> next, Outcome outcome) {
    Replica local = replica;
    byte[] entry;
    try {
      if (local == null || !isCurrent(topology)) {
        outcome.ended(false);
        return;
      }
      entry = next.get();
      if (!EntryCodec.hasLaterHolder(local.get(RegistryKey.childOf(key)), entry)) {
        local.putIfNewer(key, entry);
      }
    } catch (RuntimeException unusable) { // such as a delta for another base
      RegistryLog.REPLICA_LOG.debugf(unusable, "'%s' is not written directly", key);
      outcome.ended(false);
      return;
    }
    if (Arrays.equals(local.get(key), entry) && isCurrent(topology)) {
      local.journal(key, entry, () -> outcome.ended(true));
    } else {
      outcome.ended(false);
    }
  }

  private boolean isCurrent(long topology) {
    Replica local = replica;
    Topology own = local == null ? null : local.stableTopology();
    return own != null && own.id() == topology;
  }

  private SendQueue queue(UUID to) {
    return queues.computeIfAbsent(to, newQueue);
  }
}
