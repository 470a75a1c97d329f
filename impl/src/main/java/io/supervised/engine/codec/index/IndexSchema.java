package io.supervised.engine.codec.index;

import io.supervised.engine.codec.mapping.MismatchException;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.codec.tree.StateDocument;
import io.supervised.engine.codec.tree.TreeNode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The indexed fields of an entity type in one release.
 *
 * @param migratesTo the {@code stateVersion} below which a state needs a migration; 0 if there is no migration
 */
public record IndexSchema(List<IndexedField> fields, int migratesTo) {

  /** The values of the fields in a state; empty if reading them needs the classes of the bean. */
  public Optional<IndexedValues> read(Snapshot state) {
    if (state.version() < migratesTo || !StateDocument.isDocument(state.bytes())) {
      return Optional.empty();
    }
    try {
      TreeNode root = StateDocument.read(state.bytes()).root();
      @Nullable Object[] stored = new Object[fields.size()];
      for (int field = 0; field < stored.length; field++) {
        int at = fields.get(field).indexIn(root.shape());
        if (at < 0) {
          return Optional.empty();
        }
        stored[field] = root.values()[at];
      }
      return Optional.of(new IndexedValues(this, stored, Set.of()));
    } catch (IOException | MismatchException leftToTheDecoder) {
      return Optional.empty();
    }
  }
}
