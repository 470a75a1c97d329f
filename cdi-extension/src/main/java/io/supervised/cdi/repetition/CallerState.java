package io.supervised.cdi.repetition;

import io.supervised.Keep;
import io.supervised.Stateful;
import io.supervised.cdi.hazard.ApplicationClasses;
import io.supervised.cdi.hazard.ObjectKinds;
import io.supervised.cdi.transaction.KeyedUnits;
import io.supervised.engine.child.commit.CallTransactions;
import io.supervised.engine.child.commit.Savepoint;
import jakarta.inject.Inject;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The kept state of a child that has passed its own instance to a method. It is reset in place, because the calling
 * method and the other arguments may refer to its objects. Used in the child's turn.
 */
final class CallerState implements ObjectSnapshot.Selection {

  /** Whether an exception rolls the child back, as it does an entity. */
  final boolean atomic;

  private final ApplicationClasses application;
  private final Map<Class<?>, Boolean> own = new HashMap<>();
  private final Savepoint savepoint;
  private final ObjectSnapshot objects;

  CallerState(Object instance, CallTransactions call) {
    this.atomic = call.isAtomic();
    this.application = ApplicationClasses.of(List.of(KeyedUnits.beanClass(instance.getClass())));
    this.savepoint = call.savepoint(true);
    this.objects = new ObjectSnapshot(this)
        .addFields(
            instance,
            ObjectKinds.fieldsOf(instance.getClass()).stream()
                .filter(field -> field.isAnnotationPresent(Keep.class)
                    || (instance instanceof Stateful && !field.isAnnotationPresent(Inject.class)))
                .toList());
  }

  /** Rolls the child back, with its reminders and messages. False if that has failed, or has replaced its objects. */
  boolean reset() {
    if (!savepoint.hasChanged()) {
      return true;
    }
    objects
        .changedParts()
        .forEach(part -> Optional.ofNullable(part.reset()).ifPresent(Runnable::run));
    return savepoint.rollBack() && objects.changedParts().isEmpty();
  }

  @Override
  public boolean isOwn(Class<?> type) {
    return own.computeIfAbsent(type, application::contains);
  }

  /** A state consists of values, whichever archives their classes come from. */
  @Override
  public boolean enters(Object source, Object object) {
    Class<?> type = object.getClass();
    return isOwn(type)
        || type.isArray()
        || type.isRecord()
        || ObjectKinds.isOfJdk(type)
        || !(ObjectKinds.isService(type) || ObjectKinds.isContainer(type));
  }

  @Override
  public boolean remembers(Object source, Object object, @Nullable Field field) {
    return true;
  }

  @Override
  public boolean isConsumed(Object source, Object object) {
    return false;
  }
}
