package io.supervised.engine.codec.tree;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Hashes and orders values by their known content, independently of the JVM, the order of fields and the width of integers. */
public final class Fingerprints {
  /** Bounds the work for shared nodes, and ends cycles. */
  private static final int SHARED_LEVELS = 2;

  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  private Fingerprints() {}

  static long of(@Nullable Object value) {
    return of(value, SHARED_LEVELS, 0);
  }

  private static long of(@Nullable Object value, int levels, int depth) {
    return switch (value) {
      case TreeNode node -> {
        int left = node.isShared() ? levels - 1 : levels;
        yield left < 0 || depth > StateDocument.MAX_DEPTH ? 0 : ofNode(node, left, depth + 1);
      }
      case String text -> {
        long hash = 1;
        for (int at = 0; at < text.length(); at++) {
          hash = mix(hash + text.charAt(at));
        }
        yield hash;
      }
      case Integer number -> number;
      case Long number -> number;
      case Number number -> Double.doubleToLongBits(number.doubleValue());
      case null, default ->
        mix(1L
            + (value instanceof byte[] bytes ? Arrays.hashCode(bytes) : Objects.hashCode(value)));
    };
  }

  private static long ofNode(TreeNode node, int levels, int depth) {
    if (node.kind() == NodeKind.ENUM) {
      return of(node.shape().fields().get(0).current());
    }
    long hash = node.kind() == NodeKind.OBJECT ? node.type().hashCode() : 0;
    for (int at = 0; at < node.known(); at++) {
      long position = node.kind() == NodeKind.OBJECT
          ? node.shape().fields().get(at).current().hashCode()
          : at + 1;
      hash += mix(mix(position) + of(node.values()[at], levels, depth));
    }
    return hash;
  }

  /** Spreads the bits of a number. */
  public static long mix(long value) {
    long product = value * MULTIPLIER;
    return product ^ (product >>> 29);
  }

  private record SortKey(String text, long hash, int index) implements Comparable<SortKey> {
    @Override
    public int compareTo(SortKey other) {
      return hash == other.hash ? text.compareTo(other.text) : Long.compare(hash, other.hash);
    }
  }

  /** Sorts a hash set or map, whose iteration order depends on its history and on the JVM. */
  public static void sort(TreeNode node) {
    int width = node.kind() == NodeKind.MAP ? 2 : 1;
    @Nullable Object[] unsorted = node.values().clone();
    SortKey[] keys = new SortKey[unsorted.length / width];
    for (int at = 0; at < keys.length; at++) {
      Object key = unsorted[at * width];
      keys[at] =
          key instanceof String text ? new SortKey(text, 0, at) : new SortKey("", of(key), at);
    }
    Arrays.sort(keys);
    for (int at = 0; at < keys.length; at++) {
      System.arraycopy(unsorted, keys[at].index() * width, node.values(), at * width, width);
    }
  }
}
