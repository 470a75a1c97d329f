package io.supervised.workflow;

import io.supervised.workflow.History.Kind;
import io.supervised.workflow.History.State;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Matches the operations of one replay with the recorded ones by name, and knows which of those it has not visited. */
final class JournalCursor {

  static final int ALL = Integer.MAX_VALUE;

  /** A change may have the name of a step. */
  private record Key(boolean change, String name) {}

  private final List<Operation> recorded;
  private final Map<Key, Integer> positions = new HashMap<>();
  private final BitSet visited = new BitSet();

  JournalCursor(Journal journal) {
    recorded = List.copyOf(journal.operations);
    for (int at = 0; at < recorded.size(); at++) {
      positions.put(new Key(recorded.get(at).kind == Kind.CHANGE, recorded.get(at).name), at);
    }
  }

  /** Returns the operation of that name if it is among the first {@code limit}. It may be of another kind. */
  @Nullable
  Operation visit(Kind kind, String name, int limit) {
    Integer at = positions.get(new Key(kind == Kind.CHANGE, name));
    if (at == null || at >= limit) {
      return null;
    }
    visited.set(at);
    return recorded.get(at);
  }

  List<Operation> unvisited() {
    return unvisited(0, ALL).toList();
  }

  /** The first unvisited operation among the first {@code limit} that is not premature. */
  @Nullable
  Operation firstMissed(int limit) {
    return unvisited(0, limit).filter(each -> !each.premature).findFirst().orElse(null);
  }

  /** The first unvisited operation that is {@linkplain Operation#unwound unwound}. */
  @Nullable
  Operation firstUnwound() {
    return unvisited(0, ALL).filter(each -> each.unwound).findFirst().orElse(null);
  }

  /** The operations that follow all visited ones. */
  List<Operation> trailing() {
    return unvisited(visited.length(), ALL).toList();
  }

  /**
   * A clean-up that has run ahead of the method's next operation. One that has ended without a successor counts too,
   * because an exception must then have left the method.
   */
  @Nullable
  Operation firstOvertaking() {
    Operation unwound = firstUnwound();
    return unwound != null || unvisited(0, ALL).anyMatch(each -> each.state == State.PENDING)
        ? unwound
        : trailing().stream().findFirst().orElse(null);
  }

  private Stream<Operation> unvisited(int from, int limit) {
    return IntStream.iterate(
            visited.nextClearBit(from),
            at -> at < Math.min(limit, recorded.size()),
            at -> visited.nextClearBit(at + 1))
        .mapToObj(recorded::get);
  }
}
