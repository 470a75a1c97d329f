package io.supervised.engine.registry.store.query;

import static java.util.Objects.requireNonNull;

import io.supervised.StateUnavailableException;
import io.supervised.engine.base.jdbc.BoundedTransactions;
import io.supervised.engine.codec.index.QueryLog;
import io.supervised.engine.codec.snapshot.LedgerSection;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.LruMap;
import io.supervised.engine.registry.store.table.EntryTable;
import io.supervised.engine.registry.store.table.EntryTable.Row;
import io.supervised.engine.registry.store.table.RowIndex;
import io.supervised.engine.registry.store.table.RowStatements;
import io.supervised.engine.registry.store.table.StateTerms;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Derives the terms of states, for the writes of this node and for rows that lack some of them. Thread-safe. */
final class IndexWriter implements StateTerms.Source {
  private static final int CACHED_STATES = 10_000;
  private static final int STATES_PER_TRANSACTION = 64;

  private final EntryTable table;
  private final IndexDefinitions definitions;
  private final Map<String, IndexedType> types;

  /** By the id of the row. */
  private final Map<String, Written> lastWritten = LruMap.withCapacity(CACHED_STATES);

  /** Has a digest instead of the terms, of which a collection may have many. */
  private record Written(String newness, String digest) {}

  IndexWriter(EntryTable table, IndexDefinitions definitions, Map<String, IndexedType> types) {
    this.table = table;
    this.definitions = definitions;
    this.types = types;
  }

  private static String nameOf(String stateKey) {
    return RegistryKey.name(RegistryKey.childOf(stateKey));
  }

  private @Nullable IndexedType typeOf(String stateKey) {
    String name = nameOf(stateKey);
    return types.get(name.substring(0, name.indexOf('/') + 1));
  }

  /** An unreadable state is written without them; its queries report it. */
  @Override
  public Row attach(Row row, @Nullable String replaced) {
    String key = row.change().key();
    if (!RegistryKey.isState(key)) {
      return row;
    }
    IndexedType type = typeOf(key);
    StateTerms terms;
    try {
      terms = derive(
          row.change(),
          type,
          type == null ? StateTerms.NO_FIELDS : definitions.idOf(type.signatures()));
    } catch (RuntimeException unreadable) {
      QueryLog.LOG.debugf(unreadable, "state of '%s' not indexed", nameOf(key));
      terms = derive(row.change(), null, StateTerms.NO_FIELDS);
    }
    boolean unchanged = type == null
        || (replaced != null
            && new Written(replaced, digest(terms)).equals(lastWritten.get(row.id())));
    return new Row(row.id(), row.newness(), row.change(), terms, !unchanged);
  }

  private static String digest(StateTerms state) {
    StringBuilder all = new StringBuilder(state.definition());
    state.terms().stream()
        .sorted()
        .forEach(term -> all.append((char) term.length()).append(term));
    return EntryTable.sha256(all.toString());
  }

  @Override
  public void written(List<Row> rows) {
    for (Row row : rows) {
      if (row.terms() != null && !row.terms().terms().isEmpty()) {
        lastWritten.put(row.id(), new Written(row.newness(), digest(row.terms())));
      }
    }
  }

  private StateTerms derive(EntryChange change, @Nullable IndexedType type, String definition) {
    String name = nameOf(change.key());
    ChildEntry entry = change.removal() ? null : RowIndex.decode(change).orElse(null);
    String hash = RowIndex.isDependent(change.key(), entry) ? RowIndex.typeHash(name) : null;
    if (type == null || entry == null || hash == null) {
      return new StateTerms(hash, StateTerms.NO_FIELDS, "", "", Set.of());
    }
    Snapshot state = LedgerSection.strip(entry.stateOf(entry.desired().startId()));
    return new StateTerms(
        hash,
        definition,
        table.id(RegistryKey.childOf(change.key())),
        type.idKey(name),
        type.terms(name, state));
  }

  /** A row as it was read, with what it lacks. */
  private record Repair(String id, String newness, @Nullable String definition, StateTerms terms) {}

  /**
   * Adds the terms of this release to some rows. A row that is written meanwhile is left alone. The terms of other releases remain, because their
   * nodes may still query them.
   *
   * @return the reason why a state is unreadable, by the prefix of its type
   */
  Map<String, StateUnavailableException> repair(
      Connection connection, List<String> ids, Duration limit) throws SQLException {
    Map<String, StateUnavailableException> unreadable = new HashMap<>();
    for (int from = 0; from < ids.size(); from += STATES_PER_TRANSACTION) {
      List<Repair> repairs = new ArrayList<>();
      List<String> some = ids.subList(from, Math.min(ids.size(), from + STATES_PER_TRANSACTION));
      EntryTable.byId(
          connection, "id, newness, content, " + StateTerms.DEFINITION, some, "", row -> {
            Map.Entry<String, byte[]> stored = table.decode(row.getString(1), row.getBytes(3));
            EntryChange change = EntryChange.write(stored.getKey(), stored.getValue());
            IndexedType type = typeOf(change.key());
            String present = row.getString(4);
            StateTerms terms = derive(change, null, StateTerms.NO_FIELDS);
            try {
              if (type != null) {
                Set<String> fields = new HashSet<>(definitions.fieldsOf(present));
                fields.addAll(type.signatures());
                terms = derive(change, type, definitions.register(connection, fields));
              }
            } catch (StateUnavailableException failed) {
              unreadable.put(requireNonNull(type).prefix, failed);
            }
            if (terms.type() != null
                && (present == null || !terms.definition().equals(StateTerms.NO_FIELDS))) {
              repairs.add(new Repair(row.getString(1), row.getString(2), present, terms));
            }
          });
      repairs.sort(Comparator.comparing(Repair::id)); // all nodes lock rows in the same order
      commit(connection, repairs, limit);
    }
    return unreadable;
  }

  private void commit(Connection connection, List<Repair> repairs, Duration limit)
      throws SQLException {
    connection.setAutoCommit(false);
    try (BoundedTransactions bounded = new BoundedTransactions(connection)) {
      Connection same = bounded.begin(limit);
      RowStatements statements = new RowStatements(table, same);
      Map<String, StateTerms> locked = new HashMap<>();
      Set<String> unindexed = new HashSet<>();
      for (Repair repair : repairs) {
        String sql =
            "UPDATE supervised_entry SET %1$s = ?, %2$s = ? WHERE id = ? AND newness = ? AND COALESCE(%2$s, '-') = ?"
                .formatted(StateTerms.TYPE, StateTerms.DEFINITION);
        List<@Nullable String> values = Arrays.asList(
            repair.terms().type(),
            repair.terms().definition(),
            repair.id(),
            repair.newness(),
            Objects.requireNonNullElse(repair.definition(), "-"));
        if (statements.execute(sql, values) == 1) {
          locked.put(repair.id(), repair.terms());
          if (definitions.fieldsOf(repair.definition()).isEmpty()) {
            unindexed.add(repair.id());
          }
        }
      }
      StateTerms.write(same, locked, unindexed::contains);
      same.commit();
    }
    connection.setAutoCommit(true);
  }
}
