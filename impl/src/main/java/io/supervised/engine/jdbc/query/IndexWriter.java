package io.supervised.engine.jdbc.query;

import static java.util.Objects.requireNonNull;

import io.supervised.StateUnavailableException;
import io.supervised.engine.base.limit.BoundedMap;
import io.supervised.engine.codec.snapshot.LedgerSection;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.jdbc.BoundedTransactions;
import io.supervised.engine.jdbc.Statements;
import io.supervised.engine.jdbc.index.IndexedValues;
import io.supervised.engine.jdbc.index.QueryLog;
import io.supervised.engine.jdbc.table.EntryTable;
import io.supervised.engine.jdbc.table.EntryTable.Row;
import io.supervised.engine.jdbc.table.RowIndex;
import io.supervised.engine.jdbc.table.StateTerms;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.store.backend.EntryChange;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Derives the terms of states, for the writes of this node and for rows that lack some of them. Thread-safe. */
final class IndexWriter implements StateTerms.Source {
  private static final int CACHED_STATES = 10_000;
  private static final int STATES_PER_TRANSACTION = 64;

  /** The terms of a collection of numbers take about thirty times its stored size in the heap. */
  private static final int BYTES_PER_TRANSACTION = 512 << 10;

  /** The first may precede the commit of the change. */
  private static final int SEALS_PER_CHANGE = 2;

  private final EntryTable table;
  private final IndexDefinitions definitions;
  private final Map<String, IndexedType> types;
  private final Duration limit;
  private final AtomicInteger dueSeals = new AtomicInteger();

  /** By the id of the row. */
  private final Map<String, Written> lastWritten = BoundedMap.cache(CACHED_STATES);

  /** Has a digest instead of the terms, of which a collection may have many. */
  private record Written(String newness, String digest) {}

  IndexWriter(
      EntryTable table,
      IndexDefinitions definitions,
      Map<String, IndexedType> types,
      Duration limit) {
    this.limit = limit;
    this.table = table;
    this.definitions = definitions;
    this.types = types;
  }

  private static String nameOf(String stateKey) {
    return RegistryKey.name(RegistryKey.childOf(stateKey));
  }

  @Nullable
  IndexedType typeOf(String stateKey) {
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
    Derived derived;
    try {
      derived = derive(row.change(), type);
    } catch (RuntimeException unreadable) {
      QueryLog.LOG.debugf(unreadable, "state of '%s' not indexed", nameOf(key));
      derived = derive(row.change(), null);
    }
    StateTerms terms = derived.terms().definedBy(definitions.idOf(derived.definition()));
    boolean unchanged = type == null
        || (replaced != null
            && new Written(replaced, digest(terms)).equals(lastWritten.get(row.id())));
    if (type != null) {
      dueSeals.set(SEALS_PER_CHANGE);
    }
    return new Row(row.id(), row.newness(), row.change(), terms, !unchanged);
  }

  /** Whether the {@link IndexSeal} must be renewed for the recent changes of this node. */
  boolean takeDueSeal() {
    return dueSeals.getAndUpdate(due -> Math.max(0, due - 1)) > 0;
  }

