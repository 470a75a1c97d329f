package io.supervised.engine.jdbc.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.wire.Digests;
import io.supervised.engine.jdbc.Dialect;
import io.supervised.engine.jdbc.EntryIndexes;
import io.supervised.engine.jdbc.Statements;
import io.supervised.engine.jdbc.Statements.RowAction;
import io.supervised.engine.jdbc.TableDefinition;
import io.supervised.engine.jdbc.Tables;
import io.supervised.engine.jdbc.table.RowIndex.Column;
import io.supervised.engine.registry.ArchiveReader;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.log.StoreLog;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.Origin;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one cluster in the table of entries. {@link RowWriter} decides which of them to replace.
 *
 * <p>A row holds the number of its format, the number of segments of the cluster, the length of the key, the key in UTF-8, and the entry.
 * All later versions must read this format. A change requires a new format number.
 * Thread-safe.
 */
public final class EntryTable {

  static final int FORMAT = 1;

  static final TableDefinition DEFINITION = Tables.ENTRY;

  /** The {@code cluster_name} of the rows that hold no entry. No cluster can have this name, so no version reads them as entries. */
  public static final String RESERVED = "#store";

  static final EntryTable BOOKKEEPING = new EntryTable(new Origin(RESERVED, 0));

  /** The marker of a complete {@link TableMigration} is a row of the cluster with this format, key and newness. */
  private static final int MARKER_FORMAT = 2;

  private static final String MARKER_KEY = "\u0005indexed";
  private static final String MARKER_NEWNESS = "indexed";

  private static final int SHA256_BYTES = 32;
  private static final int HEADER = 3 * Integer.BYTES;

  private final Origin origin;
  private final String markerId;
  private volatile @Nullable ToIntFunction<String> segmentOfKey;
  private volatile boolean hasColumns;
  private volatile StateTerms.@Nullable Source terms;

  EntryTable(Origin origin) {
    this.origin = origin;
    this.markerId = id(MARKER_KEY);
  }

  public Origin origin() {
    return origin;
  }

  /** Makes writes fill the columns of {@link RowIndex}, whenever {@link #detectColumns} has found them. */
  void indexBy(ToIntFunction<String> segments) {
    segmentOfKey = segments;
  }

  public void writeTermsWith(StateTerms.@Nullable Source writer) {
    terms = writer;
  }

  /** Present if writes maintain the index table. */
  Optional<StateTerms.Source> terms() {
    return Optional.ofNullable(terms).filter(any -> isIndexing());
  }

  /** The key of the {@linkplain TombstoneHorizon#RESIDENT_NAME second horizon} that applies to a child; empty if it is placed. */
  Optional<String> residentHorizonOf(String key) {
    return Optional.ofNullable(segmentOfKey)
        .filter(any -> ArchiveReader.covers(key))
        .map(segments -> TombstoneHorizon.stateKey(
            TombstoneHorizon.RESIDENT_NAME, segments.applyAsInt(key), segments));
  }

  /** Whether a holder may have removed a row, because a stored horizon lies after its write. A page needs no horizon. */
  boolean mayBePurged(Connection connection, Row row) throws SQLException {
    String key = RegistryKey.childOf(row.change().key());
    if (RegistryKey.isInternal(key)) {
      return RegistryKey.isPage(key);
    }
    // a newness ends with the version of the write, and that of a horizon begins with its limit
    String written = row.newness().substring(row.newness().length() / 2);
    return horizonRows(connection, List.of(row)).values().stream()
        .anyMatch(horizon ->
            EntryCodec.newness(horizon).substring(0, written.length()).compareTo(written) > 0);
  }

  /** Reads the stored horizons of the segments of some rows. */
  Function<Row, TombstoneHorizon> horizons(Connection connection, List<Row> rows)
      throws SQLException {
    Map<String, byte[]> stored = horizonRows(connection, rows);
    return row -> TombstoneHorizon.read(name -> horizonKey(name, row)
        .flatMap(key ->
            Optional.ofNullable(stored.get(key)).flatMap(frame -> EntryCodec.read(key, frame))));
  }

  private Map<String, byte[]> horizonRows(Connection connection, List<Row> rows)
      throws SQLException {
    List<String> ids = Stream.of(TombstoneHorizon.NAME, TombstoneHorizon.RESIDENT_NAME)
        .flatMap(name -> rows.stream().flatMap(row -> horizonKey(name, row).stream()))
        .distinct()
        .map(this::id)
        .toList();
    return decode(contents(connection, ids));
  }

  private Optional<String> horizonKey(String name, Row row) {
    return Optional.ofNullable(segmentOfKey)
        .map(hash ->
            TombstoneHorizon.stateKey(name, RegistryKey.segmentOf(row.change().key(), hash), hash));
  }

  /** The value of the column {@code segment_no} for a key. */
  int segmentOf(String key) {
    return requireNonNull(segmentOfKey, "not indexing").applyAsInt(key);
  }

  void detectColumns(Connection connection) throws SQLException {
    hasColumns = EntryIndexes.hasColumns(connection);
  }

  boolean awaitsColumns() {
    return !hasColumns && segmentOfKey != null;
  }

