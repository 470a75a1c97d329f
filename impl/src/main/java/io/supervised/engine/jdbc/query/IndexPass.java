package io.supervised.engine.jdbc.query;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.codec.index.Match.Position;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.jdbc.BoundedTransactions;
import io.supervised.engine.jdbc.Dialect;
import io.supervised.engine.jdbc.PostgreSqlPlans;
import io.supervised.engine.jdbc.Statements;
import io.supervised.engine.jdbc.index.IndexKeys;
import io.supervised.engine.jdbc.index.IndexedValues;
import io.supervised.engine.jdbc.index.Selections;
import io.supervised.engine.jdbc.query.SummaryFormat.Summary;
import io.supervised.engine.jdbc.table.EntryTable;
import io.supervised.engine.jdbc.table.Sql;
import io.supervised.engine.jdbc.table.StateTerms;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Reads the candidates of one selection from the {@link IndexTable}, a slice with each statement. Its steps run on other threads, one at a time. */
final class IndexPass {
  static final int MAX_CANDIDATES = 256;

  /** For the states of a slice. A slice of the least size may exceed it. */
  private static final int MAX_BYTES = 4 << 20;

  private static final int MAX_SUSPECTS = 64;

  private final EntryTable table;
  private final IndexedType type;
  private final Dialect dialect;
  private final int selective;
  private final IndexTable.Candidates candidates;

  /** What remains of the selection's {@linkplain Selections#parts parts}. */
  private final Deque<Selection> parts;

  private final List<Sql> suspects = new ArrayList<>();

  /** Whether the statements read only summaries. They do until they meet an entity without one. */
  private boolean onlySummaries;

  private boolean metUnsummarized;
  private boolean plannedByIndexes;

  /** Has the key of the id. */
  private @Nullable Position from;

  private int size;

  /** A slice of this size has states of any size. It must exceed the number of candidates with one position. */
  private int leastSize = 2;

  /** A row of {@link IndexSql#candidates}; {@code position} has the key of the id. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Row(
      Position position,
      byte @Nullable [] summary,
      @Nullable Content entry,
      @Nullable Content state) {}

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Content(String id, byte[] bytes) {}

  /** {@code selective} is that of a {@link IndexSql.Slice}; {@code expectsSummaries} affects only the speed. */
  IndexPass(
      EntryTable table,
      IndexedType type,
      Dialect dialect,
      Selection selection,
      int selective,
      boolean expectsSummaries,
      IndexTable.Candidates candidates) {
    this.table = table;
    this.type = type;
    this.dialect = dialect;
    this.parts = new ArrayDeque<>(Selections.parts(selection));
    this.selective = selective;
    this.onlySummaries = expectsSummaries;
    this.candidates = candidates;
    Position after = parts.isEmpty() ? null : parts.element().window().after();
    this.from = after == null ? null : new Position(after.key(), IndexKeys.text(after.id()));
    int wanted = selection.window().limit();
    this.size = wanted == 0 ? MAX_CANDIDATES : Math.min(wanted + 1, MAX_CANDIDATES);
  }

  boolean isFinished() {
    return parts.isEmpty();
  }

  boolean hasMetUnsummarized() {
    return metUnsummarized;
  }

  /** Conditions for some of the terms whose entities have another value. */
  List<Sql> suspects() {
    return suspects;
  }

  /** As {@link #next}, for all remaining candidates, in one snapshot of the database. */
  boolean rest(
      Connection connection, Sql incomplete, @Nullable SummaryFormat format, Duration maxIdle)
      throws SQLException, IOException {
    connection.setAutoCommit(false);
    try (BoundedTransactions bounded = new BoundedTransactions(connection)) {
      Connection snapshot = bounded.beginSnapshot(maxIdle);
      boolean complete = true;
      while (complete && !isFinished()) {
        complete = next(snapshot, incomplete, format);
      }
      return complete;
    }
  }

