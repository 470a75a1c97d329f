package io.supervised.engine.node.recovery;

import io.supervised.ChildInfo;
import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.core.State;
import io.supervised.engine.node.event.EventDispatcher;
import io.supervised.engine.node.event.SupervisorEvent.StateDiscarded;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DeletionMark;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.EntryVersions;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.StateSnapshot;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.Version;
import io.supervised.engine.segment.OperationLog;
import io.supervised.event.StateEvent;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the states that the cluster discards because it was bootstrapped again while this node, which holds them, was partitioned. Passes
 * them to the application, which may be able to merge them with the surviving states.
 *
 * <p>Each state that the node brings back is checked repeatedly until the cluster has a newer one, which either descends from it or was
 * started without it. Thread-safe; blocks on the data grid.
 */
public final class DiscardedStateDetector {

  private static final Backoff CHECKS = new Backoff(1_000, 600_000);
  private static final int MAX_LOGGED_NAMES = 10;
  private static final long MAX_WATCHED_BYTES = Runtime.getRuntime().maxMemory() / 16;

  private final Grid grid;
  private final Map<String, SupervisedBean> beans;
  private final Codec codec;
  private final EventDispatcher events;
  private final Scheduler timer;
  private final Map<String, byte[]> watched = new HashMap<>();
  private final Map<String, byte[]> lost = new HashMap<>();
  private boolean checkScheduled;

  /** The latest round of which this node has brought an entry. */
  private final AtomicLong knownRound = new AtomicLong();

  /** Read access to the registry. May block on the data grid. */
  public interface Grid {

    /** The state under a {@link RegistryKey}; null if there is none. */
    byte @Nullable [] state(String key);

    /** The name of the bean of a child, which may be passivated. */
    Optional<String> beanOf(String child);

    /** Whether the segment of a state has purged terminated children since the state was written. */
    boolean hasPurgedSince(String key, byte[] state);

    /** The round in which the oldest member was admitted; empty until this node has joined. */
    OptionalLong oldestAdmission();

    static Grid of(RegistryLookup lookup, Supplier<State> node) {
      ChildRegistry registry = lookup.registry();
      return new Grid() {
        @Override
        public boolean hasPurgedSince(String key, byte[] state) {
          int segment = RegistryKey.segmentOf(key, lookup.homeOf());
          Version horizon = lookup.horizon(segment).until();
          return EntryVersions.of(state)
              .filter(versions -> versions.written().compareTo(horizon) < 0)
              .isPresent();
        }

        @Override
        public OptionalLong oldestAdmission() {
          return Optional.ofNullable(node.get().epoch()).stream()
              .flatMap(epoch -> epoch.enrolled().values().stream())
              .mapToLong(member -> member.since().round())
              .min();
        }

        @Override
        public byte @Nullable [] state(String key) {
          return registry.readFrame(key, Consistency.AVAILABLE).orElse(null);
        }

        @Override
        public Optional<String> beanOf(String child) {
          return registry
              .locate(child)
              .entry()
              .flatMap(entry -> entry
                  .child()
                  .map(ChildInfo::bean)
                  .or(() -> entry.storedSpec().map(StoredSpec::bean)));
        }
      };
    }
  }

  /**
   * Creates an instance that watches no states yet.
   *
   * @param timer runs a task after a delay in milliseconds, on a thread that may block
   */
  public DiscardedStateDetector(
      Grid grid,
      Map<String, SupervisedBean> beans,
      Codec codec,
      EventDispatcher events,
      Scheduler timer) {
    this.grid = grid;
    this.beans = beans;
    this.codec = codec;
    this.events = events;
    this.timer = timer;
  }

  /** Starts watching the states with which the node has rejoined, given by their {@link RegistryKey}s. */
  public synchronized void watch(Map<String, byte[]> states) {
    if (states instanceof StateSnapshot) {
      watchUpToLimit(states.entrySet().iterator());
    } else {
      watched.putAll(states);
    }
    watched
        .values()
        .forEach(state -> knownRound.accumulateAndGet(EntryCodec.round(state), Math::max));
    if (!checkScheduled) {
      scheduleCheck(CHECKS.millis());
    }
  }

  /** States that may exceed the heap are watched up to a limit. The rest is compared once, when the data grids have merged. */
  private void watchUpToLimit(Iterator<Map.Entry<String, byte[]>> states) {
    long bytes = watched.values().stream().mapToLong(state -> state.length).sum();
    while (states.hasNext() && bytes < MAX_WATCHED_BYTES) {
      Map.Entry<String, byte[]> state = states.next();
      watched.put(state.getKey(), state.getValue());
      bytes += state.getValue().length;
    }
    if (states.hasNext()) {
      timer.after(CHECKS.maxMillis(), () -> {
        List<String> discarded = new ArrayList<>();
        states.forEachRemaining(
            state -> isReplaced(new AbstractMap.SimpleEntry<>(state), discarded));
        log(discarded);
      });
    }
  }

  /**
   * Reports the stored states that have lost against states of another lineage, unless their children were deleted. Returns at once.
   *
   * @param lastRound the latest round in this node's store
   */
  public void reportStored(Map<String, byte[]> states, long lastRound) {
    knownRound.accumulateAndGet(lastRound, Math::max);
    if (!states.isEmpty()) {
      timer.after(0, () -> {
        Map<String, byte[]> doubtful = new HashMap<>(states);
        doubtful.entrySet().removeIf(state -> !mayBePurged(state.getKey(), state.getValue()));
        Map<String, byte[]> certain = new HashMap<>(states);
        certain.keySet().removeAll(doubtful.keySet());
        report(certain);
        reportUnlessContinued(doubtful);
      });
    }
  }

