package io.supervised.engine.child.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** An immutable sorted map whose changes take logarithmic time, because they share all other nodes: a treap. */
final class SortedTree<K extends Comparable<K>, V> {

  private record Node<K, V>(
      K key,
      V value,
      int priority,
      @Nullable Node<K, V> left,
      @Nullable Node<K, V> right) {

    Node<K, V> over(@Nullable Node<K, V> lower, @Nullable Node<K, V> higher) {
      return new Node<>(key, value, priority, lower, higher);
    }
  }

  private final @Nullable Node<K, V> root;
  private final int size;

  SortedTree() {
    this(null, 0);
  }

  private SortedTree(@Nullable Node<K, V> root, int size) {
    this.root = root;
    this.size = size;
  }

  int size() {
    return size;
  }

  @Nullable
  V get(K key) {
    Node<K, V> found = ceilingNode(key);
    return found != null && found.key.compareTo(key) == 0 ? found.value : null;
  }

  /** The value of the least key that is not less than the given one. */
  @Nullable
  V ceiling(K key) {
    Node<K, V> found = ceilingNode(key);
    return found == null ? null : found.value;
  }

  private @Nullable Node<K, V> ceilingNode(K key) {
    Node<K, V> found = null;
    for (Node<K, V> node = root; node != null; ) {
      boolean fits = node.key.compareTo(key) >= 0;
      found = fits ? node : found;
      node = fits ? node.left : node.right;
    }
    return found;
  }

  SortedTree<K, V> put(K key, V value) {
    return new SortedTree<>(put(root, key, value), get(key) == null ? size + 1 : size);
  }

  private Node<K, V> put(@Nullable Node<K, V> node, K key, V value) {
    if (node == null) {
      return new Node<>(key, value, ThreadLocalRandom.current().nextInt(), null, null);
    }
    int order = key.compareTo(node.key);
    if (order == 0) {
      return new Node<>(key, value, node.priority, node.left, node.right);
    }
    Node<K, V> below = put(order < 0 ? node.left : node.right, key, value);
    if (below.priority <= node.priority) {
      return order < 0 ? node.over(below, node.right) : node.over(node.left, below);
    }
    return order < 0
        ? below.over(below.left, node.over(below.right, node.right))
        : below.over(node.over(node.left, below.left), below.right);
  }

  SortedTree<K, V> remove(K key) {
    return get(key) == null ? this : new SortedTree<>(remove(root, key), size - 1);
  }

  private @Nullable Node<K, V> remove(@Nullable Node<K, V> node, K key) {
    if (node == null) {
      return null;
    }
    int order = key.compareTo(node.key);
    if (order == 0) {
      return join(node.left, node.right);
    }
    return order < 0
        ? node.over(remove(node.left, key), node.right)
        : node.over(node.left, remove(node.right, key));
  }

  private @Nullable Node<K, V> join(@Nullable Node<K, V> lower, @Nullable Node<K, V> higher) {
    if (lower == null || higher == null) {
      return lower == null ? higher : lower;
    }
    return lower.priority > higher.priority
        ? lower.over(lower.left, join(lower.right, higher))
        : higher.over(join(lower, higher.left), higher.right);
  }

  /** Visits the entries in the order of their keys. */
  void forEach(BiConsumer<K, V> action) {
    visit(root, action);
  }

  private void visit(@Nullable Node<K, V> node, BiConsumer<K, V> action) {
    if (node != null) {
      visit(node.left, action);
      action.accept(node.key, node.value);
      visit(node.right, action);
    }
  }

  List<V> values() {
    List<V> values = new ArrayList<>(size);
    forEach((key, value) -> values.add(value));
    return values;
  }
}
