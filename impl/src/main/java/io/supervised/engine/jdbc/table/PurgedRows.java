package io.supervised.engine.jdbc.table;

import io.supervised.engine.jdbc.table.EntryTable.Row;
import io.supervised.engine.registry.ArchiveReader;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DeletionMark;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.LocalEntries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Tells the rows that a purge has deleted from those that the table lacks for another reason. A node can still have
 * the former if the purge overtakes its synchronization, or if it is cut off from the other nodes. Nothing would delete
 * them a second time.
 *
 * @param archives whether the table may have the only copy of a passivated child
 * @param local the entries from which the rows were taken
 */
record PurgedRows(EntryTable table, boolean archives, LocalEntries local) {

  /** The ids of the purged ones among some missing rows. */
  Set<String> among(Connection connection, List<Row> missing) throws SQLException {
    List<Row> rows = missing.stream()
        .filter(row -> !RegistryKey.isInternal(row.change().key()))
        .toList();
    Function<Row, TombstoneHorizon> horizons = table.horizons(connection, rows);
    Set<String> purged = new HashSet<>();
    Map<String, Row> entryRowsOfStates = new HashMap<>();
    for (Row row : rows) {
      TombstoneHorizon horizon = horizons.apply(row);
      if (isPurged(row.change(), horizon)) {
        purged.add(row.id());
      } else {
        entryOfState(row.change().key())
            .filter(entry -> isPurged(entry, horizon))
            .ifPresent(entry -> entryRowsOfStates.put(row.id(), table.row(entry)));
      }
    }
    // The state of a living child is not rewritten before a horizon, so only its entry tells.
    Set<String> living =
        table.newness(connection, new ArrayList<>(entryRowsOfStates.values())).keySet();
    entryRowsOfStates.forEach((state, entry) -> {
      if (!living.contains(entry.id())) {
        purged.add(state);
      }
    });
    return purged;
  }

  private Optional<EntryChange> entryOfState(String key) {
    String child = RegistryKey.childOf(key);
    return Optional.ofNullable(RegistryKey.isState(key) ? local.peek(child) : null)
        .map(entry -> EntryChange.write(child, entry));
  }

  /** Presumes that the row is missing. A passivated child whose row exists outlasts the second horizon. */
  private boolean isPurged(EntryChange change, TombstoneHorizon horizon) {
    ChildEntry entry = RowIndex.decode(change).orElse(null);
    return entry != null
        && (horizon.hides(entry)
            || (DeletionMark.isEmptied(entry.desired()) && horizon.isAfterWriteOf(entry))
            || (archives && ArchiveReader.covers(change.key()) && horizon.hidesCopy(entry)));
  }
}
