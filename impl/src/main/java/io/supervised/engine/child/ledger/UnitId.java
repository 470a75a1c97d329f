package io.supervised.engine.child.ledger;

import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.base.wire.WireOutput;
import java.io.IOException;
import java.util.UUID;

/**
 * Identifies one attempt of a unit of work.
 *
 * @param coordinator the entity whose ledger gets the decision
 * @param began when the first attempt began, in epoch milliseconds. It only orders conflicting units, so the clocks need not agree.
 * @param unit random, and the same for all attempts
 */
public record UnitId(String coordinator, long began, UUID unit, int attempt) {

  /** Reads the result of {@link #text}. */
  public static UnitId parse(String text) {
    String[] parts = text.split(" ", 4);
    return new UnitId(
        parts[3], Long.parseLong(parts[0]), UUID.fromString(parts[1]), Integer.parseInt(parts[2]));
  }

  /** The wire format. */
  public String text() {
    return began + " " + unit + " " + attempt + " " + coordinator;
  }

  /** Identifies the attempt for operators. */
  public String label() {
    return unit + "." + attempt;
  }

  /** Whether this unit is the older one, or this attempt replaces the other. */
  public boolean precedes(UnitId other) {
    int order =
        began == other.began ? unit.compareTo(other.unit) : Long.compare(began, other.began);
    return order == 0 ? attempt > other.attempt : order < 0;
  }

  public UnitId coordinatedBy(String entity) {
    return new UnitId(entity, began, unit, attempt);
  }

  public static UnitId read(WireInput in) throws IOException {
    return new UnitId(in.readText(), in.readLong(), in.readUuid(), in.readInt());
  }

  public void write(WireOutput out) {
    out.writeText(coordinator);
    out.writeLong(began);
    out.writeUuid(unit);
    out.writeInt(attempt);
  }
}
