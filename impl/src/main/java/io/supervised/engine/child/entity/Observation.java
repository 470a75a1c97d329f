package io.supervised.engine.child.entity;

import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.base.wire.WireOutput;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.ledger.UnitFacts;
import io.supervised.engine.child.state.StateRevisions;
import io.supervised.engine.child.state.StateRevisions.Revision;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;

/**
 * What a reader without a lock learns of an entity. The answer has held at all times between two observations with the
 * same {@link #value} and version.
 *
 * @param incarnation empty if the entity does not exist
 * @param state without its ledger; empty if the reader asks only for the existence
 * @param changer the label of the attempt whose commit would change the answer, or empty
 */
public record Observation(String incarnation, Snapshot state, String version, String changer) {

  /** Observes a name that has no record. */
  public static Observation absent(String version) {
    return new Observation("", Snapshot.NONE, version, "");
  }

  /** Observes an acknowledged record. An entity that is being created or is ending has one, but does not exist. */
  public static Observation of(
      boolean exists, UUID startId, Snapshot record, Revision revision, boolean withState) {
    boolean present = exists && !Ledger.isTerminating(record);
    Snapshot state = present && withState ? Ledger.strip(record) : Snapshot.NONE;
    boolean onlyDeletionMatters = present && !withState;
    StateRevisions.Change announced = revision.announced();
    UnitFacts.Intent intent = Ledger.unitsOf(record).intent();
    String changer = "";
    if (announced != null && (announced.deletes() || !onlyDeletionMatters)) {
      changer = announced.author().get();
    } else if (intent != null && !intent.next().isNone()) {
      boolean presentNext = !Ledger.isTerminating(intent.next());
      if (presentNext != present
          || (present && withState && !state.hasSameContent(Ledger.strip(intent.next())))) {
        changer = intent.id().label();
      }
    }
    return new Observation(
        present ? Incarnation.of(startId, record).text() : "",
        state,
        onlyDeletionMatters ? "" : revision.version(),
        changer);
  }

  /** Empty if the entity does not exist. */
  public Optional<Snapshot> found() {
    return incarnation.isEmpty() ? Optional.empty() : Optional.of(state);
  }

  /** Identifies the answer. It has no space. */
  public String value() {
    return incarnation + ":" + UUID.nameUUIDFromBytes(state.bytes());
  }

  public static Observation read(WireInput in) throws IOException {
    return new Observation(
        in.readText(), new Snapshot(in.readInt(), in.readBytes()), in.readText(), in.readText());
  }

  public void write(WireOutput out) {
    out.writeText(incarnation);
    out.writeInt(state.version());
    out.writeBytes(state.bytes());
    out.writeText(version);
    out.writeText(changer);
  }
}
