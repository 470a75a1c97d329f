package io.supervised.engine.segment.hosting;

import io.supervised.engine.core.HeldSegments;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.SegmentListing;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.segment.DeclaredChild;
import io.supervised.engine.segment.PlacedNames;
import io.supervised.engine.segment.SegmentHint;
import io.supervised.engine.segment.SegmentLog;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Maps names to their segments and registry keys, and reads the registry entries of a segment. Thread-safe. */
final class SegmentReader {

  private final SegmentPlan plan;
  private final ChildRegistry registry;
  private final SegmentThreads threads;
  private final PlacedNames names;
  private final GroupWatch groups;

  SegmentReader(
      SegmentPlan plan,
      ChildRegistry registry,
      SegmentThreads threads,
      PlacedNames names,
      GroupWatch groups) {
    this.plan = plan;
    this.registry = registry;
    this.threads = threads;
    this.names = names;
    this.groups = groups;
  }

  // ---- segments and keys

  /** The segment of a name by its hash. */
  int homeOf(String child) {
    return plan.homeOf().applyAsInt(child);
  }

  /** The segment to which a name belongs, as far as this node knows. */
  int segmentOf(String child) {
    return names.segmentOf(child).orElseGet(() -> homeOf(child));
  }

  /** The segment that has written under a key. */
  int segmentOfKey(String key) {
    String child = RegistryKey.childOf(key);
    return RegistryKey.segment(child).orElseGet(() -> homeOf(child));
  }

  /** The key of a name in a segment. */
  String key(int segment, String child) {
    return segment == homeOf(child) ? child : RegistryKey.placed(segment, child);
  }

  /** The declaration of a child that starts automatically; empty if no bean declares it. */
  Optional<DeclaredChild> declared(String child) {
    return plan.declaredIn(homeOf(child)).stream()
        .filter(declared -> declared.name().equals(child))
        .findFirst();
  }

  /** Records where a name was placed, from its entry in a segment. */
  void learn(int segment, String child, ChildEntry entry) {
    if (entry.desired() instanceof DesiredState.Placed placed) {
      names.learn(child, new SegmentHint(placed.segment(), entry.moves()));
    } else if (segment != homeOf(child) && !(entry.desired() instanceof DesiredState.Moved)) {
      names.learn(child, new SegmentHint(segment, entry.moves()));
    }
  }

  // ---- reading

  /** The entries of a segment by name, and how many evicted children are not among them. */
  record Names(Map<String, ChildEntry> entries, int omitted) {}

  /** Reads a segment without its evicted children, except for declared and required ones. Blocks. */
  Names resident(int segment, Supplier<Stream<String>> required) {
    Names read = entries(segment, false);
    if (read.omitted() > 0) {
      Stream.concat(plan.declaredIn(segment).stream().map(DeclaredChild::name), required.get())
          .forEach(child ->
              read.entries().computeIfAbsent(child, name -> entry(segment, name).orElse(null)));
    }
    return read;
  }

  /** Blocks. */
  Names all(int segment) {
    return entries(segment, true);
  }

  /** Reads the entry of a name, unless it was purged. Blocks. */
  Optional<ChildEntry> entry(int segment, String child) {
    // the horizon first: live entries are rewritten before it advances
    TombstoneHorizon horizon = registry.horizon(key(segment, TombstoneHorizon.NAME));
    return registry.entryOrUnreadable(key(segment, child)).filter(entry -> !horizon.hides(entry));
  }

  private Names entries(int segment, boolean withEvicted) {
    if (plan.declaredIn(segment).stream().anyMatch(child -> plan.groups().has(child.name()))) {
      groups.read(); // what a grouped child may do depends on the others
    }
    Map<String, ChildEntry> known = new LinkedHashMap<>();
    if (segment == HeldSegments.LOCAL) {
      for (DeclaredChild child : plan.declaredIn(segment)) {
        registry.entryOrUnreadable(child.name()).ifPresent(entry -> known.put(child.name(), entry));
      }
      return new Names(known, 0);
    }
    TombstoneHorizon horizon = registry.horizon(key(segment, TombstoneHorizon.NAME));
    List<String> purged = new ArrayList<>();
    int hashed = segment % plan.hashed();
    SegmentListing listing = registry
        .guard()
        .read(hashed, () -> registry.list(hashed, withEvicted && segment == hashed));
    listing.decoded().forEach((key, entry) -> {
      String child = RegistryKey.name(key);
      if (segmentOfKey(key) != segment) {
        return;
      } else if (horizon.hides(entry)) {
        purged.add(child);
      } else {
        learn(segment, child, entry);
        known.put(child, entry);
      }
    });
    purge(segment, purged, horizon);
    return new Names(
        known, segment == hashed ? listing.omitted() : 0); // placed children are always listed
  }

  /** Removes the entries of purged names of a segment. */
  void purge(int segment, List<String> children, TombstoneHorizon horizon) {
    List<String> keys = children.stream().map(child -> key(segment, child)).toList();
    if (!keys.isEmpty()) {
      threads.read(
          () -> {
            registry.purge(keys, horizon);
            return keys;
          },
          done -> SegmentLog.LOG.debugf("segment %d has forgotten %d names", segment, done.size()),
          failed -> SegmentLog.LOG.debugf(failed, "segment %d has forgotten too little", segment));
    }
  }
}
