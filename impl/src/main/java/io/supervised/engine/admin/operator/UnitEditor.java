package io.supervised.engine.admin.operator;

import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.ledger.RecordPages;
import io.supervised.engine.child.ledger.UnitFacts;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.child.unit.UnitRequest;
import io.supervised.engine.child.unit.UnitRequest.Kind;
import io.supervised.engine.child.unit.Verdict;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.feature.unit.UnitLog;
import io.supervised.engine.feature.unit.UnitRoles;
import io.supervised.engine.operator.UnitDecision;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.segment.registrar.StateReplacement;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Plays the part of one entity in the end of a unit of work, on the node that holds it: through its activation if it
 * has one, and otherwise in its record. Methods block, and return empty if the request should be repeated.
 */
record UnitEditor(
    TargetChild child, ChildHost host, UnitRoles roles, Optional<Store> store, UnitId id) {

  /** Of the coordinator. */
  Optional<UnitDecision> decision() {
    Optional<LiveChild> live = host.find(child.name());
    if (live.isPresent()) {
      return Optional.of(
          new UnitDecision(ask(live.get(), Kind.ASK), participantsIn(live.get().currentLedger())));
    }
    return child.whileInactive(record -> {
      Ledger ledger = ledgerOf(record);
      Verdict verdict = ledger.units().hasDecided(id) ? Verdict.COMMITTED : Verdict.ABORTED;
      // After a write with a new version, no other record of an earlier activation can become
      // current.
      return record.isNone()
          ? Optional.of(new UnitDecision(Verdict.UNDECIDED, List.of()))
          : confirmed(child.write(record))
              .map(fenced -> new UnitDecision(verdict, participantsIn(ledger)));
    });
  }

  private List<String> participantsIn(Ledger ledger) {
    return ledger.units().decisions().stream()
        .filter(decision -> decision.id().equals(id))
        .flatMap(decision -> decision.participants().stream())
        .toList();
  }

  /** Applies or drops the intent of the unit, and drops its decision. */
  Optional<Boolean> end(boolean commit) {
    Optional<LiveChild> live = host.find(child.name());
    if (live.isEmpty()) {
      return child.whileInactive(record -> endIn(record, commit));
    } else if (ask(live.get(), commit ? Kind.COMMIT : Kind.ABORT) == Verdict.UNDECIDED) {
      throw UnitLog.LOG.endUnconfirmed(child.name(), "its turn or its write has not ended");
    }
    live.get().part(roles).forgetDecision(id);
    return Optional.of(true);
  }

  private Optional<Boolean> endIn(Snapshot stored, boolean commit) {
    Snapshot record =
        RecordPages.completeIntent(stored, child.held()::readPage).logged(child.name());
    UnitFacts facts = ledgerOf(record).units();
    UnitFacts.Intent intent = facts.intent();
    Optional<Boolean> done;
    Snapshot next;
    if (intent == null || !intent.id().equals(id)) {
      next = facts.hasDecided(id)
          ? ledgerOf(record).withUnits(units -> units.without(id::equals)).replaceIn(record)
          : record;
      done = next.isNone() ? Optional.of(true) : confirmed(child.write(next));
    } else if (intent.creates() && !commit) {
      next = Snapshot.NONE;
      done = confirmed(child.held().ask(StateReplacement::undoCreation));
    } else {
      next = commit && !intent.next().isNone()
          ? intent.next()
          : ledgerOf(record).withUnits(units -> units.withIntent(null)).replaceIn(record);
      done = confirmed(child.write(next.withLineage(record.lineageRound())));
    }
    if (done.isPresent()) {
      roles.inDoubt().unattended(child.name(), Ledger.unitsOf(next));
    }
    return done;
  }

  private Ledger ledgerOf(Snapshot record) {
    return Ledger.of(record, child.held()::readPage, null);
  }

  private Verdict ask(LiveChild live, Kind kind) {
    return TargetChild.await(roles.handle(live, new UnitRequest(kind, id)))
        .orElse(Verdict.UNDECIDED);
  }

  private Optional<Boolean> confirmed(Optional<CompletionStage<WriteOutcome>> write) {
    write.ifPresent(
        new WriteConfirmation(store, why -> UnitLog.LOG.endUnconfirmed(child.name(), why))::await);
    return write.map(confirmed -> true);
  }
}
