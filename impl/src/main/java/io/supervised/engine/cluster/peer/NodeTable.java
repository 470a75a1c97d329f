package io.supervised.engine.cluster.peer;

import io.supervised.engine.base.database.SharedDatabase;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Effect;
import io.supervised.engine.core.message.Input;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The registrations and the generation of one cluster in a database. */
public interface NodeTable {

  /**
   * Performs a heartbeat. If it throws, any of its steps may still take effect.
   *
   * @throws Exception if the database fails or exceeds the limit
   */
  Input.TableRead exchange(Effect.Heartbeat heartbeat, Duration limit) throws Exception;

  /** Deletes the row of an incarnation that has stopped. */
  void remove(NodeId node, Duration limit) throws Exception;

  /** The addresses that the last heartbeat read. Does not block. */
  List<Address> addresses();

  /** The database of the table; empty if it has none, as in a simulation. */
  default Optional<SharedDatabase> database() {
    return Optional.empty();
  }
}
