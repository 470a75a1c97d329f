package io.supervised.engine.feature.query;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.base.wire.WireOutput;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.codec.index.Match.Position;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.feature.query.DecodedEntities.Decoded;
import io.supervised.engine.feature.query.TermPages.Term;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.ReplicatedMap;
import io.supervised.engine.registry.spill.SpillMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The terms of one entity type in this node's copy of one segment, in the spill file. It follows the changes of that copy, so it
 * covers every path on which a write can arrive. It only yields candidates. Thread-safe.
 */
final class SegmentIndex {

  /** The spill file treats a state without a child as opaque. */
  private static final String PAGE = RegistryKey.stateOf("page-");

  private static final String ROW = RegistryKey.stateOf("row-");
  private static final int TERMS_AT_ONCE = 10_000;

  /** What the index has of an entity. */
  private record Row(String name, List<Term> terms) {

    byte[] encode() {
      return WireOutput.encode(out -> {
        out.writeUTF(name);
        out.writeAll(terms, term -> term.writeTo(out));
      });
    }

    static Row decode(byte[] bytes) {
      return WireInput.decode(bytes, in -> new Row(in.readUTF(), in.readList(() -> Term.read(in))));
    }
  }

  /** A copy of the segment, and what has changed in it. */
  private record Followed(ReplicatedMap.Copy copy, ChangedKeys changes) {}

  private final int segment;
  private final Selection type;
  private final GridEntities grid;
  private final SpillMap scratch;

  /** The names that are in other segments, or that this node cannot read. */
  private final Set<String> unindexed = new HashSet<>();

  private @Nullable Followed followed;
  private @Nullable TermPages pages;

  /** {@code type} selects all entities, with the schema of this release. */
  SegmentIndex(int segment, Selection type, GridEntities grid, SpillMap scratch) {
    this.segment = segment;
    this.type = type;
    this.grid = grid;
    this.scratch = scratch;
  }

  /**
   * Visits the candidates of a selection, with every write that the copy had at this call.
   *
   * @param visitor gets the name and the position, and returns whether it wants more
   * @return the names that the caller must read itself; empty if this node has no copy, so that nothing was visited
   */
  synchronized Optional<List<String>> select(
      Selection selection, BiPredicate<String, Position> visitor) {
    if (!refresh()) {
      return Optional.empty();
    }
    // A visit usually follows the test of its terms, so both need one read.
    Map<String, Row> last = new HashMap<>();
    Function<String, Row> rows = id -> {
      last.keySet().removeIf(other -> !other.equals(id));
      return last.computeIfAbsent(id, _ -> requireNonNull(rowOf(id)));
    };
    new TermWalk(
            selection,
            requireNonNull(pages),
            id -> rows.apply(id).terms(),
            position -> visitor.test(rows.apply(position.id()).name(), position))
        .run();
    return Optional.of(List.copyOf(unindexed));
  }

  /** Indexes what has changed, and returns whether this node has a copy. Blocks. */
  synchronized boolean refresh() {
    Followed present = follow();
    if (present == null) {
      return false;
    }
    Optional<Set<String>> changed = present.changes().take();
    if (changed.filter(Set::isEmpty).isPresent()) {
      return true;
    }
    try {
      if (changed.isEmpty()) {
        clear();
        pages = new TermPages(scratch, PAGE);
      }
      index(changed
          .map(keys -> keys.stream().map(RegistryKey::childOf).distinct().toList())
          .orElseGet(() -> grid.namesIn(segment, type.prefix())));
    } catch (RuntimeException | Error failed) {
      drop();
      throw failed;
    }
    Followed now = follow();
    return now != null && now.changes().equals(present.changes());
  }

  @SuppressWarnings("ReferenceEquality") // equal entries make no equal copy
  private @Nullable Followed follow() {
    ReplicatedMap.Copy copy = grid.registry().listings().ownCopy(segment).orElse(null);
    if (followed != null && followed.copy() != copy) {
      drop();
    }
    if (followed == null && copy != null) {
      String states = RegistryKey.stateOf(type.prefix());
      followed = new Followed(
          copy, new ChangedKeys(key -> key.startsWith(type.prefix()) || key.startsWith(states)));
      copy.follow(followed.changes());
    }
    return followed;
  }

  /** Frees the space of the index, which its next use builds again. */
  synchronized void drop() {
    if (followed != null) {
      followed.copy().unfollow(followed.changes());
      followed = null;
      clear();
    }
  }

  private void clear() {
    scratch.clear();
    unindexed.clear();
    pages = null;
  }

  private void index(List<String> names) {
    NavigableMap<Term, Boolean> changes = new TreeMap<>();
    for (String name : names) {
      String id = EntityType.idAfter(type.prefix(), name);
      List<Term> terms = termsOf(name);
      Row row = rowOf(id);
      List<Term> before = row == null ? List.of() : row.terms();
      if (!terms.equals(before)) {
        before.forEach(term -> changes.put(term, false));
        terms.forEach(term -> changes.compute(term, (_, removed) -> removed == null ? true : null));
        var _ = terms.isEmpty()
            ? scratch.remove(ROW + id)
            : scratch.put(ROW + id, new Row(name, terms).encode());
      }
      if (changes.size() >= TERMS_AT_ONCE) {
        requireNonNull(pages).apply(changes);
      }
    }
    requireNonNull(pages).apply(changes);
  }

  private List<Term> termsOf(String name) {
    Supplier<Optional<Decoded>> frames = grid.read(type, name);
    Optional<Decoded> decoded;
    try {
      decoded = frames.get();
    } catch (RuntimeException unreadable) {
      decoded = Optional.empty(); // each query reads it again, and reports the cause
    }
    var _ = decoded.isEmpty() ? unindexed.add(name) : unindexed.remove(name);
    return decoded.map(Decoded::entity).stream()
        .flatMap(entity -> IntStream.range(
                Selection.BY_ID, type.schema().fields().size())
            .boxed()
            .flatMap(field ->
                entity.values().keys(field).stream().map(key -> new Term(field, key, entity.id()))))
        .toList();
  }

  private @Nullable Row rowOf(String id) {
    byte[] row = scratch.get(ROW + id);
    return row == null ? null : Row.decode(row);
  }
}
