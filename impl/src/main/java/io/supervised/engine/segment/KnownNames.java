package io.supervised.engine.segment;

import static java.util.Objects.requireNonNull;

import io.supervised.ChildInfo;
import io.supervised.Restart;
import io.supervised.RestartLimit;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.Version;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The names of a segment: those that run here or should, each with its {@link ChildController}, and those that have
 * only an entry. Not thread-safe, except where stated.
 */
final class KnownNames {

  private static final StoredSpec NO_SPEC =
      plainSpec("", Restart.TEMPORARY, new RestartLimit(0, Duration.ofMillis(1)));
  private static final ChildEntry NOTHING =
      new ChildEntry(new DesiredState.Ended(new UUID(0, 0)), Version.NONE, Version.NONE, null);

  private final Map<String, DeclaredChild> declared;
  private final Grant grant;
  private final SegmentContext context;
  private final Map<String, ChildController> children = new ConcurrentHashMap<>();

  /**
   * The entries of names that do not run. For a name with a controller the entry is stale, but it stays for a
   * concurrent reader that missed the controller.
   */
  private final Map<String, ChildEntry> inactive = new ConcurrentHashMap<>();

  /** The names whose tombstones this holder has written without learning that all members have them. */
  private final Set<String> unconfirmed = ConcurrentHashMap.newKeySet();

  private final EvictedNames evicted;

  private long starts; // of finished children

  KnownNames(List<DeclaredChild> declared, Grant grant, SegmentContext context) {
    this.declared = declared.stream()
        .collect(Collectors.toMap(
            DeclaredChild::name, child -> child, (one, other) -> one, LinkedHashMap::new));
    this.grant = grant;
    this.context = context;
    this.evicted = new EvictedNames(this, context);
  }

  EvictedNames evicted() {
    return evicted;
  }

  /** The names that are not evicted, possibly with duplicates. For any thread. */
  Stream<String> all() {
    return Stream.concat(children.keySet().stream(), inactive.keySet().stream());
  }

  /** A copy of the controllers of children that run, should run, or are still stopping. */
  List<ChildController> children() {
    return List.copyOf(children.values());
  }

  /** The controller of a child that runs, should run, or is still stopping. For any thread. */
  @Nullable
  ChildController controller(String name) {
    return children.get(name);
  }

  /** The entry of a name; null if there is none. For any thread. */
  @Nullable
  ChildEntry entry(String name) {
    ChildController child = children.get(name); // first: a finished child moves to inactive
    return child == null ? inactive.get(name) : child.entry();
  }

  /** Whether all members have the tombstone of a name, which this holder knows only if it has written it. For any thread. */
  boolean hasReplicatedTombstone(String name) {
    ChildEntry entry = inactive.get(name);
    return entry != null
        && !children.containsKey(name)
        && !unconfirmed.contains(name)
        && grant.owns(entry.written().grant());
  }

  /** Whether a name has a tombstone that the next holder may lack. For any thread. */
  boolean hasUnconfirmedTombstone(String name) {
    ChildController child = children.get(name);
    ChildEntry entry = child == null ? inactive.get(name) : child.entry();
    return entry != null
        && entry.desired() instanceof DesiredState.Ended
        && !entry.decided().equals(Version.NONE)
        && !(child == null ? hasReplicatedTombstone(name) : child.decision().isReplicated());
  }

  /** Includes the children that are still stopping, which are no longer wanted either. */
  void forEachPassivated(BiConsumer<String, ChildEntry> action) {
    children
        .keySet()
        .forEach(name -> Optional.ofNullable(entry(name))
            .filter(ChildEntry::isPassivated)
            .ifPresent(entry -> action.accept(name, entry)));
    inactive.forEach((name, entry) -> {
      if (entry.isPassivated() && !children.containsKey(name)) {
        action.accept(name, entry);
      }
    });
  }

  /** The names whose tombstones can be purged, because they were last written before the horizon. */
  List<String> purgeable(TombstoneHorizon horizon) {
    return inactive.entrySet().stream()
        .filter(known -> known.getValue().isPurgeable() && horizon.hides(known.getValue()))
        .map(Map.Entry::getKey)
        .filter(name -> !children.containsKey(name))
        .toList();
  }

  /**
   * The names that must outlast a horizon. A recent entry is no exception: its write may not have reached the members,
   * and the horizon would hide the older one that they have.
   */
  List<String> needingRewrite() {
    return all()
        .distinct()
        .filter(name -> {
          ChildEntry entry = requireNonNull(entry(name));
          return !entry.decided().equals(Version.NONE)
              && !entry.isUnreadable()
              && (children.containsKey(name) || !entry.isPurgeable());
        })
        .toList();
  }

  /** Rewrites the entry of a name with a new version, and returns it. */
  ChildEntry rewrite(String name) {
    ChildController child = children.get(name);
    if (child != null) {
      child.decision().rewrite();
      return child.entry();
    }
    ChildEntry entry = requireNonNull(inactive.get(name)).withWriteVersion(grant.nextWrite());
    inactive.put(name, entry);
    context.storage().put(name, entry);
    return entry;
  }

  void rewriteAll() {
    all().forEach(name -> context.storage().put(name, requireNonNull(entry(name))));
  }

