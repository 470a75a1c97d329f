package io.supervised.engine.jdbc.table;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.supervised.engine.jdbc.Statements;
import io.supervised.engine.jdbc.table.EntryTable.Row;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the index table must have for one state.
 *
 * @param type the hash of the entity type, for the state's row; null if the state is deleted
 * @param definition the id of the set of fields that the terms cover, for the state's row
 * @param entryId the id of the row with the child's entry
 * @param idKey the entity's id, as a key
 */
public record StateTerms(
    @Nullable String type, String definition, String entryId, String idKey, Set<String> terms) {

  /** The definition without fields. */
  public static final String NO_FIELDS = "0";

  /** The columns of the state's row that hold {@link #type} and {@link #definition}. Releases without queries set them to null. */
  public static final String TYPE = "bean_hash";

  public static final String DEFINITION = "supervisor_hash";

  /** Derives the terms of the states that this node writes. Thread-safe. */
  public interface Source {
    /** Adds the terms to a row that is about to replace one with a newness. */
    Row attach(Row row, @Nullable String replaced);

    /** Notes rows that this node has committed. */
    void written(List<Row> rows);
  }

  public static byte[] bytes(String key) {
    return key.getBytes(ISO_8859_1);
  }

  public static String key(byte[] bytes) {
    return new String(bytes, ISO_8859_1);
  }

  public StateTerms definedBy(String id) {
    return new StateTerms(type, id, entryId, idKey, terms);
  }

  /** The terms that the table has, by the id of the state's row. */
  public static Map<String, Set<String>> read(Connection connection, Collection<String> ids)
      throws SQLException {
    Map<String, Set<String>> stored = new HashMap<>();
    Statements.queryIn(
        connection,
        "SELECT state_id, term FROM supervised_index WHERE state_id",
        List.copyOf(ids),
        "",
        row -> stored
            .computeIfAbsent(row.getString(1), id -> new HashSet<>())
            .add(key(row.getBytes(2))));
    return stored;
  }

  /**
   * Writes the terms of some states, whose rows the connection's transaction has locked.
   *
   * @param states by the id of their rows
   * @param replaces whether the other terms of a state are deleted
   */
  public static void write(
      Connection connection, Map<String, StateTerms> states, Predicate<String> replaces)
      throws SQLException {
    Map<String, Set<String>> stored = read(connection, states.keySet());
    List<List<?>> obsolete = new ArrayList<>();
    List<List<?>> missing = new ArrayList<>();
    states.forEach((id, state) -> {
      Set<String> present = stored.getOrDefault(id, Set.of());
      present.stream()
          .filter(term -> replaces.test(id) && !state.terms().contains(term))
          .forEach(term -> obsolete.add(List.<Object>of(id, bytes(term))));
      state.terms().stream()
          .filter(term -> !present.contains(term))
          .forEach(term ->
              missing.add(List.<Object>of(id, bytes(term), bytes(state.idKey()), state.entryId())));
    });
    Statements.batch(
        connection,
        "DELETE FROM supervised_index WHERE state_id = ? AND term = ?",
        obsolete,
        row -> row);
    Statements.batch(
        connection,
        "INSERT INTO supervised_index (state_id, term, entity_id, entry_id) VALUES (?, ?, ?, ?)",
        missing,
        row -> row);
  }
}
