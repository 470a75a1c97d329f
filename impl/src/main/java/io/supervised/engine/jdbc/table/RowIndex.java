package io.supervised.engine.jdbc.table;

import io.supervised.engine.base.wire.Digests;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.jdbc.Statements;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.RestoreMarker;
import io.supervised.engine.registry.store.backend.EntryChange;
import java.io.UncheckedIOException;
import java.sql.Types;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Derives the indexed columns of a row from its entry. The values are stored format.
 *
 * <p>The level 2 release writes rows without these columns. The row of a child therefore repeats the newness for which they were derived, so that
 * {@link #STALE} finds it.
 */
public final class RowIndex {

  /** The status of a row that every full restart loads. */
  static final int RESIDENT = 0;

  /** The status of the entry of a passivated child. Its {@code round_no} is null if the child is placed, and therefore loaded. */
  public static final int PASSIVATED = 1;

  /** The status of a state or a page of receipts, which is only ever read by its key. */
  public static final int DEPENDENT = 2;

  static final String STALE = "(status IS NULL OR indexed_newness <> newness)";

  /** Among the values of a statement, a column stands for a null of its type. */
  record Column(String name, int type) implements Statements.TypedNull {}

  static final List<Column> COLUMNS = List.of(
      new Column("status", Types.INTEGER),
      new Column("segment_no", Types.INTEGER),
      new Column("indexed_newness", Types.VARCHAR),
      new Column("bean_hash", Types.VARCHAR),
      new Column("supervisor_hash", Types.VARCHAR),
      new Column("type_hash", Types.VARCHAR),
      new Column("due_at", Types.BIGINT),
      new Column("round_no", Types.BIGINT));

  private static final int HASH_BYTES = 8;
  private static final char SUPERVISOR_END = ':';
  private static final char TYPE_END = '/';

  private RowIndex() {}

  /** The values of {@link #COLUMNS}. The hashes of type and definition are null unless a state has indexed fields. */
  static List<@Nullable Object> values(
      EntryChange change,
      String newness,
      @Nullable String type,
      @Nullable String definition,
      int segment) {
    String key = change.key();
    ChildEntry entry = decode(change).orElse(null);
    if (RegistryKey.isState(key)) {

      return type == null
          ? unnamed(isDependent(key, entry) ? DEPENDENT : RESIDENT, segment, null)
          : Arrays.asList(DEPENDENT, segment, null, type, definition, null, null, null);
    } else if (entry == null
        || !(entry.isPassivated() || entry.desired() instanceof DesiredState.Started)) {
      return unnamed(RESIDENT, segment, newness);
    }
    boolean passivated = entry.isPassivated();
    boolean placed = RegistryKey.segment(key).isPresent();
    long due = entry.history().ticks().isEmpty() && entry.parked() == 0 ? entry.dueMillis() : 0;
    return Arrays.asList(
        passivated ? PASSIVATED : RESIDENT,
        segment,
        newness,
        entry.storedSpec().map(spec -> hash(spec.bean())).orElse(null),
        hashThrough(SUPERVISOR_END, RegistryKey.name(key)),
        placed ? null : hashThrough(TYPE_END, key),
        !passivated || due == PendingWork.NEVER ? null : due,
        !passivated || placed ? null : entry.written().grant().round());
  }

  /**
   * Whether a state has the status {@link #DEPENDENT}. The states of declared children and the nodes' own records have no start operation. Nor has
   * a deleted state, but a restart reads that with its tombstone. It keeps the status, so that a deletion adds no entries to the indexes.
   * The marker of a restore has an operation, but a node must see it before it starts a child.
   */
  public static boolean isDependent(String key, @Nullable ChildEntry entry) {
    return RegistryKey.isPage(key)
        || (entry != null
            && entry.desired() instanceof DesiredState.SavedState saved
            && !key.equals(RestoreMarker.KEY)
            && (!saved.startId().equals(DesiredState.NO_OPERATION)
                || (saved.state().isNone() && !RegistryKey.isInternal(key))));
  }

  /** The hash that the state rows of an entity type have, from the name of an entity or the prefix of the type. */
  public static String typeHash(String name) {
    return Objects.requireNonNullElse(hashThrough(TYPE_END, name), "-");
  }

  private static List<@Nullable Object> unnamed(int status, int segment, @Nullable String newness) {
    return Arrays.asList(status, segment, newness, null, null, null, null, null);
  }

  /** The condition for the children of some beans; empty without beans. A hash is hexadecimal, and therefore safe as a literal. */
  static String ofBeans(Collection<String> beans) {
    return beans.isEmpty()
        ? ""
        : beans.stream()
            .map(RowIndex::hash)
            .collect(Collectors.joining("', '", " AND bean_hash IN ('", "')"));
  }

  /** The condition for the names of a supervisor; empty if the prefix names none. */
  static String ofSupervisor(String prefix) {
    String hash = hashThrough(SUPERVISOR_END, prefix);
    return hash == null ? "" : " AND supervisor_hash = '" + hash + "'";
  }

  /** The condition for the entities with a prefix, except for placed ones. */
  static String ofType(String prefix) {
    return ofSupervisor(prefix) + " AND type_hash = '" + hashThrough(TYPE_END, prefix) + "'";
  }

  private static @Nullable String hashThrough(char separator, String name) {
    int end = name.indexOf(separator);
    return end < 0 ? null : hash(name.substring(0, end + 1));
  }

  /** A hash, since a name has no maximum length, and databases differ in which names they treat as equal. */
  private static String hash(String name) {
    return Digests.hex(name, HASH_BYTES);
  }

  public static Optional<ChildEntry> decode(EntryChange change) {
    try {
      return EntryCodec.read(change.key(), change.entry());
    } catch (UncheckedIOException damaged) { // it stays resident, and its reader reports it
      return Optional.empty();
    }
  }
}
