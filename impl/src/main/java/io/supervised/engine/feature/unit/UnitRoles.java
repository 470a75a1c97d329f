package io.supervised.engine.feature.unit;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.child.activation.ActivationPart;
import io.supervised.engine.child.activation.CallFilter;
import io.supervised.engine.child.activation.CallFilters;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.activation.Invocation;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.commit.CallMode;
import io.supervised.engine.child.commit.CommitParticipant;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.unit.UnitRequest;
import io.supervised.engine.child.unit.Verdict;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.feature.unique.UniqueValues;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Passes the calls, commits and requests of a node's children that concern a unit to their {@link ChildUnits}. */
public final class UnitRoles implements ActivationPart.Factory<ChildUnits> {

  private final NodeUnits node;
  private final UnitsInDoubt inDoubt;

  UnitRoles(NodeUnits node) {
    this.node = node;
    this.inDoubt = new UnitsInDoubt(node);
  }

  void attachTo(ChildHost host) {
    host.filters().add(CallFilters.Stage.ATTEMPTS, this::filter);
    host.participants().add(this::claiming);
    host.partFactories().add(this);
  }

  public UnitsInDoubt inDoubt() {
    return inDoubt;
  }

  private @Nullable Object filter(Invocation call, CallFilter.Next next)
      throws IllegalAccessException, InvocationTargetException {
    if (call.delivery().joins() == null && !call.mode().unit()) {
      return next.invoke(call);
    }
    LiveChild child = call.child();
    if (call.receipt() == null) {
      // This comes first, because a child without a record cannot have the part.
      UnitRules.checkTakesPart(child.plan().name(), child.bean(), child.modes());
    }
    return child.part(this).invoke(call, next);
  }

  /** A call outside units checks its own unique values. In a unit, the coordinator checks those of all entities. */
  private @Nullable CommitParticipant claiming(
      LiveChild child, @Nullable Method method, CallMode mode) {
    StateKeeper keeper = child.keeper();
    boolean hasUnique = keeper != null && keeper.rules().indexed().hasUnique();
    return hasUnique && !mode.unit() && !(mode.readOnly() && mode.concurrent())
        ? child.part(this).claiming(method, mode.readOnly())
        : null;
  }

  @Override
  public ChildUnits create(LiveChild child) {
    return new ChildUnits(child, requireNonNull(child.keeper()), node);
  }

  @Override
  public void restored(LiveChild child, StateKeeper keeper, Snapshot stored) {
    if (keeper.rules().indexed().hasUnique()) {
      UniqueValues.withholdInitial(child.plan().name(), keeper, stored);
    }
  }

  /** A stored intent must reserve the mailbox before the first call. */
  @Override
  public void loaded(LiveChild child) {
    inDoubt.started(child.plan().name());
    if (child.bean().state().isPresent() && child.life().mayBeInUnit()) {
      var _ = child.part(this);
    }
  }

  @Override
  public void unattended(String child, Snapshot record) {
    inDoubt.unattended(child, Ledger.unitsOf(record));
  }

  @Override
  public @Nullable CompletionStage<String> request(LiveChild child, String text) {
    return child.bean().state().isPresent()
        ? child.part(this).receive(text)
        : CompletableFuture.completedStage(Verdict.UNDECIDED.name());
  }

  /** Handles the request of an operator, who does not wait for the reminders of an inbox. */
  public CompletionStage<Verdict> handle(LiveChild child, UnitRequest request) {
    return child.bean().state().isPresent()
        ? child.part(this).handle(request)
        : Verdict.UNDECIDED.now();
  }
}