  void forget(List<String> names) {
    names.forEach(evicted::purged);
    names.forEach(inactive::remove);
    names.forEach(unconfirmed::remove);
  }

  /** Adds the children that beans declare, unless their names already have an entry. */
  void addDeclared() {
    declared.forEach((name, child) -> {
      if (isPerNodeTask(child)) {
        context.node().localGrants().add(grant.token(0));
      }
      if (entry(name) == null) {
        children.put(
            name,
            new ChildController(
                name, child.index(), ChildEntry.declared(), child.spec(), grant, context));
      }
    });
  }

  /** Adopts a registry entry if it is newer, or writes the local entry if that is newer. */
  void learn(String name, ChildEntry entry) {
    ChildEntry present = entry(name);
    boolean unread = present != null && present.isUnreadable();
    if (entry.isUnreadable() && !unread) {
      SegmentLog.LOG.unread(name);
    }
    if (present == null || unread || entry.isNewerThan(present)) {
      adopt(name, forThisStart(name, entry));
    } else if (present.isNewerThan(entry)) {
      context.storage().put(name, present);
    }
  }

  /** A per-node task runs once for each start of its node, unless a user has terminated it. */
  private ChildEntry forThisStart(String name, ChildEntry entry) {
    DeclaredChild child = declared.get(name);
    if (child == null
        || !isPerNodeTask(child)
        || context.node().localGrants().contains(entry.written().grant())) {
      return entry;
    } else if (entry.desired() instanceof DesiredState.Ended ended
        && ended.operation().equals(DesiredState.NO_OPERATION)) {
      return new ChildEntry(
          new DesiredState.AsDeclared(), entry.decided(), grant.nextWrite(), null);
    }
    // Without its report, a temporary child does not count as having died with its node.
    return entry.shouldRun() && child.spec().restart() == Restart.TEMPORARY
        ? new ChildEntry(entry.desired(), entry.decided(), entry.written(), null, entry.history())
        : entry;
  }

  private boolean isPerNodeTask(DeclaredChild child) {
    return child.spec().restart() != Restart.PERMANENT
        && context.node().bean(child.spec()).filter(SupervisedBean::everyNode).isPresent();
  }

  private void adopt(String name, ChildEntry entry) {
    StoredSpec spec = specOf(name, entry);
    if (spec == null) {
      return; // no bean declares it any more
    }
    ChildController child = children.get(name);
    if (child != null) {
      child.adopt(entry, spec);
    } else if (entry.shouldRun() || entry.desired() instanceof DesiredState.Moved) {
      add(name, entry, spec);
    } else {
      inactive.put(name, entry);
      evicted.onInactive(name, entry);
    }
  }

  private @Nullable StoredSpec specOf(String name, ChildEntry entry) {
    if (entry.desired() instanceof DesiredState.Started started) {
      return context.effectiveSpec(name, started);
    } else if (entry.storedSpec().isPresent()) {
      return entry.storedSpec().get();
    }
    DeclaredChild known = declared.get(name);
    if (known != null) {
      return known.spec();
    }
    return entry.shouldRun() ? specFromReport(entry) : NO_SPEC;
  }

  /**
   * The specification of a child that another node declares and whose bean this node lacks. It cannot run here, but can
   * move to a node with its bean. Null for a per-node child.
   */
  private static @Nullable StoredSpec specFromReport(ChildEntry entry) {
    ChildInfo report = entry.report();
    return report == null || entry.isPerNode()
        ? null
        : plainSpec(report.bean(), Restart.PERMANENT, BeanPolicy.DEFAULT.limit());
  }

  private static StoredSpec plainSpec(String bean, Restart restart, RestartLimit limit) {
    return new StoredSpec(
        bean, restart, limit, StoredSpec.DEFAULT_STOP, StoredSpec.ANYWHERE, new byte[0]);
  }

  private ChildController add(String name, ChildEntry entry, StoredSpec spec) {
    DeclaredChild known = declared.get(name);
    int index = known == null
        ? context.node().declared(name).map(DeclaredChild::index).orElse(0)
        : known.index();
    ChildController child = new ChildController(name, index, entry, spec, grant, context);
    child.adopt(entry, spec);
    child.activation().startAt(starts);
    children.put(name, child);
    return child;
  }

  /** The controller for a decision about a name; {@link #dropIfFinished} must be called afterwards. */
  ChildController controllerForDecision(String name) {
    ChildController present = children.get(name);
    if (present != null) {
      return present;
    }
    if (evicted.isUnresolved(name)) {
      throw new IllegalStateException("child '" + name + "' may be evicted, and was not looked up");
    }
    ChildEntry known = inactive.getOrDefault(name, NOTHING);
    return add(name, known, known.storedSpec().orElse(NO_SPEC));
  }

  /** Drops the controller of a child for which nothing is left to do, and retains only its entry. */
  void dropIfFinished(ChildController child) {
    if (child.isFinished()) {
      starts = Math.max(starts, child.activation().starts());

      if (child.decision().isReplicated() || child.entry().isPassivated()) {
        unconfirmed.remove(child.name());
      } else {
        unconfirmed.add(child.name());
      }
      // A concurrent reader that misses the controller must find its facts.
      inactive.put(child.name(), child.entry());
      children.remove(child.name());
      evicted.onInactive(child.name(), child.entry());
    }
  }
}
