package io.supervised.engine.jdbc.query;

import io.supervised.engine.jdbc.PostgreSqlPlans;
import io.supervised.engine.jdbc.SummarySchema;
import io.supervised.engine.jdbc.index.QueryLog;
import io.supervised.engine.jdbc.table.EntryTable;
import io.supervised.engine.jdbc.table.RowIndex;
import io.supervised.engine.jdbc.table.Sql;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.store.backend.FailureText;
import io.supervised.engine.registry.store.backend.StoreBackoff;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Adds the {@linkplain SummaryFormat summaries} of passivated entities to the {@link IndexTable}, in the background. It marks the rows of the
 * entry and the state, so that the trigger of {@link SummarySchema} drops the summary when either changes. An entity without a summary only takes
 * longer to query. The connections must be in auto-commit mode. Thread-safe, except for {@link #install} and {@link #writeNext}.
 */
final class SummaryWriter {
  private static final int ENTITIES_PER_STATEMENT = 128;
  private static final int BYTES_PER_READ = 4 << 20;

  /** The first attempts may only have met a lock. */
  private static final int SILENT_FAILURES = 2;

  private static final String UNMARKED =
      "(SELECT id, newness, content FROM supervised_entry WHERE cluster_name = ? AND status = "
          + RowIndex.PASSIVATED
          + " AND type_hash = ? AND summary_tag %s ORDER BY summary_tag LIMIT "
          + ENTITIES_PER_STATEMENT + ")";

  /** Skips an entity whose rows have changed since they were read, or are being changed. A missing state has the newness ''. The arrays rule out joins that read a whole index. */
  private static final String WRITE = """
      WITH unchanged AS (SELECT * FROM unnest(?::text[], ?::text[], ?::text[], ?::text[], ?::bytea[])
          v (entry_id, entry_newness, state_id, state_newness, summary)
        WHERE entry_newness = (SELECT newness FROM supervised_entry WHERE id = entry_id FOR UPDATE SKIP LOCKED)
          AND state_newness IN ('', (SELECT newness FROM supervised_entry WHERE id = state_id FOR UPDATE SKIP LOCKED))),
      marked AS (UPDATE supervised_entry SET summary_tag = ?, summary_peer = m.peer
        FROM unchanged, LATERAL (VALUES (entry_id, state_id), (state_id, entry_id)) m (own, peer)
        WHERE id = ANY (ARRAY[m.own]) AND (m.own = entry_id OR state_newness <> '')),
      summarized AS (UPDATE supervised_index i SET summary = NULLIF(u.summary, '') FROM unchanged u WHERE i.state_id = ANY (ARRAY[u.state_id]))
      SELECT COUNT(*) FROM unchanged""";

  private final EntryTable table;
  private final Collection<IndexedType> types;
  private final StoreBackoff retries = new StoreBackoff(StoreBackoff.INDEXING);

  /** The consecutive failures of {@link #writeNext}. */
  private final Map<IndexedType, Integer> failures = new ConcurrentHashMap<>();

  /** By the prefix of the type; empty unless the schema is complete. */
  private volatile Map<String, SummaryFormat> formats = Map.of();

  /** A row of {@code supervised_entry}; {@code content} is its key and entry, or null if it is damaged. */
  private record Stored(
      String id, String newness, Map.@Nullable Entry<String, ChildEntry> content) {}

  SummaryWriter(EntryTable table, Collection<IndexedType> types) {
    this.table = table;
    this.types = types;
  }

  /** Null if the table has no summaries that can be trusted. */
  @Nullable
  SummaryFormat formatOf(IndexedType type) {
    return formats.get(type.prefix);
  }

  /** Looks whether the schema is complete, and has been since the summaries were written. They also depend on the epoch and the definitions. */
  void detect(Connection connection, String epoch, IndexDefinitions definitions)
      throws SQLException {
    if (SummarySchema.isSupported(connection)) {
      formats = SummarySchema.installation(connection).stream()
          .flatMap(installation -> types.stream()
              .map(type -> SummaryFormat.of(
                  type, installation + epoch, definitions.origins(type, type.fields))))
          .collect(Collectors.toMap(format -> format.type().prefix, format -> format));
    }
  }

  /** Completes the schema if necessary, and returns whether it has done so. Queries are right without it, so a failure is only logged, once, and retried. */
  boolean install(Connection connection) {
    try {
      if (formats.isEmpty()
          && retries.nanosUntilDue() <= 0
          && SummarySchema.isSupported(connection)) {
        SummarySchema.install(connection);
        retries.reset();
        return true;
      }
    } catch (SQLException failed) {
      if (retries.failures() == SILENT_FAILURES) {
        QueryLog.LOG.summariesNotInstalled(FailureText.of(failed));
      }
      retries.failed();
    }
    return false;
  }

  /** Summarizes the next entities of a type, and returns whether more may be waiting. A lasting failure is logged once. */
  boolean writeNext(Connection connection, IndexedType type) throws SQLException {
    try {
      boolean more = summarizeNext(connection, type);
      failures.remove(type);
      return more;
    } catch (SQLException failed) {
      if (failures.merge(type, 1, Integer::sum) == SILENT_FAILURES + 1) {
        QueryLog.LOG.summariesNotWritten(type.prefix, FailureText.of(failed));
      }
      throw failed;
    }
  }

  private boolean summarizeNext(Connection connection, IndexedType type) throws SQLException {
    SummaryFormat format = formatOf(type);
    List<Stored> entries = format == null ? List.of() : unmarked(connection, format);
    if (format == null || entries.isEmpty()) {
      return false;
    }
    List<String> stateIds = entries.stream().map(this::stateIdOf).toList();
    String[] stateNewness = new String[entries.size()];
    byte[][] summaries = new byte[entries.size()][0];
    Arrays.fill(stateNewness, "");
    for (List<String> batch :
        EntryTable.batches(connection, stateIds, ENTITIES_PER_STATEMENT, BYTES_PER_READ)) {
      EntryTable.byId(connection, "id, newness, content", batch, "", row -> {
        Stored state = stored(row);
        int at = stateIds.indexOf(state.id());
        stateNewness[at] = state.newness();
        summaries[at] = summarize(format, entries.get(at), state).orElse(new byte[0]);
      });
    }
    AtomicInteger written = new AtomicInteger();
    String[] entryIds = entries.stream().map(Stored::id).toArray(String[]::new);
    String[] entryNewness = entries.stream().map(Stored::newness).toArray(String[]::new);
    String[] stateKeys = stateIds.toArray(String[]::new);
    List<Object> values =
        List.of(entryIds, entryNewness, stateKeys, stateNewness, summaries, format.tag());
    PostgreSqlPlans.queryByIndexes(connection, WRITE, values, row -> written.set(row.getInt(1)));
    return entries.size() == ENTITIES_PER_STATEMENT && written.get() > 0;
  }

  /** Each range of tags has a query of its own, so that none visits the entries that are done. */
  private List<Stored> unmarked(Connection connection, SummaryFormat format) throws SQLException {
    String cluster = table.origin().cluster();
    String type = format.type().hash;
    Sql sql = Sql.join(
        " UNION ALL ",
        List.of(
            Sql.of(UNMARKED.formatted("IS NULL"), cluster, type),
            Sql.of(UNMARKED.formatted("< ?"), cluster, type, format.tag()),
            Sql.of(UNMARKED.formatted("> ?"), cluster, type, format.tag())));
    List<Stored> entries = new ArrayList<>();
    PostgreSqlPlans.queryByIndexes(
        connection,
        sql.text() + " LIMIT " + ENTITIES_PER_STATEMENT,
        sql.values(),
        row -> entries.add(stored(row)));
    return entries;
  }

  private Stored stored(ResultSet row) throws SQLException {
    String id = row.getString(1);
    try {
      Map.Entry<String, byte[]> content = table.decode(id, row.getBytes(3));
      ChildEntry entry = EntryCodec.readOrUnreadable(content.getKey(), content.getValue());
      return new Stored(id, row.getString(2), Map.entry(content.getKey(), entry));
    } catch (RuntimeException damaged) { // must not hold up the other entities
      QueryLog.LOG.debugf(damaged, "row %s not summarized", id);
      return new Stored(id, row.getString(2), null);
    }
  }

  /** The id of no row if the entry is damaged, which then is marked alone. */
  private String stateIdOf(Stored entry) {
    return entry.content() == null
        ? ""
        : table.id(RegistryKey.stateOf(entry.content().getKey()));
  }

  /** An entity that cannot be read gets no summary, so that its queries read its rows and report the reason. */
  private static Optional<byte[]> summarize(
      SummaryFormat format, Stored entryRow, Stored stateRow) {
    if (entryRow.content() == null || stateRow.content() == null) {
      return Optional.empty();
    }
    String key = entryRow.content().getKey();
    ChildEntry entry = entryRow.content().getValue();
    if (!entry.isPassivated()) { // the level 2 release leaves the status of a row unchanged
      return Optional.empty();
    }
    try {
      return format
          .type()
          .summary(key, entry, stateRow.content().getValue())
          .flatMap(summary -> format.encode(summary, entry.expiry()));
    } catch (RuntimeException unreadable) {
      QueryLog.LOG.debugf(unreadable, "'%s' not summarized", key);
      return Optional.empty();
    }
  }
}
