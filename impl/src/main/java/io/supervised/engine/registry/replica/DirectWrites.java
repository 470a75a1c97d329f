package io.supervised.engine.registry.replica;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.thread.Batch;
import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.base.wire.FrameChannel;
import io.supervised.engine.base.wire.SendQueue;
import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.base.wire.WireOutput;
import io.supervised.engine.registry.CommitTargets;
import io.supervised.engine.registry.CommitTargets.Outcome;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.ReplicatedMap;
import io.supervised.engine.registry.log.RegistryLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the entry or the state of a child straight to the reachable owners of its segment, including those that are still receiving it.
 *
 * <p>An owner applies a write or a removal unless it has a newer entry, so their order of arrival does not matter. It confirms only if its
 * topology is the sender's both before and afterwards. Any state transfer from that owner to another node begins later, and so includes the change. Without the
 * confirmation of every owner, the holder repeats a write through the data grid. Thread-safe; no method blocks.
 */
public final class DirectWrites implements CommitTargets.Owners, FrameChannel.Receiver {
  /** A smaller state is sent as quickly as its delta. */
  private static final int MIN_DELTA_BYTES = 4_096;

  private static final long SWEEP_MILLIS = 1_000;
  private static final int HEADER_BYTES = 1 + 2 * Long.BYTES + Short.BYTES;

  private static final int WHOLE = 1;
  private static final int DELTA = 2;
  private static final int CONFIRMED = 3;
  private static final int REFUSED = 4;
  private static final int REMOVE = 5;
  private static final int OBSERVE = 6;

  /** The reply to a removal if the owner has a newer entry. */
  private static final int SUPERSEDED = 7;

  /** An entry that is followed by the state of its child. */
  private static final int WITH_STATE = 8;

  /** Asks only for a reply. Each release refuses it, as it does any kind that it does not know. */
  private static final int PROBE = 9;

  /** This node's entries in the data grid. Thread-safe; no method blocks. */
  public interface Replica {
    /** Null while a merge compares the entries, and unless the data grid runs. */
    @Nullable
    Topology topology();

    /** The segment of a key, which a child's entry and its state share. */
    int segmentOf(String key);

    byte @Nullable [] get(int segment, String key);

    default byte @Nullable [] get(String key) {
      return get(segmentOf(key), key);
    }

    /** Writes an entry, unless a newer one is present or this node has no copy of its segment. */
    void putIfNewer(int segment, String key, byte[] entry);

    /** Runs {@code done} once a store that belongs to this node has the entry, or is failing. */
    void journal(String key, byte[] entry, Runnable done);

    /** Removes an entry if it is the expected one, also from a store that belongs to this node, and then runs {@code done}. */
    void remove(String key, byte[] expected, Runnable done);
  }

  /**
   * The owners of the keys at one time.
   *
   * @param id differs for topologies that differ, but does not depend on which nodes are reachable
   * @param nodes the reachable nodes
   * @param owners the reachable owners of a key; empty if none of them has its segment yet
   * @param stable whether all nodes are reachable, and no entries move between them
   */
  public record Topology(
      long id, List<UUID> nodes, Function<String, List<UUID>> owners, boolean stable) {}

  private final UUID self;
  private final Supplier<Set<UUID>> withoutObservers;
  private final Scheduler scheduler;
  private final List<ReplicatedMap.Observer> observers = new CopyOnWriteArrayList<>();
  private final Function<UUID, SendQueue> newQueue;
  private final Map<UUID, SendQueue> requests = new ConcurrentHashMap<>();

  /** Separate, so that a reply does not flush the writes that this node holds back for a batch. */
  private final Map<UUID, SendQueue> replies = new ConcurrentHashMap<>();

  private final Map<Long, Write> inFlight = new ConcurrentHashMap<>();

  /** The first write that each node has answered since the last sweep. */
  private final Map<UUID, Long> firstAnswered = new ConcurrentHashMap<>();

  private final AtomicBoolean sweepScheduled = new AtomicBoolean();
  private final Runnable unconfirmed;

  /** A node that restarts on the application's channel has the same address, and must not accept replies to its predecessor. */
  private final AtomicLong ids = new AtomicLong(System.nanoTime());

  private volatile @Nullable Replica replica;

