package io.supervised.engine.child.unit;

import io.supervised.engine.child.ledger.UnitId;
import java.time.Instant;
import java.util.List;

/**
 * A unit of work that has not ended at one entity.
 *
 * @param committed true if the entity has decided the unit and waits for its participants; false if it is locked
 * @param waitingFor the entities that have not applied the outcome, as far as this one knows
 * @param since when this activation first had the lock or the decision
 */
public record OpenUnit(
    UnitId id, String entity, boolean committed, List<String> waitingFor, Instant since) {}
