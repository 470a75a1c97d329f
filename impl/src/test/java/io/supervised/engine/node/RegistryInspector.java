package io.supervised.engine.node;

import io.supervised.engine.node.application.ReleaseHistory;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.hosting.SegmentHost;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Inspects a node's copy of the registry. */
public final class RegistryInspector {

  private RegistryInspector() {}

  /** Returns the names for which the node has an entry or a state. */
  public static Set<String> names(Node node) {
    Set<String> names = new TreeSet<>();
    node.parts
        .hosting
        .registry
        .listings()
        .forEach((key, entry) -> names.add(RegistryKey.name(key)));
    node.parts.hosting.registry.listings().states().keySet().stream()
        .filter(key -> !TombstoneHorizon.isKey(key) && !key.equals(ReleaseHistory.KEY))
        .forEach(key -> names.add(RegistryKey.name(RegistryKey.childOf(key))));
    return names;
  }

  /** Whether exactly these children have left both the data grid's heap and the segments of a node that holds them all. */
  public static boolean areEvicted(Node node, List<String> children) {
    return node.parts.hosting.registry.listings().forEachResident((key, entry) -> {})
            == children.size()
        && children.stream().allMatch(child -> isUnresolved(node, child));
  }

  public static ChildRegistry registry(Node node) {
    return node.parts.hosting.registry;
  }

  public static void evictFromGrid(Node node) {
    node.parts.hosting.segments.maintenance().evictFromGrid(Duration.ZERO);
  }

  /** Asks for all names in one task of the node's segments, so that all but the first of each segment share a query. */
  public static CompletableFuture<?> lookUpTogether(Node node, List<String> children) {
    SegmentHost segments = node.parts.hosting.segments;
    return segments.change(
        "another-name",
        _ -> CompletableFuture.allOf(children.stream()
                .map(child -> segments
                    .openFor(child)
                    .orElseThrow()
                    .resolving(child, false, () -> CompletableFuture.completedStage(true))
                    .toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new))
            .thenApply(_ -> Reply.UNSETTLED));
  }

  /** Whether the node holds the segment of a name, and would have to look the name up. */
  public static boolean isUnresolved(Node node, String child) {
    return node.parts
        .hosting
        .segments
        .openFor(child)
        .filter(segment -> segment.evicted().isUnresolved(child))
        .isPresent();
  }
}
