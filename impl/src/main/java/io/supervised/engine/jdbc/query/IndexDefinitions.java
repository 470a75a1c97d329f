package io.supervised.engine.jdbc.query;

import io.supervised.engine.base.wire.Digests;
import io.supervised.engine.jdbc.Dialect;
import io.supervised.engine.jdbc.Statements;
import io.supervised.engine.jdbc.table.EntryTable;
import io.supervised.engine.jdbc.table.RowIndex;
import io.supervised.engine.jdbc.table.StateTerms;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The sets of fields for which states have been indexed, which are reserved rows of the {@link IndexTable}. Their ids are random, so that no state
 * counts as indexed after the table was emptied. Thread-safe.
 */
final class IndexDefinitions {
  /** Begins the term of a definition. It is below all hexadecimal digits, with which the other terms begin. */
  private static final String MARK = "#";

  private static final List<byte[]> BOUNDS = List.of(StateTerms.bytes(MARK), StateTerms.bytes("0"));

  private volatile SortedMap<String, Set<String>> byId = new TreeMap<>();

  void load(Connection connection) throws SQLException {
    SortedMap<String, Set<String>> loaded = new TreeMap<>();
    Statements.query(
        connection,
        "SELECT state_id, term FROM supervised_index WHERE term >= ? AND term < ?",
        BOUNDS,
        row -> loaded
            .computeIfAbsent(row.getString(1), id -> new HashSet<>())
            .add(StateTerms.key(row.getBytes(2)).substring(MARK.length())));
    byId = loaded;
  }

  /** The id of a set of signatures; {@link StateTerms#NO_FIELDS} unless it is registered. */
  String idOf(Set<String> fields) {
    for (Map.Entry<String, Set<String>> each : byId.entrySet()) {
      if (each.getValue().equals(fields)) {
        return each.getKey();
      }
    }
    return StateTerms.NO_FIELDS;
  }

  /** As {@link #idOf}, after adding the set if it is missing. The connection must be in auto-commit mode. */
  String register(Connection connection, Set<String> fields) throws SQLException {
    if (idOf(fields).equals(StateTerms.NO_FIELDS)) {
      String id = Digests.hex(UUID.randomUUID().toString(), Long.BYTES);
      List<Object> values = new ArrayList<>();
      fields.forEach(
          field -> values.addAll(List.of(id, StateTerms.bytes(MARK + field), new byte[0])));
      Statements.update(
          connection,
          "INSERT INTO supervised_index (state_id, term, entity_id, entry_id) VALUES "
              + String.join(", ", Collections.nCopies(fields.size(), "(?, ?, ?, '-')")),
          values.toArray());
      load(connection);
    }
    return idOf(fields);
  }

  /** Empty for an id that is null or unknown. */
  Set<String> fieldsOf(@Nullable String id) {
    return id == null ? Set.of() : byId.getOrDefault(id, Set.of());
  }

  /** The ids of the sets that have the terms of some fields, in ascending order. */
  List<String> covering(IndexedType type, Set<Integer> fields) {
    List<String> ids = new ArrayList<>();
    byId.forEach((id, definition) -> {
      if (type.isCoveredBy(definition, fields)) {
        ids.add(id);
      }
    });
    return ids;
  }

  /** The origins in this release of those of some fields that any state has had computed. */
  SortedSet<String> origins(IndexedType type, Set<Integer> fields) {
    SortedSet<String> origins = new TreeSet<>();
    byId.values().forEach(definition -> origins.addAll(type.originsFor(definition, fields)));
    return origins;
  }

  /** Deletes the unused sets with other origins of a type. Each release may add one, and each lengthens the statements of queries. */
  void prune(Connection connection, EntryTable table, IndexedType type) throws SQLException {
    for (Map.Entry<String, Set<String>> each : byId.entrySet()) {
      if (!each.getValue().containsAll(type.originsFor(each.getValue(), type.fields))) {
        String users = "SELECT 1 FROM supervised_entry WHERE cluster_name = ? AND status = "
            + RowIndex.DEPENDENT + " AND " + StateTerms.TYPE + " = ? AND " + StateTerms.DEFINITION
            + " = ?" + Dialect.of(connection).limit(1);
        String id = each.getKey();
        if (!Statements.exists(connection, users, table.origin().cluster(), type.hash, id)) {
          Statements.update(connection, "DELETE FROM supervised_index WHERE state_id = ?", id);
        }
      }
    }
  }

  static void deleteAll(Connection connection) throws SQLException {
    Statements.update(
        connection, "DELETE FROM supervised_index WHERE term >= ? AND term < ?", BOUNDS.toArray());
  }
}
