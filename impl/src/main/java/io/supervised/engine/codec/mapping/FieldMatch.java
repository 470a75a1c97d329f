package io.supervised.engine.codec.mapping;

import io.supervised.engine.codec.tree.Name;
import io.supervised.engine.codec.tree.Shape;
import io.supervised.engine.codec.tree.TreeNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Assigns the fields of a stored shape to those of this release. An equal name takes precedence over a former one. Fields that shadow
 * each other are distinguished by the classes that declare them.
 */
final class FieldMatch {

  private static final String SHADOWED = "super.";

  private final int[] targets;
  private final int[] order;
  private final Shape merged;
  private final int unknown;
  private final List<String> missing = new ArrayList<>();
  private final List<Integer> added = new ArrayList<>();
  private final BitSet removed = new BitSet();

  /**
   * Throws a {@link MismatchException} if it is not certain to which class a stored value belongs.
   *
   * @param serialFields as {@link ClassModel#serialFields}
   */
  FieldMatch(Shape stored, Shape local, int serialFields) {
    targets = new int[stored.fields().size()];
    if (haveSameFields(stored, local)) {
      Arrays.setAll(targets, at -> at);
      order = targets;
      merged = local;
      unknown = 0;
      return;
    }
    Arrays.fill(targets, -1);
    Map<String, List<Integer>> candidates = byName(local);
    byName(stored).forEach((name, from) -> {
      List<Integer> to = candidates.get(name);
      if (to != null
          && !matchByOwner(stored, from, local, to)
          && !matchInOrder(from, to)
          // A release that recorded no owners also omitted the fields of plain superclasses.
          && !(stored.fields().get(from.get(0)).owner() == null
              && matchInOrder(from, to.stream().filter(at -> at < serialFields).toList()))) {
        throw new MismatchException("the field '" + name + "' is declared " + from.size()
            + " time(s) in the stored " + stored.type().current() + " and its superclasses, but "
            + to.size() + " time(s) in this release, and its class is not known");
      }
    });
    for (int target = 0; target < local.fields().size(); target++) {
      matchFormerName(stored, local.fields().get(target), target);
    }
    for (int at = 0; at < targets.length; at++) {
      removed.set(
          at, targets[at] < 0 && local.isRemoved(declared(stored.fields().get(at))));
    }
    order = IntStream.range(0, targets.length)
        .boxed()
        .sorted(Comparator.comparingInt(at -> targets[at] < 0 ? Integer.MAX_VALUE : targets[at]))
        .mapToInt(at -> at)
        .toArray();
    Set<String> taken = local.fields().stream().map(Name::current).collect(Collectors.toSet());
    List<Name> names = new ArrayList<>();
    for (int at : order) {
      Name field = stored.fields().get(at);
      names.add(
          targets[at] < 0
              ? field.withCurrent(unique(field.current(), taken))
              : local.fields().get(targets[at]));
    }
    merged = local.withFields(names);
    unknown = (int) IntStream.of(targets).filter(target -> target < 0).count();
  }

  /** The usual case, which needs no search. A shadowed field may have moved to another class although its stored name is the same. */
  private static boolean haveSameFields(Shape stored, Shape local) {
    int count = local.fields().size();
    boolean same = stored.fields().size() == count;
    for (int at = 0; same && at < count; at++) {
      String name = local.fields().get(at).current();
      same = name.equals(stored.fields().get(at).current()) && !name.startsWith(SHADOWED);
    }
    return same;
  }

  /** The name under which a field is stored after those in {@code taken}, to which it is added. */
  static String unique(String field, Set<String> taken) {
    String name = field;
    while (!taken.add(name)) {
      name = SHADOWED + name;
    }
    return name;
  }

  private static Name declared(Name field) {
    String name = field.current();
    return name.startsWith(SHADOWED)
        ? declared(field.withCurrent(name.substring(SHADOWED.length())))
        : field;
  }

  /** The indexes of the fields with each declared name, from the subclass upwards. */
  private static Map<String, List<Integer>> byName(Shape shape) {
    List<Name> fields = shape.fields();
    return IntStream.range(0, fields.size())
        .boxed()
        .sorted(Comparator.comparingInt(at -> fields.get(at).current().length()))
        .collect(Collectors.groupingBy(at -> declared(fields.get(at)).current()));
  }

  private boolean matchByOwner(Shape stored, List<Integer> from, Shape local, List<Integer> to) {
    Map<Integer, Integer> pairs = new HashMap<>();
    for (int at : from) {
      String owner = stored.fields().get(at).owner();
      to.stream()
          .filter(target ->
              Objects.requireNonNullElse(local.fields().get(target).owner(), "").equals(owner)
                  && !pairs.containsValue(target))
          .findFirst()
          .ifPresent(target -> pairs.put(at, target));
    }
    if (pairs.size() < Math.min(from.size(), to.size())) {
      return false;
    }
    pairs.forEach((at, target) -> targets[at] = target);
    return true;
  }

  private boolean matchInOrder(List<Integer> from, List<Integer> to) {
    if (from.size() != to.size()) {
      return false;
    }
    IntStream.range(0, from.size()).forEach(at -> targets[from.get(at)] = to.get(at));
    return true;
  }

  private void matchFormerName(Shape stored, Name field, int target) {
    if (IntStream.of(targets).noneMatch(each -> each == target)) {
      IntStream.range(0, targets.length)
          .filter(
              at -> targets[at] < 0 && declared(stored.fields().get(at)).matches(declared(field)))
          .findFirst()
          .ifPresentOrElse(at -> targets[at] = target, () -> {
            missing.add(field.current());
            if (!stored.isRemoved(declared(field))) {
              added.add(target);
            }
          });
    }
  }

  /** The local index of a stored field, or -1. */
  int target(int stored) {
    return targets[stored];
  }

  /** Whether either side has a field that the other lacks. */
  boolean differs() {
    return unknown > 0 || !missing.isEmpty();
  }

  /** The local fields without a stored value. */
  List<String> missing() {
    return missing;
  }

  /** The indexes of the {@link #missing} fields, except for those that the writer has declared as removed. */
  List<Integer> added() {
    return added;
  }

  /** Whether this release declares a stored field as removed. */
  boolean isRemoved(int stored) {
    return removed.get(stored);
  }

  /** Gives a node the names and order of this release, followed by its unknown fields. */
  void normalize(TreeNode node) {
    @Nullable Object[] values = new Object[order.length];
    for (int at = 0; at < values.length; at++) {
      values[at] = node.values()[order[at]];
    }
    node.set(merged, values, unknown);
  }
}
