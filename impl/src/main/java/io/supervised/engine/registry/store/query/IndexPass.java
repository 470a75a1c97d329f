package io.supervised.engine.registry.store.query;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.codec.index.IndexKeys;
import io.supervised.engine.codec.index.Match.Position;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.store.query.SummaryFormat.Summary;
import io.supervised.engine.registry.store.table.EntryTable;
import io.supervised.engine.registry.store.table.PostgreSqlPlans;
import io.supervised.engine.registry.store.table.Sql;
import io.supervised.engine.registry.store.table.StateTerms;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Reads the candidates of one selection from the {@link IndexTable}. Its steps run on other threads, one at a time. */
final class IndexPass {
  private static final int MAX_CANDIDATES = 256;

  private final EntryTable table;
  private final Selection selection;
  private final IndexSql builder;
  private final int selective;
  private final IndexTable.Candidates candidates;

  /** Whether the statements read only summaries. They do until they meet an entity without one. */
  private boolean onlySummaries;

  private boolean metUnsummarized;

  /** Has the key of the id. */
  private @Nullable Position from;

  private int size;
  private boolean finished;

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
      Selection selection,
      IndexSql builder,
      int selective,
      boolean expectsSummaries,
      IndexTable.Candidates candidates) {
    this.table = table;
    this.selection = selection;
    this.builder = builder;
    this.selective = selective;
    this.onlySummaries = expectsSummaries;
    this.candidates = candidates;
    Position after = selection.window().after();
    this.from = after == null ? null : new Position(after.key(), IndexKeys.text(after.id()));
    int wanted = selection.window().limit();
    this.size = wanted == 0 ? MAX_CANDIDATES : Math.min(wanted + 1, MAX_CANDIDATES);
  }

  boolean isFinished() {
    return finished;
  }

  boolean hasMetUnsummarized() {
    return metUnsummarized;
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
    IndexSql.Slice slice = new IndexSql.Slice(selective, from, size);
    onlySummaries &= format != null;
    Sql sql = onlySummaries
        ? builder.summaries(incomplete, requireNonNull(format), slice)
        : builder.candidates(incomplete, format, now, slice);
    List<Row> found = new ArrayList<>(size);
    AtomicBoolean complete = new AtomicBoolean(true);
    EntryTable.RowAction collect = row -> {
      byte[] term = row.getBytes(1);
      if (term == null) {
        complete.set(false);
      } else {
        found.add(read(term, row));
      }
    };
    if (format != null && builder.readsOneRange(selective)) {
      PostgreSqlPlans.queryByIndexes(connection, sql.text(), sql.values(), collect);
    } else {
      EntryTable.query(connection, sql.text(), sql.values(), collect);
    }
    if (complete.get()) {
      found.sort((one, other) -> selection.order().compare(one.position(), other.position()));
      offer(found, format, now);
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

  private void offer(List<Row> found, @Nullable SummaryFormat format, long now) throws IOException {
    for (int at = 0; at < found.size() && !finished; at++) {
      Row row = found.get(at);
      from = row.position();
      String orderKey = selection.order().field() == Selection.BY_ID
          ? IndexKeys.NULL
          : row.position().key();
      if (format != null && row.summary() != null && format.isValidAt(row.summary(), now)) {
        Summary summary = format.decode(row.summary());
        finished = !candidates.summarized(summary.id(), summary.values(), orderKey);
      } else if (onlySummaries) {
        onlySummaries = false;
        return; // the next statement begins with this row
      } else {
        metUnsummarized = true;
        finished = !offerStored(row, orderKey);
      }
    }
    finished |= found.size() < size;
    size = MAX_CANDIDATES;
  }

  /** Returns whether more are wanted. */
  private boolean offerStored(Row row, String orderKey) {
    if (row.entry() == null || row.state() == null) {
      return true;
    }
    Map.Entry<String, byte[]> entry = table.decode(row.entry().id(), row.entry().bytes());
    Map.Entry<String, byte[]> state = table.decode(row.state().id(), row.state().bytes());
    return candidates.stored(
        entry.getKey(),
        EntryCodec.readOrUnreadable(entry.getKey(), entry.getValue()),
        EntryCodec.readOrUnreadable(state.getKey(), state.getValue()),
        orderKey);
  }
}