  /** Equal values yield their terms in the same order. Another order only causes a write that finds no difference. */
  private static String digest(StateTerms state) {
    StringBuilder all = new StringBuilder(state.definition());
    state.terms().forEach(term -> all.append((char) term.length()).append(term));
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

  /** The terms of a state, which name no definition yet. */
  private record Derived(StateTerms terms, Set<String> definition) {}

  private Derived derive(EntryChange change, @Nullable IndexedType type) {
    String name = nameOf(change.key());
    ChildEntry entry = change.removal() ? null : RowIndex.decode(change).orElse(null);
    String hash = RowIndex.isDependent(change.key(), entry) ? RowIndex.typeHash(name) : null;
    if (type == null || entry == null || hash == null) {
      return new Derived(new StateTerms(hash, StateTerms.NO_FIELDS, "", "", Set.of()), Set.of());
    }
    Snapshot state = LedgerSection.strip(entry.stateOf(entry.desired().startId()));
    IndexedValues values = state.isNone() ? null : type.values(name, state);
    String entryId = table.id(RegistryKey.childOf(change.key()));
    Set<String> terms = values == null ? Set.of() : type.terms(values);
    return new Derived(
        new StateTerms(hash, StateTerms.NO_FIELDS, entryId, type.idKey(name), terms),
        values == null ? type.signatures() : type.definition(values));
  }

  /** The row of a state, as it was read. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Stored(
      String id, String newness, byte[] content, @Nullable String definition) {}

  /** {@code replaces} says that the other terms of the state are deleted. */
  private record Repair(Stored row, StateTerms terms, boolean replaces) {}

  private static List<List<String>> batches(Connection connection, List<String> ids)
      throws SQLException {
    return EntryTable.batches(connection, ids, STATES_PER_TRANSACTION, BYTES_PER_TRANSACTION);
  }

  private static List<Stored> read(Connection connection, List<String> ids) throws SQLException {
    List<Stored> rows = new ArrayList<>();
    EntryTable.byId(
        connection,
        "id, newness, content, " + StateTerms.DEFINITION,
        ids,
        "",
        row -> rows.add(
            new Stored(row.getString(1), row.getString(2), row.getBytes(3), row.getString(4))));
    return rows;
  }

  private EntryChange changeOf(Stored row) {
    Map.Entry<String, byte[]> stored = table.decode(row.id(), row.content());
    return EntryChange.write(stored.getKey(), stored.getValue());
  }

  /** Unless it replaces them, the terms of other releases remain, because their nodes may still query them. */
  private Repair repairOf(
      Connection connection, Stored row, IndexedType type, Derived derived, boolean replaces)
      throws SQLException {
    Set<String> definition = new HashSet<>(derived.definition());
    definition.addAll(definitions.fieldsOf(replaces ? null : row.definition()));
    String id = definitions.register(connection, type.extend(definition));
    return new Repair(row, derived.terms().definedBy(id), replaces);
  }

  /**
   * Adds the terms of this release to some rows. A row that is written meanwhile is left alone.
   *
   * @return the reason why a state is unreadable, by the prefix of its type
   */
  Map<String, StateUnavailableException> repair(Connection connection, List<String> ids)
      throws SQLException {
    Map<String, StateUnavailableException> unreadable = new HashMap<>();
    for (List<String> batch : batches(connection, ids)) {
      List<Repair> repairs = new ArrayList<>();
      for (Stored row : read(connection, batch)) {
        EntryChange change = changeOf(row);
        IndexedType type = typeOf(change.key());
        boolean unindexed = definitions.fieldsOf(row.definition()).isEmpty();
        Repair repair = new Repair(row, derive(change, null).terms(), unindexed);
        try {
          if (type != null && repair.terms().type() != null) {
            repair = repairOf(connection, row, type, derive(change, type), unindexed);
          }
        } catch (StateUnavailableException failed) {
          unreadable.put(requireNonNull(type).prefix, failed);
        }
        if (repair.terms().type() != null
            && (row.definition() == null
                || !repair.terms().definition().equals(StateTerms.NO_FIELDS))) {
          repairs.add(repair);
        }
      }
      var _ = commit(connection, repairs);
    }
    return unreadable;
  }

  /** Corrects the terms of those rows that claim to have them, and returns how many were wrong. */
  int correct(Connection connection, List<String> ids) throws SQLException {
    int corrected = 0;
    for (List<String> batch : batches(connection, ids)) {
      List<Stored> rows = read(connection, batch);
      // in this order, so that a concurrent write fails the commit instead of counting as a fault
      Map<String, Set<String>> terms = StateTerms.read(connection, batch);
      List<Repair> wrong = new ArrayList<>();
      List<Repair> unmarked = new ArrayList<>();
      for (Stored row : rows) {
        try {
          compare(connection, row, terms.getOrDefault(row.id(), Set.of()), wrong, unmarked);
        } catch (RuntimeException unreadable) { // the queries that read the row report it
          QueryLog.LOG.debugf(unreadable, "row %s not compared", row.id());
        }
      }
      corrected += commit(connection, wrong);
      var _ = commit(connection, unmarked);
    }
    return corrected;
  }

  /** A row is unmarked if a node of format level 4 has indexed it, and some of its values are computed. */
  private void compare(
      Connection connection,
      Stored row,
      Set<String> stored,
      List<Repair> wrong,
      List<Repair> unmarked)
      throws SQLException {
    EntryChange change = changeOf(row);
    IndexedType type = typeOf(change.key());
    Set<String> present = definitions.fieldsOf(row.definition());
    if (type == null || !type.isCoveredBy(present, type.fields)) {
      return;
    }
    Derived derived = derive(change, type);
    Set<String> wanted = derived.terms().terms();
    // another release may compute other terms for the same fields
    boolean computed = !derived.definition().equals(type.signatures());
    boolean agrees = stored.containsAll(wanted)
        && (computed || stored.stream().filter(type::isOwnTerm).count() == wanted.size());
    if (derived.terms().type() == null) {
      return;
    } else if (!agrees
        && derive(change, type).equals(derived)) { // or the correction would never end
      wrong.add(repairOf(connection, row, type, derived, !computed));
    } else if (!present.containsAll(derived.definition())) {
      unmarked.add(repairOf(connection, row, type, derived, false));
    }
  }

  /** Returns the number of rows that were still unchanged. */
  private int commit(Connection connection, List<Repair> repairs) throws SQLException {
    if (repairs.isEmpty()) {
      return 0;
    }
    repairs.sort(
        Comparator.comparing(repair -> repair.row().id())); // all nodes lock rows in the same order
    Map<String, StateTerms> locked = new HashMap<>();
    connection.setAutoCommit(false);
    try (BoundedTransactions bounded = new BoundedTransactions(connection)) {
      Connection same = bounded.begin(limit);

      Set<String> replaced = new HashSet<>();
      for (Repair repair : repairs) {
        Stored row = repair.row();
        String sql =
            "UPDATE supervised_entry SET %1$s = ?, %2$s = ? WHERE id = ? AND newness = ? AND COALESCE(%2$s, '-') = ?"
                .formatted(StateTerms.TYPE, StateTerms.DEFINITION);
        String type = requireNonNull(repair.terms().type());
        String next = repair.terms().definition();
        String before = Objects.requireNonNullElse(row.definition(), "-");
        if (Statements.update(same, sql, type, next, row.id(), row.newness(), before) == 1) {
          locked.put(row.id(), repair.terms());
          if (repair.replaces()) {
            replaced.add(row.id());
          }
        }
      }
      StateTerms.write(same, locked, replaced::contains);
      same.commit();
    }
    connection.setAutoCommit(true);
    dueSeals.set(SEALS_PER_CHANGE);
    return locked.size();
  }
}