  /**
   * Refuses all writes until {@link #attach}.
   *
   * @param self this node's address in the data grid
   * @param withoutObservers the addresses of the members that observe no entries; any other node of the data grid is notified of them
   * @param senders runs tasks that may block on another node
   * @param unconfirmed runs for each write that ends without a confirmation
   */
  public DirectWrites(
      UUID self,
      Supplier<Set<UUID>> withoutObservers,
      FrameChannel channel,
      Scheduler scheduler,
      Executor senders,
      Runnable unconfirmed) {
    this.self = self;
    this.withoutObservers = withoutObservers;
    this.unconfirmed = unconfirmed;
    this.scheduler = scheduler;
    this.newQueue = to -> new SendQueue(channel, senders, to);
  }

  public void attach(Replica local) {
    replica = local;
  }

  /** Reports the entries that are written directly from now on, without the states. */
  public void observe(ReplicatedMap.Observer observer) {
    observers.add(observer);
  }

  @Override
  public boolean covers(String key) {
    return !RegistryKey.isInternal(key);
  }

  /** Confirms no further write, so that the entries that this node hands off include all confirmed ones. */
  public void close() {
    replica = null;
    topologyChanged();
  }

  /** Ends the writes that began with other owners, some of which may never reply. */
  public void topologyChanged() {
    requests.clear();
    replies.clear();
    Topology current = topology();
    Batch.run(() -> inFlight.forEach((id, write) -> {
      if (current == null
          || current.id() != write.topology.id()
          || !current.nodes().equals(write.topology.nodes())) {
        fail(id);
      }
    }));
  }

  /** Whether the topology allows removals at present. A state transfer or an unreachable owner could bring a removed entry back. */
  public boolean isStable() {
    Topology topology = topology();
    return topology != null && topology.stable();
  }

  private @Nullable Topology topology() {
    Replica local = replica;
    return local == null ? null : local.topology();
  }

  // ---- at the holder

  @Override
  public boolean write(String key, byte[] entry, Outcome outcome) {
    return write(key, entry, null, outcome);
  }

  @Override
  public boolean writeWithState(String key, byte[] entry, byte[] state, Outcome outcome) {
    return write(key, entry, state, outcome);
  }

  private boolean write(String key, byte[] entry, byte @Nullable [] state, Outcome outcome) {
    Replica local = replica;
    Topology topology = topology();
    List<UUID> owners = topology == null ? List.of() : topology.owners().apply(key);
    if (local == null || topology == null || owners.isEmpty()) {
      return false;
    }
    List<UUID> notified = RegistryKey.isState(key) ? List.of() : notified(topology, owners);
    byte[] base = state != null || entry.length < MIN_DELTA_BYTES ? null : local.get(key);
    Optional<byte[]> delta = base == null ? Optional.empty() : BinaryDelta.between(base, entry);
    long id = begin(topology, owners, notified, reply -> {
      if (reply != CONFIRMED) {
        unconfirmed.run();
      }
      outcome.ended(reply == CONFIRMED);
    });
    send(
        owners,
        id,
        state != null
            ? request(WITH_STATE, id, topology, key, entry, state)
            : request(delta.isPresent() ? DELTA : WHOLE, id, topology, key, delta.orElse(entry)));
    if (!notified.isEmpty()) {
      send(notified, id, request(OBSERVE, id, topology, key, entry));
    }
    if (owners.contains(self)) {
      apply(topology.id(), key, entry, false, state, new Reply(self, id));
    } else if (notified.contains(self)) {
      notifyObservers(key, entry);
      onReply(self, id, CONFIRMED);
    }
    return true;
  }

  /** The nodes that have no copy of an entry, but may observe it. */
  private List<UUID> notified(Topology topology, List<UUID> owners) {
    if (owners.size() == topology.nodes().size()) {
      return List.of();
    }
    Set<UUID> skipped = withoutObservers.get();
    return topology.nodes().stream()
        .filter(node -> !owners.contains(node) && !skipped.contains(node))
        .toList();
  }

