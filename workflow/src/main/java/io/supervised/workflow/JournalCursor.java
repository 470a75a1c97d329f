package io.supervised.workflow;

import io.supervised.workflow.History.Kind;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

  @Nullable
  Operation firstUnvisited() {
    int at = visited.nextClearBit(0);
    return at < recorded.size() ? recorded.get(at) : null;
  }

  /** The first unvisited operation that is {@linkplain Operation#unwound unwound}. */
  @Nullable
  Operation firstUnwound() {
    int at = visited.nextClearBit(0);
    while (at < recorded.size() && !recorded.get(at).unwound) {
      at = visited.nextClearBit(at + 1);
    }
    return at < recorded.size() ? recorded.get(at) : null;
  }

  /** The first unvisited operation among the first {@code limit} that is not premature. */
  @Nullable
  Operation firstMissed(int limit) {
    int at = visited.nextClearBit(0);
    while (at < recorded.size() && recorded.get(at).premature) {
      at = visited.nextClearBit(at + 1);
    }
    return at < Math.min(limit, recorded.size()) ? recorded.get(at) : null;
  }
}
