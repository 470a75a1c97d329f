package io.supervised.engine.codec.tree;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the predecessor of each node in the previous tree of the same child. Object identity is not enough, because an application
 * changes a record by building another one. In order of precedence, the predecessor is:
 *
 * <ol>
 *   <li>the node of the same object;
 *   <li>the node in the same field or under the same map key, unless it has another {@code id};
 *   <li>in a collection, a removed element that is equal, has the same key, or is similar and was at the same position;
 *   <li>an object that was removed elsewhere, and is equal or has the same key.
 * </ol>
 */
final class PredecessorMatcher {
  private static final String ID = "id";

  private final Map<TreeNode, TreeNode> predecessors = new HashMap<>();
  private final Map<TreeNode, TreeNode> sameObject = new HashMap<>();
  private final Set<TreeNode> claimed = new HashSet<>();
  private final Deque<TreeNode> pending = new ArrayDeque<>();

  /** Both lists start with the root, and have parents before their children. */
  PredecessorMatcher(List<TreeNode> before, List<TreeNode> after) {
    pair(before.get(0), after.get(0));
    pairByIdentity(before, after);
    descend();
    List<TreeNode> objects =
        after.stream().filter(node -> node.kind() == NodeKind.OBJECT).toList();
    pairBy(Fingerprints::of, before, objects, this::descend);
    pairBy(PredecessorMatcher::key, before, objects, this::descend);
  }

  @Nullable
  TreeNode predecessor(TreeNode node) {
    return predecessors.get(node);
  }

  /** The new node of the very object that an old node stands for. */
  @Nullable
  TreeNode sameObject(TreeNode old) {
    return sameObject.get(old);
  }

  private void pairByIdentity(List<TreeNode> before, List<TreeNode> after) {
    IdentityHashMap<@Nullable Object, TreeNode> bySource = new IdentityHashMap<>(before.size());
    before.forEach(old -> bySource.put(old.source(), old));
    for (TreeNode node : after) {
      TreeNode old = node.source() == null ? null : bySource.get(node.source());
      if (old != null) {
        sameObject.put(old, node);
        pair(old, node);
      }
    }
  }

  private void pair(TreeNode old, TreeNode node) {
    predecessors.put(node, old);
    claimed.add(old);
    pending.add(node);
  }

  private void descend() {
    for (TreeNode node = pending.poll(); node != null; node = pending.poll()) {
      TreeNode old = requireNonNull(predecessors.get(node));
      if (old.kind() == node.kind()) {
        switch (node.kind()) {
          case OBJECT -> pairFields(old, node);
          case LIST -> {
            if (node.source() instanceof Set) {
              pairMembers(nodes(old), nodes(node));
            } else {
              pairElements(nodes(old), nodes(node));
            }
          }
          case MAP -> pairEntries(old.elements(), node.elements());
          default -> {}
        }
      }
    }
  }

  private void pairFields(TreeNode old, TreeNode node) {
    for (int at = 0; at < node.known(); at++) {
      if (node.values()[at] instanceof TreeNode value) {
        int index = old.shape().indexOf(node.shape().fields().get(at).current());
        if (index >= 0 && index < old.known()) {
          pairInPlace(old.values()[index], value);
        }
      }
    }
  }

  private void pairInPlace(@Nullable Object before, @Nullable Object after) {
    if (TreeNode.unwrap(before) instanceof TreeNode old
        && TreeNode.unwrap(after) instanceof TreeNode node
        && !predecessors.containsKey(node)
        // If the old object has moved elsewhere, an unrelated one may have taken its place.
        && (sameObject.containsKey(old) ? areSimilar(old, node) : !differInId(old, node))) {
      pair(old, node);
    }
  }

  private void pairEntries(List<@Nullable Object> before, List<@Nullable Object> after) {
    Map<Long, Integer> byKey = new HashMap<>();
    for (int at = 0; at < before.size(); at += 2) {
      byKey.put(Fingerprints.of(before.get(at)), at);
    }
    for (int at = 0; at < after.size(); at += 2) {
      Object key = after.get(at) instanceof TreeNode node
          ? predecessors.getOrDefault(node, node)
          : after.get(at);
      Integer old = byKey.get(Fingerprints.of(key));
      if (old != null) {
        pairInPlace(before.get(old), after.get(at));
        pairInPlace(before.get(old + 1), after.get(at + 1));
      }
    }
  }