  /**
   * Removes an entry, or an older one, from each of its owners.
   *
   * @param key must be {@linkplain #covers covered}
   * @return a stage that completes with false if an owner has a newer entry, and fails if the topology is not stable or an owner does not confirm
   */
  public CompletionStage<Boolean> remove(String key, byte[] entry) {
    Topology topology = topology();
    byte[] versions = EntryCodec.versionsOf(entry).orElse(null);
    if (versions == null) {
      return CompletableFuture.completedStage(false);
    } else if (topology == null || !topology.stable()) {
      return CompletableFuture.failedStage(new IllegalStateException("the topology is not stable"));
    }
    CompletableFuture<Boolean> removed = new CompletableFuture<>();
    List<UUID> owners = topology.owners().apply(key);
    long id = begin(topology, owners, List.of(), reply -> {
      if (reply == REFUSED) {
        removed.completeExceptionally(new IllegalStateException("an owner has not confirmed"));
      } else {
        removed.complete(reply == CONFIRMED);
      }
    });
    send(owners, id, request(REMOVE, id, topology, key, versions));
    if (owners.contains(self)) {
      applyRemoval(topology.id(), key, versions, new Reply(self, id));
    }
    return removed;
  }

  private long begin(Topology topology, List<UUID> owners, List<UUID> notified, IntConsumer ended) {
    long id = ids.incrementAndGet();
    inFlight.put(id, new Write(topology, owners, notified, ended));
    scheduleSweep();
    if (replica == null) { // closed meanwhile, so no sweep may follow
      fail(id);
    }
    return id;
  }

  private void send(List<UUID> nodes, long id, byte[] frame) {
    for (UUID node : nodes) {
      SendQueue queue = node.equals(self) ? null : requests.computeIfAbsent(node, newQueue);
      if (queue != null && !queue.send(frame, inFlight.size() > 2)) {
        fail(id);
      }
    }
  }

  private static byte[] request(
      int kind, long id, Topology topology, String key, byte[]... contents) {
    int size = HEADER_BYTES + key.length(); // exact for most keys, which saves a copy
    for (byte[] content : contents) {
      size += Integer.BYTES + content.length;
    }
    WireOutput out = new WireOutput(size);
    out.writeByte(kind);
    out.writeLong(id);
    out.writeLong(topology.id());
    out.writeUTF(key);
    for (byte[] content : contents) {
      out.writeBytes(content);
    }
    return out.toByteArray();
  }

  private void onReply(UUID node, long id, int reply) {
    if (!firstAnswered.containsKey(node)) {
      firstAnswered.put(node, id);
    }
    Write write = inFlight.get(id);
    if (write != null && (reply != CONFIRMED || write.confirm(node))) {
      end(id, reply);
    }
  }

  private void fail(long id) {
    end(id, REFUSED);
  }

  private void end(long id, int reply) {
    Write write = inFlight.remove(id);
    if (write != null) {
      write.ended.accept(reply);
    }
  }

  private void scheduleSweep() {
    if (!sweepScheduled.get() && sweepScheduled.compareAndSet(false, true)) {
      long last = ids.get();
      scheduler.after(SWEEP_MILLIS, () -> sweep(last));
    }
  }

  /**
   * A frame is lost if its connection is reset. An owner shows that by answering a later request first, so a silent one
   * gets a probe. Silence alone may mean that either node is overloaded, and a repetition would add to the load.
   */
  private void sweep(long last) {
    sweepScheduled.set(false);
    Map<UUID, Topology> silent = new HashMap<>();
    inFlight.forEach((id, write) -> {
      for (UUID node : write.missing()) {
        Long first = firstAnswered.get(node);
        if (first == null) {
          silent.put(node, write.topology);
        } else if (id - last <= 0 && first - id > 0) {
          fail(id);
        }
      }
    });
    firstAnswered.clear();
    silent.forEach((node, topology) -> {
      long id = ids.incrementAndGet();
      send(List.of(node), id, request(PROBE, id, topology, "", new byte[0]));
    });
    if (!inFlight.isEmpty()) {
      scheduleSweep();
    }
  }

  /** A write or a removal in flight. */
  private static final class Write {
    private final Topology topology;
    private final List<UUID> missing;

    /** Receives the first reply that is no confirmation, or the last confirmation. */
    private final IntConsumer ended;

    Write(Topology topology, List<UUID> owners, List<UUID> notified, IntConsumer ended) {
      this.topology = topology;
      this.missing = new ArrayList<>(owners);
      missing.addAll(notified);
      this.ended = ended;
    }

    synchronized List<UUID> missing() {
      return List.copyOf(missing);
    }

