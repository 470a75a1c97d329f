package io.supervised.engine.feature.unit;

import io.supervised.ActivationFailedException;
import io.supervised.CallCycleException;
import io.supervised.GivenUpException;
import io.supervised.NoSuchChildException;
import io.supervised.UnitOfWork;
import io.supervised.WrongTypeException;
import io.supervised.engine.base.failure.FailureReason;
import io.supervised.engine.base.problem.Hazards;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.commit.CallModes;
import io.supervised.engine.child.commit.CommitContext;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.entity.Observation;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Makes {@code read} or {@code ifExists} a part of the running unit of work, with a later check or a lock, or reports
 * why it cannot.
 *
 * @param entity the full name
 * @param bean empty if this node lacks it
 */
public record UnitLookup(
    UnitScope unit, NodeUnits node, EntityType type, Optional<SupervisedBean> bean, String entity) {

  /** Returns the state, or an empty one if that is not wanted; {@code committed} answers without the unit. */
  public Optional<Snapshot> find(
      boolean withState, Predicate<String> isItsBean, Supplier<Optional<Snapshot>> committed) {
    CommitContext running = unit.runningEntity();
    if (!unit.isOpen()) {
      return committed.get();
    } else if (running != null && running.childName().equals(entity)) {
      return ownState(running, withState);
    }
    String objection = bean.map(known -> UnitRules.objection(known, new CallModes(known.type())))
        .orElse(null);
    Optional<Observation> observed = objection == null
        ? unit.reads().read(unit, entity, withState, isItsBean)
        : Optional.empty();
    boolean held = unit.entities().contains(entity);
    if (observed.isPresent()) {
      return observed.get().found();
    } else if (!held && unit.entities().size() >= UnitOfWork.MAX_ENTITIES) {
      objection = "the unit already holds " + UnitOfWork.MAX_ENTITIES + " entities";
    } else if (objection == null) {
      if (!held) {
        unit.footprint().add(Footprint.Kind.LOOKED_UP, entity);
      }
      try {
        return Optional.ofNullable(node.records().methodsOf(entity).lookUpRecord(withState))
            .map(LockedRecord::stateIn);
      } catch (ActivationFailedException
          | GivenUpException
          | CallCycleException
          | NoSuchChildException
          | WrongTypeException
          | IllegalStateException refused) {
        if (held || FailureReason.OUTAGE.hasCaused(refused)) {
          throw refused;
        }
        unit.withdraw(entity, refused);
        objection = "a call to that entity fails with " + refused.getClass().getSimpleName();
      }
    }
    Method method = unit.method();
    String message = UnitLog.LOG.unlockedLookup(
        method.getDeclaringClass().getName(), method.getName(), type.name(), objection);
    if (!Hazards.accepts(method, message)) {
      throw unit.failed(new IllegalStateException(message));
    }
    return committed.get();
  }

  private Optional<Snapshot> ownState(CommitContext running, boolean withState) {
    StateKeeper keeper = running.requireKeeper();
    if (!running.creation().permitsWrites() || keeper.ledger().get().terminating()) {
      return Optional.empty();
    }
    try {
      return Optional.of(withState ? Ledger.strip(keeper.snapshot()) : Snapshot.NONE);
    } catch (Exception unsaved) {
      throw unit.failed(ChildLog.LOG.rolledBack(entity, unsaved.toString(), unsaved));
    }
  }
}
