package io.supervised.engine.segment;

import static java.util.Objects.requireNonNull;

import io.supervised.ChildInfo;
import io.supervised.Restart;
import io.supervised.RestartLimit;
import io.supervised.engine.bean.BeanPolicy;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.Version;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The names of a segment: those that run here, or should, each with its {@link ChildController}, and those of which something else is
 * known. Not thread-safe, but for {@link #controller} and {@link #entry}.
 */
final class KnownNames {

  private static final StoredSpec NO_SPEC = new StoredSpec(
      "",
      Restart.TEMPORARY,
      new RestartLimit(0, Duration.ofMillis(1)),
      StoredSpec.DEFAULT_STOP,
      StoredSpec.ANYWHERE,
      new byte[0]);
  private static final ChildEntry NOTHING =
      new ChildEntry(new DesiredState.Ended(new UUID(0, 0)), Version.NONE, Version.NONE, null);

  private final Map<String, DeclaredChild> declared;
  private final Grant grant;
  private final SegmentContext context;
  private final Map<String, ChildController> children = new ConcurrentHashMap<>();

  /** What does not run. What is here of a name that has a controller is old; it stays, for a reader who missed that one. */
  private final Map<String, ChildEntry> resting = new ConcurrentHashMap<>();

  private final EvictedNames evicted;

  private long starts; // of children that are over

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
    return Stream.concat(children.keySet().stream(), resting.keySet().stream());
  }

  /** Those that run or should, or have not quite ended: a copy. */
  List<ChildController> children() {
    return List.copyOf(children.values());
  }

  /** The name, if it runs or should, or has not quite ended. For any thread. */
  @Nullable
  ChildController controller(String name) {
    return children.get(name);
  }

  /** What is known of a name; null if nothing is. For any thread. */
  @Nullable
  ChildEntry entry(String name) {
    ChildController child = children.get(name); // first, since children that are over come to rest
    return child == null ? resting.get(name) : child.entry();
  }

  void forEachPassivated(BiConsumer<String, ChildEntry> action) {
    resting.forEach((name, entry) -> {
      if (entry.isPassivated() && !children.containsKey(name)) {
        action.accept(name, entry);
      }
    });
  }

  /** Names that are over and need not be known any more, of which nothing was written since. */
  List<String> over(TombstoneHorizon horizon) {
    return resting.entrySet().stream()
        .filter(known -> known.getValue().isForgettable() && horizon.hides(known.getValue()))
        .map(Map.Entry::getKey)
        .filter(name -> !children.containsKey(name))
        .toList();
  }

  /** Other names that the horizon would hide. */
  List<String> passing(TombstoneHorizon horizon) {
    return all()
        .distinct()
        .filter(name -> {
          ChildEntry entry = requireNonNull(entry(name));
          return horizon.hides(entry) && (children.containsKey(name) || !entry.isForgettable());
        })
        .toList();
  }

  /** Rewrites the entry of a name with a new version, and returns it. */
  ChildEntry writeAgain(String name) {
    ChildController child = children.get(name);
    if (child != null) {
      child.report();
      return child.entry();
    }
    ChildEntry entry = requireNonNull(resting.get(name)).writtenAgain(grant.nextWrite());
    resting.put(name, entry);
    context.put(name, entry);
    return entry;
  }

  void rewriteAll() {
    all().forEach(name -> context.put(name, requireNonNull(entry(name))));
  }

  void forget(List<String> over) {
    over.forEach(evicted::purged);
    over.forEach(resting::remove);
  }

  /** Has children run that their beans declare, unless something else is known of them. */
  void addDeclared() {
    declared.forEach((name, child) -> {
      if (entry(name) == null) {
        children.put(name, ChildController.declared(child, grant, context));
      }
    });
  }

  /** Takes over what the registry knows, if it is newer; or has the registry know what is newer here. */
  void learn(String name, ChildEntry entry) {
    ChildEntry present = entry(name);
    boolean unread = present != null && present.isUnread();
    if (entry.isUnread() && !unread) {
      SegmentLog.LOG.unread(name);
    }
    if (present == null || unread || entry.isNewerThan(present)) {
      adopt(name, entry);
    } else if (present.isNewerThan(entry)) {
      context.put(name, present);
    }
  }

  private void adopt(String name, ChildEntry entry) {
    StoredSpec spec = specOf(name, entry);
    if (spec == null) {
      return; // declared by nobody any more
    }
    ChildController child = children.get(name);
    if (child != null) {
      child.adopt(entry, spec);
    } else if (entry.runs() || entry.desired() instanceof DesiredState.Moved) {
      add(name, entry, spec);
    } else {
      resting.put(name, entry);
      evicted.rests(name, entry);
    }
  }

  private @Nullable StoredSpec specOf(String name, ChildEntry entry) {
    if (entry.desired() instanceof DesiredState.Started started) {
      return context.ruling(name, started);
    } else if (entry.storedSpec().isPresent()) {
      return entry.storedSpec().get();
    }
    DeclaredChild known = declared.get(name);
    if (known != null) {
      return known.spec();
    }
    return entry.runs() ? asTold(entry) : NO_SPEC;
  }

  /**
   * A child that another node declares, whose bean this one does not have: it can't run here, but go on to where its bean is. Null for one
   * that each node has of its own.
   */
  private static @Nullable StoredSpec asTold(ChildEntry entry) {
    ChildInfo report = entry.report();
    return report == null || entry.isOfItsNode()
        ? null
        : new StoredSpec(
            report.bean(),
            Restart.PERMANENT,
            BeanPolicy.DEFAULT.limit(),
            StoredSpec.DEFAULT_STOP,
            StoredSpec.ANYWHERE,
            new byte[0]);
  }

  private ChildController add(String name, ChildEntry entry, StoredSpec spec) {
    DeclaredChild known = declared.get(name);
    int index =
        known == null ? context.declared(name).map(DeclaredChild::index).orElse(0) : known.index();
    ChildController child = ChildController.of(name, index, entry, spec, grant, context);
    child.activation().startAt(starts);
    children.put(name, child);
    return child;
  }

  /** The name as something to decide about; {@link #restIfOver} is to be called afterwards. */
  ChildController toDecide(String name) {
    ChildController present = children.get(name);
    if (present != null) {
      return present;
    }
    if (evicted.isUnresolved(name)) {
      throw new IllegalStateException("child '" + name + "' may be evicted, and was not looked up");
    }
    ChildEntry known = resting.getOrDefault(name, NOTHING);
    return add(name, known, known.storedSpec().orElse(NO_SPEC));
  }

  /** Keeps only what is known of a child for which nothing is left to do. */
  void restIfOver(ChildController child) {
    if (child.isOver()) {
      starts = Math.max(starts, child.activation().starts());
      resting.put(child.name(), child.entry()); // first, for who asks meanwhile whether it is there
      children.remove(child.name());
      evicted.rests(child.name(), child.entry());
    }
  }
}
