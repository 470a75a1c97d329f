package io.supervised.engine.child.entity;

import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.util.UUID;

/**
 * Distinguishes an entity from all others that have had its id, or will have it. Every holder computes the same value.
 *
 * @param startId the operation that has started the child
 * @param succession 0 for the entity that this operation has created, and one more for each that has inherited the outbox of its predecessor
 */
public record Incarnation(UUID startId, int succession) {

  public static Incarnation of(UUID startId, Snapshot record) {
    return new Incarnation(startId, Ledger.lifeOf(record).successions());
  }

  /** The wire format. It has no space, and for the first succession it is that of earlier releases. */
  public String text() {
    return succession == 0 ? startId.toString() : startId + "/" + succession;
  }
}
