package io.supervised.engine.jdbc.table;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.supervised.engine.jdbc.TransactionRunner;
import io.supervised.engine.jdbc.table.EntryTable.Row;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.TableUsers;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the users of a cluster's rows in a reserved row. Its first line is its newness, and each further one an incarnation. */
record UsageRows(EntryTable table, TransactionRunner transactions) implements TableUsers {

  @Override
  public Usage prepare() {
    return TableBackend.starting(() -> transactions.within(TableBackend.READ_TIMEOUT, this::usage));
  }

  @Override
  public Usage read(Duration limit) {
    return TableBackend.starting(() -> transactions.inAnyMode(limit, this::usage));
  }

  private Usage usage(Connection connection) throws SQLException {
    EntryTable reserved = EntryTable.BOOKKEEPING;
    String timeline = RollbackDetector.key(table);
    Map<String, byte[]> rows = reserved.decode(
        reserved.contents(connection, List.of(reserved.id(key()), reserved.id(timeline))));
    List<String> lines =
        new String(rows.getOrDefault(key(), new byte[0]), US_ASCII).lines().toList();
    return new Usage(
        lines.isEmpty() ? null : lines.get(0),
        lines.stream().skip(1).map(UUID::fromString).collect(Collectors.toSet()),
        rows.containsKey(timeline) ? Timeline.decode(rows.get(timeline)).last().toString() : null);
  }

  @Override
  public @Nullable String replace(Usage expected, Set<UUID> nodes, Duration limit) {
    String beat = UUID.randomUUID().toString();
    String content = Stream.concat(Stream.of(beat), nodes.stream().map(UUID::toString))
        .collect(Collectors.joining("\n"));
    Row row = new Row(
        EntryTable.BOOKKEEPING.id(key()),
        beat,
        EntryChange.write(key(), content.getBytes(US_ASCII)));
    boolean replaced = TableBackend.starting(() -> transactions.inAnyMode(
        limit,
        connection ->
            RowStatements.own(EntryTable.BOOKKEEPING, connection).replace(row, expected.beat())));
    return replaced ? beat : null;
  }

  @Override
  public byte @Nullable [] entry(String key) {
    Optional<byte[]> entry = TableBackend.starting(() ->
        transactions.within(TableBackend.READ_TIMEOUT, connection -> table.entry(connection, key)));
    return entry.orElse(null);
  }

  private String key() {
    return "users:" + table.origin().cluster();
  }
}
