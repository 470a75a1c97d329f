package io.supervised.engine.node.recovery;

import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DeletionMark;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.RestoreMarker;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.history.OperationIds;
import io.supervised.engine.registry.replica.ImportTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Removes the states of purged names that a joining node has brought back. A journal records no removals, and its
 * snapshot or import can race with a purge, so a state may return without the entry by which a holder would find it.
 * Not for a database, which may have the only copy of an entry. Not thread-safe.
 */
public final class PurgedStateSweep {
  public static final Duration INTERVAL = Duration.ofSeconds(2);

  private final RegistryLookup lookup;
  private final ImportTarget map;
  private List<Member> sweptFor = List.of();

  public PurgedStateSweep(RegistryLookup lookup, ImportTarget map) {
    this.lookup = lookup;
    this.map = map;
  }

  /** Scans this node's replica once after each join. Blocks. */
  public void check(State now) {
    try {
      if (!sweptFor.containsAll(now.members()) && isSettled(now) && sweep(now)) {
        sweptFor = now.members();
      }
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException unavailable) {
      EngineLog.LOG.debug("The sweep of purged states failed, and is repeated", unavailable);
    }
  }

  /** A restore, and the import of a node that is no member yet, can write a state before its entry. */
  private boolean isSettled(State now) {
    return now.hasQuorum()
        && !map.isTransferring()
        && now.members().stream()
            .map(Member::data)
            .toList()
            .containsAll(map.view().members())
        && RestoreMarker.in(lookup.registry()).map(RestoreMarker::complete).orElse(true);
  }

  private boolean sweep(State now) throws InterruptedException {
    List<TombstoneHorizon> horizons =
        IntStream.range(0, map.segmentCount()).mapToObj(lookup::horizon).toList();
    List<String> suspects = new ArrayList<>();
    if (!horizons.stream().allMatch(TombstoneHorizon.NONE::equals)) {
      map.forEachLocal((key, frame) -> {
        if (isSuspect(key, frame, horizons)) {
          suspects.add(RegistryKey.childOf(key));
        }
      });
    }
    for (String name : suspects) {
      TombstoneHorizon horizon = horizons.get(lookup.homeOf().applyAsInt(name));
      if (lookup.registry().read(name, Consistency.IN_SYNC).map(horizon::hides).orElse(true)
          && !(isSettled(now) && purgeState(name, horizon))) {
        return false;
      }
    }
    return true;
  }

  private boolean purgeState(String name, TombstoneHorizon horizon) throws InterruptedException {
    return Waits.within(
            INTERVAL, lookup.registry().purge(List.of(RegistryKey.stateOf(name)), horizon))
        .filter(List::isEmpty)
        .isPresent();
  }

  /** A declared child needs no entry, and the state of a placed one can arrive first. */
  private boolean isSuspect(String key, byte[] frame, List<TombstoneHorizon> horizons) {
    String name = RegistryKey.childOf(key);
    return RegistryKey.isState(key)
        && !RegistryKey.isInternal(key)
        && RegistryKey.segment(name).isEmpty()
        && lookup.homeOf().applyAsInt(name) != HeldSegments.LOCAL
        && Optional.ofNullable(map.getLocal(name))
            .flatMap(entry -> EntryCodec.read(name, entry))
            .map(horizons.get(lookup.homeOf().applyAsInt(name))::hides)
            .orElse(true)
        && EntryCodec.read(key, frame)
            .map(ChildEntry::desired)
            .filter(state ->
                DeletionMark.isEmptied(state) || OperationIds.isOfOperation(state.startId()))
            .isPresent();
  }
}
