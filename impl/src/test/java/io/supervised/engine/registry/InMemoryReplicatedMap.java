package io.supervised.engine.registry;

import io.supervised.engine.core.member.GridView;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A single-node map with injectable faults. */
public final class InMemoryReplicatedMap implements HeapMap {
  final Map<String, byte[]> entries = new ConcurrentHashMap<>();
  final Map<String, byte[]> outdated = new ConcurrentHashMap<>();
  final Set<String> unremovable = ConcurrentHashMap.newKeySet();
  final List<Integer> batchSizes = new CopyOnWriteArrayList<>();
  final List<Observer> observers = new CopyOnWriteArrayList<>();
  final AtomicInteger failures = new AtomicInteger();
  final AtomicLong topology = new AtomicLong(1);
  volatile boolean batchStarted; // set when a batch write begins
  volatile CountDownLatch batchGate =
      new CountDownLatch(0); // blocks batches, like an unresponsive member
  Runnable afterNextRead = () -> {};
  volatile boolean outOfMemory;

  /** The keys that were written directly; null while the topology does not allow that. */
  volatile @Nullable List<String> direct;

  /** For a registry without a store, whose writes all go through its map. */
  public static final CommitTargets INDIRECT = new CommitTargets(
      (key, entry, outcome) -> false, () -> CommitTargets.Storage.NONE, () -> GridView.NONE);

  CommitTargets targets() {
    return new CommitTargets(this::writeDirectly, () -> CommitTargets.Storage.NONE, this::view);
  }

  private boolean writeDirectly(String key, byte[] entry, CommitTargets.Outcome outcome) {
    List<String> keys = direct;
    if (keys != null) {
      keys.add(key);
      entries.put(key, entry);
      outcome.ended(true);
    }
    return keys != null;
  }

  @Override
  public CompletionStage<Optional<byte[]>> replace(
      String key, byte @Nullable [] expected, byte[] next) {
    if (failures.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
      return CompletableFuture.failedFuture(new IllegalStateException("not now"));
    }
    byte[] present = entries.get(key);
    boolean replaced = Arrays.equals(present, expected);
    if (replaced) {
      entries.put(key, next);
    }
    return CompletableFuture.completedFuture(
        replaced ? Optional.empty() : Optional.ofNullable(present));
  }

  @Override
  public Set<String> writeBatch(Map<String, byte[]> next) {
    if (failures.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
      throw new IllegalStateException("not now");
    }
    batchStarted = true;
    try {
      batchGate.await();
    } catch (InterruptedException closed) {
      throw new IllegalStateException(closed);
    }
    Set<String> written = new HashSet<>();
    next.forEach((key, entry) -> {
      if (!EntryCodec.isNewer(entries.getOrDefault(key, entry), entry)) {
        entries.put(key, entry);
        written.add(key);
      }
    });
    batchSizes.add(written.size());
    return written;
  }

  @Override
  public CompletionStage<Boolean> remove(String key, byte[] expected) {
    if (unremovable.contains(key)) {
      return CompletableFuture.failedFuture(new IllegalStateException("not now"));
    }
    boolean removed = Arrays.equals(entries.get(key), expected);
    if (removed) {
      entries.remove(key);
    }
    return CompletableFuture.completedFuture(removed);
  }

  @Override
  public void observe(Observer observer) {
    observers.add(observer);
  }

  @Override
  public byte @Nullable [] get(String key) {
    if (outOfMemory) {
      outOfMemory = false;
      throw new OutOfMemoryError("made up");
    }
    byte[] found = outdated.getOrDefault(key, entries.get(key));
    afterNextRead.run();
    afterNextRead = () -> {};
    return found;
  }

  @Override
  public void forEach(BiConsumer<String, byte[]> action) {
    entries.forEach(action);
  }

  @Override
  public void forEachLocal(BiConsumer<String, byte[]> action) {
    entries.forEach(action);
  }

  @Override
  public void forEachIn(int segment, BiConsumer<String, byte[]> action) {
    entries.forEach(action);
  }

  @Override
  public GridView view() {
    return new GridView(topology.get(), Set.of(new UUID(0, 1)));
  }
}