  /**
   * Reads the next candidates, or returns false if the index is incomplete. One statement does both, because a node of another release may
   * remove terms at any time. It repeats the last candidate, since an entity that has moved can have several with one position.
   *
   * @param format null if the table has no summaries
   */
  boolean next(Connection connection, Sql incomplete, @Nullable SummaryFormat format)
      throws SQLException, IOException {
    long now = candidates.expiryClock();
    Selection part = parts.element();
    IndexSql builder = new IndexSql(type, part, dialect);
    IndexSql.Slice slice = new IndexSql.Slice(
        selective, from, size, size > leastSize ? MAX_BYTES / size : Integer.MAX_VALUE);
    onlySummaries &= format != null;
    Sql sql = onlySummaries
        ? builder.summaries(incomplete, requireNonNull(format), slice)
        : builder.candidates(incomplete, format, now, slice);
    List<Row> found = new ArrayList<>(size);
    AtomicBoolean complete = new AtomicBoolean(true);
    Statements.RowAction collect = row -> {
      byte[] term = row.getBytes(1);
      if (term == null) {
        complete.set(false);
      } else {
        found.add(read(term, row));
      }
    };
    boolean byIndexes = format != null && builder.readsOneRange(selective);
    if (byIndexes) {
      PostgreSqlPlans.queryByIndexes(connection, sql.text(), sql.values(), collect);
    } else {
      if (plannedByIndexes && !connection.getAutoCommit()) {
        PostgreSqlPlans.reset(connection);
      }
      Statements.query(connection, sql.text(), sql.values(), collect);
    }
    plannedByIndexes = byIndexes;
    if (complete.get()) {
      found.sort(
          (one, other) -> Selections.compareKeys(part.order(), one.position(), other.position()));
      offer(found, builder.driver(), format, now);
    }
    return complete.get();
  }

  private Row read(byte[] term, ResultSet row) throws SQLException {
    Position position = new Position(IndexedType.keyOf(term), StateTerms.key(row.getBytes(2)));
    byte[] summary = row.getBytes(3);
    return summary != null || onlySummaries
        ? new Row(position, summary, null, null)
        : new Row(position, null, content(row, 4), content(row, 6));
  }

  private static @Nullable Content content(ResultSet row, int idColumn) throws SQLException {
    byte[] bytes = row.getBytes(idColumn + 1);
    return bytes == null ? null : new Content(row.getString(idColumn), bytes);
  }

  /** If it returns early, the next statement begins with the present row. */
  private void offer(List<Row> found, int driver, @Nullable SummaryFormat format, long now)
      throws IOException {
    Position start = from;
    int largest = 1;
    for (Row row : found) {
      from = row.position();
      boolean more;
      if (format != null && row.summary() != null && format.isValidAt(row.summary(), now)) {
        Summary summary = format.decode(row.summary());
        more = !hasTerm(summary.values(), driver, row.position())
            || candidates.summarized(summary.id(), summary.values());
      } else if (onlySummaries) {
        metUnsummarized = true;
        onlySummaries = false;
        return;
      } else if (row.state() != null && row.state().bytes().length == 0 && size > leastSize) {
        size = Math.max(leastSize, size / 8);
        return;
      } else {
        metUnsummarized = true;
        largest = Math.max(largest, row.state() == null ? 0 : row.state().bytes().length);
        more = offerStored(row, driver);
      }
      if (!more) {
        parts.clear();
        return;
      }
    }
    if (found.size() < size) {
      parts.remove();
      from = null;
    } else if (Objects.equals(from, start)) {
      leastSize *= 2;
    }
    size =
        Math.max(leastSize, Math.min(MAX_CANDIDATES, Integer.highestOneBit(MAX_BYTES / largest)));
  }

  private boolean hasTerm(IndexedValues values, int field, Position position) {
    boolean has = values.keys(field).contains(position.key());
    if (!has && suspects.size() < MAX_SUSPECTS) {
      suspects.add(Sql.of(
          "(term = ? AND entity_id = ?)",
          StateTerms.bytes(type.term(field, position.key())),
          StateTerms.bytes(position.id())));
    }
    return has;
  }

  /** Returns whether more are wanted. Terms without both rows are those of an entity that a restore or another release has removed. */
  private boolean offerStored(Row row, int driver) {
    Map.Entry<String, ChildEntry> entry = decode(row.entry());
    Map.Entry<String, ChildEntry> state = decode(row.state());
    return (entry == null && state == null)
        || candidates.stored(
            entry != null
                ? entry.getKey()
                : RegistryKey.childOf(requireNonNull(state).getKey()),
            entry == null ? null : entry.getValue(),
            state == null ? null : state.getValue(),
            values -> hasTerm(values, driver, row.position()));
  }

  private Map.@Nullable Entry<String, ChildEntry> decode(@Nullable Content content) {
    if (content == null) {
      return null;
    }
    Map.Entry<String, byte[]> row = table.decode(content.id(), content.bytes());
    return Map.entry(row.getKey(), EntryCodec.readOrUnreadable(row.getKey(), row.getValue()));
  }
}