  private void reportUnlessContinued(Map<String, byte[]> states) {
    if (!states.isEmpty() && grid.oldestAdmission().isEmpty()) {
      timer.after(CHECKS.millis(), () -> reportUnlessContinued(states));
    } else if (!hasContinued()) {
      report(states);
    }
  }

  /** A name that is used again after its tombstone was purged starts a new lineage, as it does in a cluster that has never had its state. */
  private boolean mayBePurged(String key, byte[] state) {
    try {
      return grid.hasPurgedSince(key, state);
    } catch (RuntimeException unreachable) { // a false report does less harm than a missing one
      OperationLog.LOG.debugf(unreachable, "horizon of '%s' not read", key);
      return false;
    }
  }

  /** Whether the cluster has had this node's states, because a member has remained since this node was one. */
  private boolean hasContinued() {
    return grid.oldestAdmission().orElse(Long.MAX_VALUE) <= knownRound.get();
  }

  /** Reports states, by their {@link RegistryKey}s, that are known to be discarded. Returns at once. */
  public void report(Map<String, byte[]> states) {
    synchronized (lost) {
      if (lost.isEmpty() && !states.isEmpty()) { // one log line for all that come meanwhile
        timer.after(CHECKS.millis(), this::fireLost);
      }
      lost.putAll(states);
    }
  }

  private void fireLost() {
    Map<String, byte[]> due;
    synchronized (lost) {
      due = new HashMap<>(lost);
      lost.clear();
    }
    List<String> children = new ArrayList<>();
    due.forEach((key, frame) -> EntryCodec.read(key, frame).ifPresent(entry -> {
      if (entry.desired() instanceof DesiredState.SavedState kept
          && !kept.state().isNone()
          && !DeletionMark.isEmptied(kept)
          && !RegistryKey.isInternal(key)
          && !wasPurgedByMembers(key, frame)) {
        children.add(fire(key, kept.state()));
      }
    }));
    log(children);
  }

  /** A member that has remained since a state was written has had it, so only a purge can have removed it. */
  private boolean wasPurgedByMembers(String key, byte[] state) {
    return grid.oldestAdmission().orElse(Long.MAX_VALUE) <= EntryCodec.round(state)
        && mayBePurged(key, state);
  }

  /** Returns the name of the child. */
  private String fire(String key, Snapshot state) {
    String child = RegistryKey.name(RegistryKey.childOf(key));
    events.postNodeTask(
        listener -> event(child, state).map(StateDiscarded::new).ifPresent(listener::onEvent));
    return child;
  }

  private void scheduleCheck(long millis) {
    checkScheduled = !watched.isEmpty();
    if (checkScheduled) {
      timer.after(millis, () -> check(millis));
    }
  }

  private synchronized void check(long waited) {
    List<String> discarded = new ArrayList<>();
    watched.entrySet().removeIf(state -> isReplaced(state, discarded));
    log(discarded);
    scheduleCheck(CHECKS.following(waited));
  }

  private static void log(List<String> discarded) {
    if (!discarded.isEmpty()) {
      List<String> some = discarded.subList(0, Math.min(MAX_LOGGED_NAMES, discarded.size()));
      OperationLog.LOG.statesDiscarded(discarded.size(), some);
    }
  }

  /** Whether the cluster has replaced the state. If the replacement was started without it, adds the child to {@code discarded}. */
  private boolean isReplaced(Map.Entry<String, byte[]> candidate, List<String> discarded) {
    String key = candidate.getKey();
    if (RegistryKey.isInternal(key)) {
      return true;
    }
    byte[] state = candidate.getValue();
    byte[] present = present(key);
    if (present == null || Arrays.equals(present, state)) {
      return false;
    }
    if (EntryCodec.haveSameGrant(key, present, state)) {
      candidate.setValue(present); // a write by this node as the partition began
      return false;
    }
    EntryCodec.discardedBy(present, key, state)
        .filter(older -> !(hasContinued() && mayBePurged(key, state)))
        .ifPresent(older -> discarded.add(fire(key, older)));
    return true;
  }

  private byte @Nullable [] present(String key) {
    try {
      return grid.state(key);
    } catch (RuntimeException unreachable) { // retried at the next check
      OperationLog.LOG.debugf(unreachable, "state of '%s' not read", key);
      return null;
    }
  }

  /** Deserializes the state. Runs on the event thread, because it creates application objects. */
  private Optional<StateEvent> event(String child, Snapshot state) {
    String bean = grid.beanOf(child).orElse("");
    SupervisedBean known = beans.get(bean);
    if (known == null || known.state().isEmpty()) {
      String why = "this node has no bean '" + bean + "' with a state";
      OperationLog.LOG.discardedStateUnread(child, why, null);
      return Optional.empty();
    }
    try {
      Object value = known.state().get().value(state, codec);
      return Optional.of(new StateEvent(child, bean, value, state.version()));
    } catch (Exception failed) {
      OperationLog.LOG.discardedStateUnread(child, String.valueOf(failed.getMessage()), failed);
      return Optional.empty();
    }
  }
}