  private void pairElements(List<TreeNode> before, List<TreeNode> after) {
    if (isMappedInPlace(before, after)) {
      IntStream.range(0, after.size()).forEach(at -> pair(before.get(at), after.get(at)));
      return;
    }
    pairBy(Fingerprints::of, before, after, () -> {});
    pairBy(PredecessorMatcher::key, before, after, () -> {});
    Map<TreeNode, Integer> positions = new HashMap<>();
    IntStream.range(0, before.size()).forEach(at -> positions.put(before.get(at), at));
    int next = 0;
    for (TreeNode node : after) {
      TreeNode old = predecessors.get(node);
      if (old != null) {
        next = positions.getOrDefault(old, next - 1) + 1;
      } else if (next < before.size()
          && !claimed.contains(before.get(next))
          && areSimilar(before.get(next), node)) {
        pair(before.get(next++), node);
      }
    }
  }

  /** Takes precedence over equality: after {@code [1, 2]} was mapped to {@code [2, 3]}, the new 2 is the old 1. */
  private boolean isMappedInPlace(List<TreeNode> before, List<TreeNode> after) {
    return before.size() == after.size()
        && IntStream.range(0, after.size())
            .allMatch(at -> !claimed.contains(before.get(at))
                && !predecessors.containsKey(after.get(at))
                && Objects.equals(key(before.get(at)), key(after.get(at))))
        && before.stream().mapToLong(Fingerprints::of).sum()
            != after.stream().mapToLong(Fingerprints::of).sum(); // not just reordered
  }

  /** A set has no positions, so the one element that was added succeeds the one that was removed. */
  private void pairMembers(List<TreeNode> before, List<TreeNode> after) {
    pairBy(Fingerprints::of, before, after, () -> {});
    pairBy(PredecessorMatcher::key, before, after, () -> {});
    List<TreeNode> removed = unclaimed(before);
    List<TreeNode> added = unpaired(after);
    if (removed.size() == 1 && added.size() == 1 && areSimilar(removed.get(0), added.get(0))) {
      pair(removed.get(0), added.get(0));
    }
  }

  private List<TreeNode> unclaimed(List<TreeNode> before) {
    return before.stream().filter(old -> !claimed.contains(old)).toList();
  }

  private List<TreeNode> unpaired(List<TreeNode> after) {
    return after.stream().filter(node -> !predecessors.containsKey(node)).toList();
  }

  private void pairBy(
      Function<TreeNode, @Nullable Long> feature,
      List<TreeNode> before,
      List<TreeNode> after,
      Runnable afterEach) {
    List<TreeNode> open = unpaired(after);
    if (open.isEmpty()) {
      return;
    }
    Map<@Nullable Long, Deque<TreeNode>> candidates = new HashMap<>();
    unclaimed(before)
        .forEach(old -> candidates
            .computeIfAbsent(feature.apply(old), none -> new ArrayDeque<>(1))
            .add(old));
    candidates.remove(null);
    for (TreeNode node : open) {
      Deque<TreeNode> matching = candidates.get(feature.apply(node));
      while (matching != null && !matching.isEmpty() && !predecessors.containsKey(node)) {
        TreeNode old = matching.remove();
        if (!claimed.contains(old)) {
          pair(old, node);
          afterEach.run();
        }
      }
    }
  }

  private static List<TreeNode> nodes(TreeNode list) {
    return list.elements().stream()
        .map(TreeNode::unwrap)
        .filter(TreeNode.class::isInstance)
        .map(TreeNode.class::cast)
        .toList();
  }

  /** The hash of what identifies an object: its {@code id}, or else its first string or UUID. */
  private static @Nullable Long key(TreeNode node) {
    Object key = id(node);
    for (int at = 0; key == null && node.kind() == NodeKind.OBJECT && at < node.known(); at++) {
      Object value = node.values()[at];
      key = value instanceof String
              || (value instanceof TreeNode typed && typed.type().equals("UUID"))
          ? value
          : null;
    }
    return key == null ? null : Fingerprints.of(key) + Fingerprints.of(node.type());
  }

  private static @Nullable Object id(TreeNode node) {
    int at = node.shape().indexOf(ID);
    return at >= 0 && at < node.known() ? node.values()[at] : null;
  }

  private static boolean differInId(TreeNode old, TreeNode node) {
    return id(old) != null
        && id(node) != null
        && Fingerprints.of(id(old)) != Fingerprints.of(id(node));
  }

  private static boolean areSimilar(TreeNode old, TreeNode node) {
    if (old.kind() != node.kind() || differInId(old, node)) {
      return false;
    } else if (key(old) == null || Objects.equals(key(old), key(node))) {
      return true;
    }
    long equal = IntStream.range(0, old.known())
        .filter(at -> Fingerprints.of(old.values()[at])
            == Fingerprints.of(node.field(old.shape().fields().get(at).current())))
        .count();
    return 2 * equal > old.known();
  }
}
