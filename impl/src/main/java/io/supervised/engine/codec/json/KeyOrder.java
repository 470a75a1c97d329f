package io.supervised.engine.codec.json;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Protects the order of a map's keys against tools that sort the members of objects, and against JavaScript, which puts integers first. */
final class KeyOrder {
  private static final Pattern INTEGER = Pattern.compile("0|[1-9]\\d{0,9}");
  private static final long MAX_ARRAY_INDEX = 0xfffffffeL;

  private KeyOrder() {}

  /** Whether such a tool could change the order. Tools disagree on the rank of surrogates. */
  static boolean isAtRisk(List<String> keys) {
    return keys.size() > 1
        && (!keys.equals(keys.stream().sorted().toList())
            || keys.stream()
                .anyMatch(key ->
                    isIndex(key) || key.chars().anyMatch(at -> Character.isSurrogate((char) at))));
  }

  /**
   * Returns the order of the members, unless a tool may have caused it. In that case, new keys follow the exported ones.
   *
   * @param rearranged whether a tool has reordered the members of the whole document
   */
  static Collection<String> restore(
      Set<String> members, List<String> exported, boolean rearranged) {
    Set<String> restored = new LinkedHashSet<>(exported);
    restored.retainAll(members);
    boolean unchanged =
        members.stream().filter(restored::contains).toList().equals(List.copyOf(restored));
    restored.addAll(members);
    return !unchanged && (rearranged || hasIndexesFirst(members)) ? restored : members;
  }

  private static boolean hasIndexesFirst(Set<String> keys) {
    List<Long> indexes =
        keys.stream().filter(KeyOrder::isIndex).map(Long::valueOf).sorted().toList();
    return !indexes.isEmpty()
        && indexes.equals(
            keys.stream().takeWhile(KeyOrder::isIndex).map(Long::valueOf).toList());
  }

  private static boolean isIndex(String key) {
    return INTEGER.matcher(key).matches() && Long.parseLong(key) <= MAX_ARRAY_INDEX;
  }
}
