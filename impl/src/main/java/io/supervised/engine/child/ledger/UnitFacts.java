package io.supervised.engine.child.ledger;

import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.base.wire.WireOutput;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Ledger} knows about units of work. All of it needs ledger format 6.
 *
 * @param intent null unless a unit holds the entity
 * @param decisions the units that this entity has committed, and that a participant may not have applied yet
 */
public record UnitFacts(@Nullable Intent intent, List<Decision> decisions) {

  public static final UnitFacts NONE = new UnitFacts(null, List.of());

  /**
   * The lock and the vote of a participant.
   *
   * @param creates whether the entity exists only if the unit commits
   * @param next the whole record that replaces the present one if the unit commits; empty if the unit has only read the entity
   */
  public record Intent(UnitId id, boolean creates, Snapshot next) {}

  /** The commit of a unit. */
  public record Decision(UnitId id, List<String> participants) {}

  public boolean isEmpty() {
    return intent == null && decisions.isEmpty();
  }

  public boolean hasDecided(UnitId id) {
    for (Decision decision : decisions) {
      if (decision.id().equals(id)) {
        return true;
      }
    }
    return false;
  }

  public UnitFacts withIntent(@Nullable Intent other) {
    return new UnitFacts(other, decisions);
  }

  public UnitFacts with(Decision added) {
    List<Decision> all = new ArrayList<>(decisions);
    all.add(added);
    return new UnitFacts(intent, List.copyOf(all));
  }

  public UnitFacts without(Predicate<UnitId> applied) {
    List<Decision> rest = new ArrayList<>(decisions);
    rest.removeIf(decision -> applied.test(decision.id()));
    return new UnitFacts(intent, List.copyOf(rest));
  }

  void write(WireOutput out) {
    out.writeBoolean(intent != null);
    if (intent != null) {
      intent.id().write(out);
      out.writeBoolean(intent.creates());
      out.writeInt(intent.next().version());
      out.writeBytes(intent.next().bytes());
    }
    out.writeAll(decisions, decision -> {
      decision.id().write(out);
      out.writeAll(decision.participants(), out::writeText);
    });
  }

  static UnitFacts read(WireInput in) throws IOException {
    return new UnitFacts(
        in.readBoolean()
            ? new Intent(
                UnitId.read(in), in.readBoolean(), new Snapshot(in.readInt(), in.readBytes()))
            : null,
        List.copyOf(in.readList(
            () -> new Decision(UnitId.read(in), List.copyOf(in.readList(in::readText))))));
  }
}
