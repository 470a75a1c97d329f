package io.supervised.workflow;

import io.supervised.cdi.repetition.ObjectSnapshot;
import java.lang.reflect.Field;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Selects what the body of a step has captured, because a replay would lose a change of that. It covers storable values
 * and the classes of the workflow's own archive, and so ignores the services and resources of libraries.
 */
record StepCaptures(Values values, Class<?> workflowClass) implements ObjectSnapshot.Selection {

  /** Remembers what a body has captured. The result lists the objects that have changed since. */
  Supplier<List<Object>> watch(Object body) {
    return snapshotOf(body)::changedObjects;
  }

  boolean contains(Object body, Object object) {
    return snapshotOf(body).contains(object);
  }

  private ObjectSnapshot snapshotOf(Object body) {
    ObjectSnapshot snapshot = new ObjectSnapshot(this);
    Values.fieldValuesOf(body).forEach(captured -> snapshot.add(body, captured));
    return snapshot;
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public boolean isOwn(Class<?> type) {
    return type.isHidden()
        || (type != Replay.class
            && type.getProtectionDomain() == workflowClass.getProtectionDomain());
  }

  @Override
  public boolean follows(Field field) {
    return Values.isData(field);
  }

  @Override
  public boolean remembers(Object source, Object object, @Nullable Field field) {
    return field == null || Values.isData(field);
  }

  /** An iterator is opaque, and is captured to be advanced. */
  @Override
  public boolean isConsumed(Object source, Object object) {
    return object instanceof Iterator;
  }

  @Override
  public @Nullable Object formOf(Object source, Object object) {
    return object instanceof Steps ? null : values.formOf(object).orElse(null);
  }
}
