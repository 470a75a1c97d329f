package io.supervised.engine.child.state;

import io.supervised.engine.codec.reflect.ClassLayout;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The instance whose state the current thread encodes or decodes. A state that refers to its own instance must not come back with a stub in
 * that place, because a child cannot call itself.
 *
 * @param snapshot what a {@link io.supervised.Stateful} bean has returned, if that is being encoded
 */
public record OwnInstance(StateOwner owner, @Nullable Object snapshot) {

  /** Takes the place of the child's name in a stored reference to the state's own instance. No child has this name. */
  public static final String NAME = "";

  private static final ThreadLocal<@Nullable OwnInstance> CURRENT = new ThreadLocal<>();

  /** Null unless the thread is converting the state of an instance. */
  public static @Nullable OwnInstance current() {
    return CURRENT.get();
  }

  <T> T during(Supplier<T> conversion) {
    OwnInstance before = CURRENT.get();
    CURRENT.set(this);
    try {
      return conversion.get();
    } finally {
      CURRENT.set(before);
    }
  }

  /** Whether an instance is its own snapshot, so that its fields are the state. */
  @SuppressWarnings("ReferenceEquality")
  public boolean isSnapshot(Object instance) {
    return instance == snapshot && instance == owner.target();
  }

  /**
   * Whether an instance is stored under {@link #NAME}. One with its own hash code is not: a restore fills sets and maps before it sets the
   * fields on which that hash code may depend.
   */
  @SuppressWarnings("ReferenceEquality")
  public boolean isMarked(Object instance) {
    return instance == owner.target() && !overridesHashCode(instance.getClass());
  }

  private static boolean overridesHashCode(Class<?> type) {
    return ClassLayout.hierarchy(type).stream()
        .filter(each -> !each.isSynthetic()) // the container's subclass for interceptors
        .flatMap(each -> Stream.of(each.getDeclaredMethods()))
        .anyMatch(method -> method.getName().equals("hashCode") && method.getParameterCount() == 0);
  }
}
