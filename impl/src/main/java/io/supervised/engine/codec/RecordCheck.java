package io.supervised.engine.codec;

import io.supervised.engine.base.failure.Unchecked;
import io.supervised.engine.base.stub.ClassCache;
import io.supervised.engine.codec.reflect.ClassLayout;
import io.supervised.engine.codec.reflect.ConstructorCode;
import io.supervised.engine.codec.reflect.ContentComparison;
import io.supervised.engine.codec.reflect.ObjectPath;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Creates the records of one class, and detects a canonical constructor that changes their components. Thread-safe. */
public final class RecordCheck {
  private static final ClassCache<RecordCheck> BY_CLASS = new ClassCache<>(RecordCheck::new);

  private final Constructor<?> constructor;
  private final List<Field> fields;
  private final boolean needed;

  /** The constructor of a record has changed a component. The message names it, without its value. */
  public static final class ChangedComponentException extends ReflectiveOperationException {
    private static final long serialVersionUID = 1L;

    private final Class<?> type;

    private ChangedComponentException(Field component) {
      super(EvolutionLog.LOG.changedComponent(
          component.getDeclaringClass().getName(), component.getName()));
      this.type = component.getDeclaringClass();
    }

    public Class<?> type() {
      return type;
    }
  }

  private RecordCheck(Class<?> type) {
    fields = ClassLayout.storedFields(type);
    Class<?>[] types = fields.stream().map(Field::getType).toArray(Class<?>[]::new);
    constructor = Unchecked.call(() -> type.getDeclaredConstructor(types));
    // In a closed module, the later invocation reports the access error.
    needed = constructor.trySetAccessible()
        && fields.stream().allMatch(Field::trySetAccessible)
        && !ConstructorCode.onlyAssigns(constructor);
  }

  public static RecordCheck of(Class<?> record) {
    return BY_CLASS.get(record);
  }

  /** False if the constructor is known to restore every record that it has created. */
  public boolean isNeeded() {
    return needed;
  }

  /**
   * Creates a record. The constructor may modify the arguments, so they must not be mutable objects of the application.
   *
   * @param stored whether a component must keep its value, by index; the constructor may always replace null by a default
   */
  public Object construct(@Nullable Object[] arguments, IntPredicate stored)
      throws ReflectiveOperationException {
    if (!needed) {
      return constructor.newInstance(arguments);
    }
    @Nullable Object[] before = new Object[arguments.length];
    for (int at = 0; at < before.length; at++) {
      before[at] = ContentComparison.snapshot(arguments[at]);
    }
    Object record = constructor.newInstance(arguments);
    for (int at = 0; at < before.length; at++) {
      if (before[at] != null
          && stored.test(at)
          && !ContentComparison.same(before[at], fields.get(at).get(record))) {
        throw new ChangedComponentException(fields.get(at));
      }
    }
    return record;
  }

  /** Throws if the constructor changes or rejects the components of a record that was just created for a restore. */
  public void constructAgain(Object record) throws ReflectiveOperationException {
    if (needed) {
      var _ = construct(
          fields.stream().map(field -> ObjectPath.valueOf(field, record)).toArray(), at -> true);
    }
  }

  /** Whether the constructor accepts these components of an existing record unchanged. The same restriction applies to them. */
  public boolean restores(@Nullable Object[] components) {
    try {
      var _ = construct(components, at -> true);
      return true;
    } catch (ReflectiveOperationException changedOrRejected) {
      return false;
    }
  }
}
