package io.supervised.engine.admin.operator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.engine.admin.log.AdminLog;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.base.wire.Digests;
import io.supervised.engine.child.MailboxTask;
import io.supervised.engine.child.StateOperations;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.state.StateJson;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.feature.unit.UnitLog;
import io.supervised.engine.operator.JsonState;
import io.supervised.engine.operator.StateChanges;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.segment.registrar.StateReplacement;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Reads or replaces the state of one child on the node that holds it: in the child's turn if it is active, and otherwise in the registry,
 * without creating an instance. Methods block, and return empty if the request should be repeated.
 */
record StateEditor(
    TargetChild child, ChildHost host, Optional<Store> store, Codec codec, LibraryRules libraries) {

  private static final int REVISION_BYTES = 12;

  private record Edit(Snapshot next, StateChanges changes) {}

  private record Write(CompletionStage<WriteOutcome> outcome, StateChanges changes) {}

  private StateRules rules() {
    return child
        .bean()
        .state()
        .orElseThrow(() -> AdminLog.LOG.stateless(child.name(), child.bean().name()));
  }

  Optional<JsonState> read() {
    return latest().map(state -> JsonState.of(revision(state), json(state)));
  }

  /** While a unit of work holds an entity, no other turn begins, and the record has the committed state. */
  private Optional<Snapshot> latest() {
    return active()
        .map(state -> state.keeper().unitLock() != null
            ? Optional.of(child.storedState())
            : inTurn(state, () -> current(state)))
        .orElseGet(() -> mayHaveNewerState() ? Optional.empty() : Optional.of(child.storedState()));
  }

  Optional<StateChanges> preview(JsonState document) {
    var _ = rules(); // refuses a child without state before anything waits
    return latest().map(current -> validated(document, current).changes());
  }

  /** A state that no deployed bean claims can be shown, but not replaced. */
  private String json(Snapshot state) {
    return isClaimed() || state.isNone()
        ? StateJson.show(state, rules(), codec)
        : StateJson.show(state);
  }

  Optional<StateChanges> replace(JsonState document) {
    var _ = rules(); // refuses a child without state before anything waits
    WriteConfirmation confirmation =
        new WriteConfirmation(store, reason -> AdminLog.LOG.unconfirmed(child.name(), reason));
    confirmation.requireStore(child.name());
    return active()
        .map(state -> replaceActive(state, document))
        .orElseGet(() -> replaceInactive(document))
        .map(write -> {
          AdminLog.LOG.replacing(child.name(), document.revision());
          confirmation.await(write.outcome());
          return write.changes();
        });
  }

  private boolean mayHaveNewerState() {
    return isClaimed() && child.held().ask(StateReplacement::hasInstance).orElse(true);
  }

  private boolean isClaimed() {
    return child.deployedBean().flatMap(SupervisedBean::state).isPresent();
  }

  private Optional<StateOperations> active() {
    return host.find(child.name()).flatMap(LiveChild::state);
  }

  private <T> Optional<T> inTurn(StateOperations state, Supplier<T> work) {
    MailboxTask<T> task = MailboxTask.submit(state.child(), work);
    if (!child.awaitEnd(task)) {
      throw AdminLog.LOG.unconfirmed(child.name(), "its snapshot is still running");
    }
    return Waits.join(task.result());
  }

  private Snapshot current(StateOperations state) {
    return state
        .current()
        .orElseThrow(() -> AdminLog.LOG.noSnapshot(
            child.name(),
            state.snapshotFailure().orElse("the child is stopping or changing it concurrently")));
  }

  private Optional<Write> replaceActive(StateOperations state, JsonState document) {
    return inTurn(state, () -> {
          Snapshot current = current(state);
          Edit edit = validated(document, current);
          child.held().resetBackoff(); // or each replacement would double the delay of the restart
          return state.replace(current, edit.next()).map(write -> new Write(write, edit.changes()));
        })
        .flatMap(write -> write);
  }

  private Optional<Write> replaceInactive(JsonState document) {
    return child.whileInactive(current -> {
      if (PendingWork.of(current).inUnit()) {
        throw UnitLog.LOG.stateInUnit(child.name());
      }
      Edit edit = validated(document, current);
      Optional<CompletionStage<WriteOutcome>> write =
          child.write(edit.next().withLineage(current.lineageRound()));
      if (write.isPresent() && host.problems().startFailure(child.name()).isPresent()) {
        // the problem is listed until a start succeeds
        var _ = child.held().ask(StateReplacement::wake);
      }
      return write.map(outcome -> new Write(outcome, edit.changes()));
    });
  }

  private Edit validated(JsonState document, Snapshot current) {
    if (!revision(current).equals(document.revision())) {
      throw AdminLog.LOG.changed(child.name(), document.revision());
    }
    Snapshot next = StateJson.parse(document.json(), current, rules(), codec);
    List<StateChanges.Change> first = new ArrayList<>();
    AtomicInteger total = new AtomicInteger();
    DeliveryEditor deliveries = new DeliveryEditor(child, host, store, libraries);
    StateJson.compare(current, next, rules(), codec, (field, from, to) -> {
      if (!repairsUnreadable(field, from)) {
        libraries.checkEdit(deliveries, field);
      }
      if (total.incrementAndGet() <= StateChanges.MAX_LISTED) {
        first.add(new StateChanges.Change(field, from, to));
      }
    });
    return new Edit(next, new StateChanges(total.get(), first));
  }

  /** An unreadable state has a placeholder and none of the bean's fields, so its repair adds each of them. */
  private static boolean repairsUnreadable(String field, String from) {
    return field.startsWith("@") || (from.isEmpty() && field.matches("\\w+"));
  }

  /** Depends on the content, so it outlasts passivation and moves, and on the name, so a file cannot be applied to the wrong child. */
  private String revision(Snapshot state) {
    MessageDigest digest = Digests.sha256();
    digest.update((child.name() + "\n" + state.version() + "\n").getBytes(UTF_8));
    return HexFormat.of().formatHex(digest.digest(Ledger.strip(state).bytes()), 0, REVISION_BYTES);
  }
}
