package io.supervised.engine.segment.placement;

import io.supervised.ChildInfo;
import io.supervised.engine.base.problem.Problems;
import io.supervised.engine.codec.snapshot.LedgerSection;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.EntryArchive;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.RegistryListings;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.OperationLog;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Finds stored states whose bean no member has, or has without state. One member scans for the whole cluster. Thread-safe. */
public final class UnclaimedStates {
  /** The interval at which {@link #check} is to be called. */
  public static final Duration INTERVAL = Duration.ofSeconds(2);

  private static final int CHECKS_WITH_FINDINGS = 15;

  /** Without a change of membership, only the restore of a backup can add such states. */
  private static final int CHECKS_WITHOUT_FINDINGS = 300;

  /** Limits repeated scans, as those of a removed bean with very many children, to a tenth of the time. */
  private static final int REST_FACTOR = 10;

  private final Supplier<State> state;
  private final RegistryLookup lookup;
  private final Set<String> removed;

  private volatile Map<String, Problem> problems = Map.of();

  /** The members alone would not show that a node has joined, stored a state and left between two scans. */
  private volatile Epoch scannedFor = Epoch.NONE;

  private volatile long restsUntil = System.nanoTime();
  private List<Member> lastMembers = List.of();
  private int checks;

  private record Unclaimed(String example, long count) {}

  /** The states of the {@code removed} beans are retained on purpose, and are not reported. */
  public UnclaimedStates(Supplier<State> state, RegistryLookup lookup, Set<String> removed) {
    this.removed = removed;
    this.state = state;
    this.lookup = lookup;
  }

  public Collection<Problem> problems() {
    return problems.values();
  }

  /** Scans periodically, and one interval after a change of membership, so that a failover has the CPU first. Blocks; one call at a time. */
  public void check() {
    State now = state.get();
    boolean due = !scannedFor.equals(now.base())
        || (++checks % (problems.isEmpty() ? CHECKS_WITHOUT_FINDINGS : CHECKS_WITH_FINDINGS) == 0
            && System.nanoTime() - restsUntil >= 0);
    boolean settled = lastMembers.isEmpty() || lastMembers.equals(now.members());
    lastMembers = now.members();
    if (due && settled && now.hasQuorum() && lookup.registry().isOpen()) {
      update(now);
    }
  }

  private void update(State now) {
    long begun = System.nanoTime();
    try {
      report(now.members().get(0).id().equals(now.self().id()) ? scan(now.members()) : Map.of());
      scannedFor = now.base();
      restsUntil = begun + REST_FACTOR * (System.nanoTime() - begun);
    } catch (RuntimeException unavailable) {
      OperationLog.CHILD_LOG.debug(
          "The scan for unclaimed states failed, and is repeated", unavailable);
    }
  }

  /** The bean of a child that is active or passivated; empty if the level 1 release has not recorded it. */
  public static Optional<String> beanOf(ChildEntry entry) {
    return entry
        .storedSpec()
        .map(StoredSpec::bean)
        .or(() -> entry.child().filter(child -> entry.shouldRun()).map(ChildInfo::bean));
  }

  private Map<String, Unclaimed> scan(List<Member> members) {
    RegistryListings listings = lookup.registry().listings();
    Predicate<String> isAbsent = bean -> !removed.contains(bean)
        && members.stream().allMatch(member -> BeanLabels.lacks(member, bean));
    Function<String, Boolean> isClaimed = bean -> removed.contains(bean)
        || members.stream().anyMatch(member -> StateLabel.of(member, bean).isPresent());
    Map<String, Boolean> claimed = new HashMap<>();
    Map<String, Unclaimed> found = new HashMap<>();
    BiConsumer<String, ChildEntry> check = (key, entry) -> beanOf(entry)
        .filter(bean -> !claimed.computeIfAbsent(bean, isClaimed))
        .filter(bean -> hasState(key, entry, isAbsent.test(bean)))
        .ifPresent(bean -> found.merge(
            bean,
            new Unclaimed(RegistryKey.name(key), 1),
            (first, next) -> new Unclaimed(first.example(), first.count() + 1)));
    // An archive may be very large, so it is read only for the beans that no member has.
    Optional<List<String>> absent = listings
        .countIndexed(EntryArchive::countPassivatedByBean)
        .map(counts -> counts.keySet().stream().filter(isAbsent).toList());
    if (absent.filter(List::isEmpty).isPresent()) {
      listings.forEachResident(check);
    } else {
      listings.forEach(absent.orElse(List.of()), check);
    }
    return found;
  }

  /** A bean without state can use its reminders, messages and keys, so these count only if no member has the bean. */
  private boolean hasState(String key, ChildEntry entry, boolean withLedger) {
    Snapshot record = lookup.registry().readRecord(key, entry.desired().startId());
    return !(withLedger ? record : LedgerSection.strip(record)).isNone()
        && !lookup.horizon(lookup.segmentOf(RegistryKey.name(key))).hides(entry);
  }

  private void report(Map<String, Unclaimed> found) {
    Map<String, Problem> current = new TreeMap<>();
    found.forEach((bean, states) -> {
      String message = OperationLog.CHILD_LOG.unclaimed(bean, states.count(), states.example());
      Problem before = problems.get(bean);
      Problem problem = Problems.following(
          before, "state-unclaimed", message, states.count(), OperationLog.CHILD_LOG::warn);
      current.put(bean, problem);
    });
    problems = current;
  }
}
