package io.supervised.engine.child.state;

import io.supervised.Stateful;
import io.supervised.engine.base.failure.Unchecked;
import io.supervised.engine.codec.mapping.BeanSchema;
import io.supervised.engine.codec.mapping.DeclaredType;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The state of a {@link Stateful} bean, which its {@code snapshot} method returns. */
final class StatefulForm implements StateForm {

  private static final Method SNAPSHOT = Unchecked.call(() -> Stateful.class.getMethod("snapshot"));
  private static final Method RESTORE =
      Unchecked.call(() -> Stateful.class.getMethod("restore", Object.class, int.class));

  private final BeanSchema schema;

  StatefulForm(Class<?> type) {
    schema = new BeanSchema(
        type,
        STATEFUL,
        List.of(DeclaredType.of(type).asSupertype(Stateful.class).argument(0)));
  }

  @Override
  public BeanSchema schema() {
    return schema;
  }

  /** Whether a bean overrides the method that receives the version. */
  static boolean convertsVersions(Class<?> type) {
    return Stateful.class.isAssignableFrom(type) && !List.of(type.getMethods()).contains(RESTORE);
  }

  @Override
  public @Nullable Object @Nullable [] read(StateOwner subject) throws Exception {
    Object snapshot = StateRules.invoke(subject, SNAPSHOT);
    return snapshot == null ? null : new @Nullable Object[] {snapshot};
  }

  @Override
  public void restore(StateOwner subject, Map<Integer, @Nullable Object> values, int version)
      throws Exception {
    if (values.get(0) != null) {
      StateRules.invoke(subject, RESTORE, values.get(0), version);
    }
  }
}
