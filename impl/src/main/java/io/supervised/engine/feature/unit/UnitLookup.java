package io.supervised.engine.feature.unit;

import io.supervised.ActivationFailedException;
import io.supervised.CallCycleException;
import io.supervised.GivenUpException;
import io.supervised.NoSuchChildException;
import io.supervised.UnitOfWork;
import io.supervised.WrongTypeException;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.RecordMethods;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.commit.CallModes;
import io.supervised.engine.child.commit.CommitContext;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.ledger.DeliveryRules;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes {@code read} or {@code ifExists} join the running unit of work, or reports why it cannot.
 *
 * @param entity the full name
 * @param bean empty if this node lacks it
 */
public record UnitLookup(
    UnitScope unit, NodeUnits node, EntityType type, Optional<SupervisedBean> bean, String entity) {

  /** Returns the state, or an empty one if that is not wanted; {@code committed} answers without the unit. */
  public Optional<Snapshot> find(
      RecordMethods record, boolean withState, Supplier<Optional<Snapshot>> committed) {
    CommitContext running = unit.runningEntity();
    if (!unit.isOpen()) {
      return committed.get();
    } else if (running != null && running.childName().equals(entity)) {
      return ownState(running, withState);
    }
    String objection = objection();
    if (objection == null) {
      boolean held = unit.entities().contains(entity);
      if (!held) {
        unit.footprint().add(Footprint.Kind.LOOKED_UP, entity);
      }
      try {
        return Optional.ofNullable(record.lookUpRecord(withState)).map(LockedRecord::stateIn);
      } catch (ActivationFailedException
          | GivenUpException
          | CallCycleException
          | NoSuchChildException
          | WrongTypeException
          | IllegalStateException refused) {
        if (held || DeliveryRules.isOutage(refused.toString())) {
          throw refused;
        }
        unit.withdraw(entity, refused);
        objection = "a call to that entity fails with " + refused.getClass().getSimpleName();
      }
    }
    Method method = unit.method();
    try {
      node.hazards()
          .report(UnitLog.LOG.unlockedLookup(
              method.getDeclaringClass().getName(), method.getName(), type.name(), objection));
    } catch (IllegalStateException strict) {
      throw unit.failed(strict);
    }
    return committed.get();
  }

  private @Nullable String objection() {
    List<String> held = unit.entities();
    if (held.size() >= UnitOfWork.MAX_ENTITIES && !held.contains(entity)) {
      return "the unit already holds " + UnitOfWork.MAX_ENTITIES + " entities";
    }
    return bean.map(known -> UnitRules.objection(known, new CallModes(known.type())))
        .orElse(null);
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