    /** Returns whether all nodes have confirmed. */
    synchronized boolean confirm(UUID node) {
      return missing.remove(node) && missing.isEmpty();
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
      if (kind == CONFIRMED || kind == REFUSED || kind == SUPERSEDED) {
        onReply(from, id, kind);
        return;
      }
      long topology = in.readLong();
      String key = in.readUTF();
      byte[] content = in.readBytes();
      Reply reply = new Reply(from, id);
      switch (kind) {
        case WHOLE -> apply(topology, key, content, false, null, reply);
        case WITH_STATE -> apply(topology, key, content, false, in.readBytes(), reply);
        case DELTA -> apply(topology, key, content, true, null, reply);
        case REMOVE -> applyRemoval(topology, key, content, reply);
        case OBSERVE -> {
          notifyObservers(key, content);
          reply.send(CONFIRMED);
        }
        default -> reply.send(REFUSED);
      }
    } catch (IOException malformed) {
      RegistryLog.REPLICA_LOG.debugf(malformed, "malformed write from %s", from);
    }
  }

  /** The reply to a request of this node or another one. As a task, it confirms the request. */
  private final class Reply implements Runnable {
    private final UUID to;
    private final long id;

    Reply(UUID to, long id) {
      this.to = to;
      this.id = id;
    }

    @Override
    public void run() {
      send(CONFIRMED);
    }

    void send(int reply) {
      if (to.equals(self)) {
        onReply(self, id, reply);
        return;
      }
      WireOutput out = new WireOutput(1 + Long.BYTES);
      out.writeByte(reply);
      out.writeLong(id);
      replies.computeIfAbsent(to, newQueue).send(out.toByteArray());
    }
  }

  private void apply(
      long topology,
      String key,
      byte[] content,
      boolean isDelta,
      byte @Nullable [] state,
      Reply reply) {
    Replica local = replica;
    byte[] entry;
    boolean present;
    try {
      if (local == null || !isCurrent(topology)) {
        reply.send(REFUSED);
        return;
      }
      entry = isDelta ? BinaryDelta.apply(content, requireNonNull(local.get(key))) : content;
      String child = RegistryKey.childOf(key);
      int segment = local.segmentOf(child);
      if (!EntryCodec.hasLaterHolder(local.get(segment, child), entry)) {
        local.putIfNewer(segment, key, entry);
      }
      present = Arrays.equals(local.get(segment, key), entry);
      if (present && state != null) {
        local.putIfNewer(segment, RegistryKey.stateOf(key), state);
        present = Arrays.equals(local.get(segment, RegistryKey.stateOf(key)), state);
      }
    } catch (RuntimeException unusable) { // such as a delta for another base
      RegistryLog.REPLICA_LOG.debugf(unusable, "'%s' is not written directly", key);
      reply.send(REFUSED);
      return;
    }
    if (present && isCurrent(topology)) {
      notifyObservers(key, entry);
      journal(local, key, entry, state, reply);
    } else {
      reply.send(REFUSED);
    }
  }

  private static void journal(
      Replica local, String key, byte[] entry, byte @Nullable [] state, Runnable done) {
    if (state == null) {
      local.journal(key, entry, done);
      return;
    }
    AtomicBoolean isSecond = new AtomicBoolean();
    Runnable one = () -> {
      if (isSecond.getAndSet(true)) {
        done.run();
      }
    };
    local.journal(key, entry, one);
    local.journal(RegistryKey.stateOf(key), state, one);
  }

  private void notifyObservers(String key, byte[] entry) {
    if (!RegistryKey.isState(key)) {
      observers.forEach(observer -> observer.written(key, entry));
    }
  }

  private void applyRemoval(long topology, String key, byte[] versions, Reply reply) {
    Replica local = replica;
    if (local == null || !isCurrent(topology)) {
      reply.send(REFUSED);
      return;
    }
    // a write that has intervened is compared in the next attempt
    Runnable done =
        () -> reply.send(local.get(key) == null && isCurrent(topology) ? CONFIRMED : REFUSED);
    byte[] present = local.get(key);
    if (present == null) {
      done.run();
    } else if (EntryCodec.isNewer(present, versions)) {
      reply.send(SUPERSEDED);
    } else {
      local.remove(key, present, done);
    }
  }

  private boolean isCurrent(long topology) {
    Topology own = topology();
    return own != null && own.id() == topology;
  }
}
