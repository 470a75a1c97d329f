package io.supervised.engine.feature.outbox;

import io.supervised.engine.registry.store.backend.OutboxRows;
import io.supervised.engine.registry.store.backend.OutboxRows.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Deletes the rows of concurrent handoffs together, so that they share a connection and a commit. Thread-safe. */
final class GroupedDeletion {

  private static final class Group {
    final List<Row> rows = new ArrayList<>();
    boolean attempted;

    @Nullable
    Exception failure;
  }

  private final OutboxRows table;

  /** Held during a deletion. It guards the outcomes of the groups. */
  private final Lock turn = new ReentrantLock();

  private Group open = new Group();

  GroupedDeletion(OutboxRows table) {
    this.table = table;
  }

  /** Blocks until the rows are deleted. */
  void delete(List<Row> rows) throws Exception {
    Group group = join(rows);
    turn.lock();
    try {
      if (!group.attempted) {
        close();
        group.attempted = true;
        try {
          table.delete(group.rows);
        } catch (Exception failed) {
          group.failure = failed;
        }
      }
      if (group.failure != null) {
        throw group.failure;
      }
    } finally {
      turn.unlock();
    }
  }

  private synchronized Group join(List<Row> rows) {
    open.rows.addAll(rows);
    return open;
  }

  private synchronized void close() {
    open = new Group();
  }
}
