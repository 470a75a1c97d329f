package io.supervised.engine.registry.store.table;

import io.supervised.engine.codec.Snapshot;
import io.supervised.engine.codec.index.IndexKeys;
import io.supervised.engine.codec.index.IndexSchema;
import io.supervised.engine.codec.index.IndexedField;
import io.supervised.engine.codec.index.IndexedValues;
import io.supervised.engine.codec.index.Selection;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * An entity type of one supervisor whose values are in the {@link IndexTable}. A <em>term</em> is the id of a field, followed by a key.
 * Thread-safe.
 */
public final class IndexedType {
  private static final int ID_BYTES = 6;

  final String prefix;

  /** The signatures of {@link Selection#BY_ID} and of the fields. A release that would derive other keys from a state has another signature. */
  private final List<String> signatures = new ArrayList<>(List.of("id"));

  private final List<String> fieldIds;
  private final Reader reader;

  /** Reads the states and names of the type. */
  public interface Reader {
    /** Throws {@link io.supervised.StateUnavailableException} if the state is unreadable. */
    IndexedValues values(String name, Snapshot state);

    String id(String name);
  }

  /** {@code prefix} is the start of the entities' full names, up to and including the slash. */
  public IndexedType(String cluster, String prefix, IndexSchema schema, Reader reader) {
    this.prefix = prefix;
    this.reader = reader;
    for (IndexedField field : schema.fields()) {
      Map<String, String> renamed = new TreeMap<>(field.constants());
      renamed.entrySet().removeIf(constant -> constant.getKey().equals(constant.getValue()));
      String firstName =
          field.formerNames().isEmpty() ? field.name() : field.formerNames().get(0);
      signatures.add(IndexKeys.hash(
          List.of(firstName, field.type(), field.collection(), renamed, schema.migratesTo())
              .toString(),
          ID_BYTES));
    }
    this.fieldIds = signatures.stream()
        .map(signature -> IndexKeys.hash(cluster + '\0' + prefix + signature, ID_BYTES))
        .toList();
  }

  String signature(int field) {
    return signatures.get(field - Selection.BY_ID);
  }

  Set<String> signatures() {
    return Set.copyOf(signatures);
  }

  String term(int field, String key) {
    return fieldIds.get(field - Selection.BY_ID) + key;
  }

  static String keyOf(String term) {
    return term.substring(2 * ID_BYTES);
  }

  /** As {@link Reader#values}. */
  Set<String> terms(String name, Snapshot state) {
    Set<String> terms = new HashSet<>();
    if (!state.isNone()) {
      IndexedValues values = reader.values(name, state);
      for (int field = Selection.BY_ID; field < fieldIds.size() - 1; field++) {
        for (String key : values.keys(field)) {
          terms.add(term(field, key));
        }
      }
    }
    return terms;
  }

  String idKey(String name) {
    return IndexKeys.text(reader.id(name));
  }
}