  boolean isIndexing() {
    return hasColumns && segmentOfKey != null;
  }

  /** The columns that a write sets, besides the id and the cluster's name. */
  List<Column> columns() {
    List<Column> columns = new ArrayList<>(
        List.of(new Column("newness", Types.VARCHAR), new Column("content", Types.VARBINARY)));
    if (isIndexing()) {
      columns.addAll(RowIndex.COLUMNS);
    }
    return columns;
  }

  /** The values of a result of {@link #columns}. */
  List<@Nullable Object> values(Row row, List<Column> columns) {
    List<@Nullable Object> values = new ArrayList<>(List.of(row.newness(), content(row)));
    if (columns.size() > values.size()) {
      StateTerms indexed = row.terms();
      values.addAll(RowIndex.values(
          row.change(),
          row.newness(),
          indexed == null ? null : indexed.type(),
          indexed == null ? null : indexed.definition(),
          segmentOf(row.change().key())));
    }
    return values;
  }

  /**
   * Reads entries.
   *
   * @param condition empty for all entries, or SQL that begins with {@code AND}
   * @throws io.supervised.StartupException if one was written by a newer version, or for another number of segments
   */
  void read(Connection connection, String condition, BiConsumer<String, byte[]> action)
      throws SQLException {
    Statements.query(
        connection,
        "SELECT cluster_name, content, id FROM supervised_entry WHERE cluster_name = ?" + condition,
        List.of(origin.cluster()),
        row -> {
          // some databases compare names loosely
          if (origin.cluster().equals(row.getString(1)) && !markerId.equals(row.getString(3))) {
            Map.Entry<String, byte[]> entry = decode(row.getString(3), row.getBytes(2));
            action.accept(entry.getKey(), entry.getValue());
          }
        });
  }

  long count(Connection connection, String condition) throws SQLException {
    return number(
        connection,
        "SELECT COUNT(*) FROM supervised_entry WHERE cluster_name = ?" + condition,
        origin.cluster());
  }

  Optional<byte[]> entry(Connection connection, String key) throws SQLException {
    return Optional.ofNullable(decode(contents(connection, List.of(id(key)))).get(key));
  }

  /** The contents, by id, of those rows that exist. */
  Map<String, byte[]> contents(Connection connection, List<String> ids) throws SQLException {
    Map<String, byte[]> contents = new HashMap<>();
    byId(
        connection, "id, content", ids, "", row -> contents.put(row.getString(1), row.getBytes(2)));
    return contents;
  }

  /** The sizes in bytes, by id, of those rows that hold an entry of this cluster, and lack current index columns. */
  Map<String, Long> stale(Connection connection, List<String> ids) throws SQLException {
    Map<String, Long> stale = new HashMap<>();
    // not in the WHERE clause, where the condition could lure the planner from the primary key
    byId(
        connection,
        "id, cluster_name, CASE WHEN " + RowIndex.STALE + " THEN "
            + Dialect.of(connection).byteLength("content") + " ELSE -1 END",
        ids,
        "",
        row -> {
          if (row.getLong(3) >= 0
              && origin.cluster().equals(row.getString(2))
              && !markerId.equals(row.getString(1))) {
            stale.put(row.getString(1), row.getLong(3));
          }
        });
    return stale;
  }

  /** Divides those of some rows that exist into batches, by the sizes of their contents. */
  public static List<List<String>> batches(
      Connection connection, List<String> ids, int maxRows, int maxBytes) throws SQLException {
    Map<String, Long> sizes = new HashMap<>();
    String columns = "id, " + Dialect.of(connection).byteLength("content");
    byId(connection, columns, ids, "", row -> sizes.put(row.getString(1), row.getLong(2)));
    return batches(sizes, maxRows, maxBytes);
  }

  /** A row that exceeds the bytes is a batch of its own. */
  static List<List<String>> batches(Map<String, Long> sizes, int maxRows, int maxBytes) {
    List<List<String>> batches = new ArrayList<>();
    List<String> batch = new ArrayList<>();
    long bytes = 0;
    for (Map.Entry<String, Long> row : sizes.entrySet()) {
      bytes += row.getValue();
      if (batches.isEmpty() || batch.size() == maxRows || bytes > maxBytes) {
        batch = new ArrayList<>();
        batches.add(batch);
        bytes = row.getValue();
      }
      batch.add(row.getKey());
    }
    return batches;
  }

  String markerId() {
    return markerId;
  }

  /** Whether some contents, by id, include the marker. It stands in for the rows that a start does not read, so its header is checked. */
  boolean hasMarker(Map<String, byte[]> contents) {
    byte[] marker = contents.get(markerId);
    if (marker != null) {
      checkHeader(markerId, ByteBuffer.wrap(marker), MARKER_FORMAT);
    }
    return marker != null;
  }

  /** Returns the content of the marker by its id. */
  Map<String, byte[]> insertMarker(Connection connection) throws SQLException {
    byte[] marker = ByteBuffer.allocate(HEADER)
        .putInt(MARKER_FORMAT)
        .putInt(origin.segments())
        .array();
    String insert =
        "INSERT INTO supervised_entry (id, cluster_name, newness, content) VALUES (?, ?, ?, ?)";
    Statements.update(connection, insert, markerId, origin.cluster(), MARKER_NEWNESS, marker);
    return Map.of(markerId, marker);
  }

  /** The entries, by key, in some contents by id. */
  Map<String, byte[]> decode(Map<String, byte[]> contents) {
    return contents.entrySet().stream()
        .map(row -> decode(row.getKey(), row.getValue()))
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  public Map.Entry<String, byte[]> decode(String id, byte[] bytes) {
    ByteBuffer content = ByteBuffer.wrap(bytes);
    checkHeader(id, content, FORMAT);
    int length = content.getInt();
    if (length < 0 || length >= content.remaining()) {
      throw StoreLog.LOG.damagedRow(id);
    }
    byte[] key = new byte[length];
    content.get(key);
    byte[] value = new byte[content.remaining()];
    content.get(value);
    return Map.entry(new String(key, UTF_8), value);
  }

  private void checkHeader(String id, ByteBuffer content, int format) {
    if (content.remaining() < HEADER) {
      throw StoreLog.LOG.damagedRow(id);
    }
    int number = content.getInt();
    if (number > format) {
      throw StoreLog.LOG.laterFormat("table supervised_entry", number, format);
    }
    int segments = content.getInt();
    if (segments != origin.segments()) {
      throw StoreLog.LOG.otherSegments("table supervised_entry", segments, origin.segments());
    }
  }

  /**
   * A change with the values of its columns.
   *
   * @param terms null unless it is a state, and the application has indexed fields
   * @param changesTerms whether the index table may have other terms
   */
  public record Row(
      String id,
      String newness,
      EntryChange change,
      @Nullable StateTerms terms,
      boolean changesTerms) {
    Row(String id, String newness, EntryChange change) {
      this(id, newness, change, null, false);
    }
  }

  Row row(EntryChange change) {
    return new Row(id(change.key()), EntryCodec.newness(change.entry()), change);
  }

  byte[] content(Row row) {
    byte[] key = row.change().key().getBytes(UTF_8);
    byte[] entry = row.change().entry();
    return ByteBuffer.allocate(HEADER + key.length + entry.length)
        .putInt(FORMAT)
        .putInt(origin.segments())
        .putInt(key.length)
        .put(key)
        .put(entry)
        .array();
  }

  /** Hashes the key, because a name can exceed the length of a primary key, and databases differ in which names they treat as equal. */
  public String id(String key) {
    return sha256(origin.cluster() + '\0' + key);
  }

  public static String sha256(String text) {
    return Digests.hex(text, SHA256_BYTES);
  }

  /** The stored newness, by id, of those rows that exist. */
  Map<String, String> newness(Connection connection, List<Row> rows) throws SQLException {
    return newness(connection, rows, "");
  }

  /** The ids of those rows that exist and are not locked. Needs auto-commit, and PostgreSQL or MariaDB. */
  Set<String> unlocked(Connection connection, List<Row> rows) throws SQLException {
    return newness(connection, rows, " FOR UPDATE SKIP LOCKED").keySet();
  }

  private Map<String, String> newness(Connection connection, List<Row> rows, String locking)
      throws SQLException {
    Map<String, String> stored = new HashMap<>();
    List<String> ids = rows.stream().map(Row::id).toList();
    byId(
        connection,
        "id, newness",
        ids,
        locking,
        row -> stored.put(row.getString(1), row.getString(2)));
    return stored;
  }

  public static void byId(
      Connection connection, String columns, List<String> ids, String suffix, RowAction action)
      throws SQLException {
    String select = "SELECT " + columns + " FROM supervised_entry WHERE id";
    if (!ids.isEmpty()) {
      Dialect.of(connection).queryByKeys(connection, select, ids, suffix, action);
    }
  }

  /** The result of an aggregate query; 0 for null. */
  static long number(Connection connection, String sql, String... values) throws SQLException {
    AtomicLong number = new AtomicLong();
    Statements.query(connection, sql, List.of(values), row -> number.set(row.getLong(1)));
    return number.get();
  }

  /** Formats each column with a pattern in which {@code %1$s} is its name, and separates the results by commas. */
  static String join(List<Column> columns, String pattern) {
    return columns.stream()
        .map(column -> pattern.formatted(column.name()))
        .collect(Collectors.joining(", "));
  }

  /** Fails if the table cannot be written, for example because it is read-only. Leaves it unchanged. */
  void checkWritable(Connection connection) throws SQLException {
    detectColumns(connection); // a database that has gone back in time may have lost them
    Row probe = row(EntryChange.write(UUID.randomUUID().toString(), new byte[1]));
    RowStatements standard = new RowStatements(this, connection);
    standard.insert(List.of(probe));
    standard.update(List.of(probe), Map.of(probe.id(), probe.newness()));
    connection.rollback();
    if (!newness(connection, List.of(probe))
        .isEmpty()) { // a table without transactions, such as MyISAM
      standard.delete(List.of(probe), Map.of(probe.id(), probe.newness()));
    }
    connection.commit();
  }
}
