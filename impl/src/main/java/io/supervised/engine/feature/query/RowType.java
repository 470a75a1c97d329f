package io.supervised.engine.feature.query;

import io.supervised.engine.base.failure.Unchecked;
import io.supervised.engine.base.stub.ClassCache;
import io.supervised.engine.child.state.ViewLog;
import io.supervised.engine.codec.index.Match;
import io.supervised.engine.codec.mapping.DeclaredType;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Checks the record of a query's rows, and creates its instances. */
final class RowType<R> {
  /** The JDK creates them again for each caller. */
  private static final ClassCache<List<RecordComponent>> COMPONENTS =
      new ClassCache<>(type -> List.of(type.getRecordComponents()));

  private final Constructor<R> constructor;
  private final List<Integer> columns = new ArrayList<>();
  private final List<Function<Match, @Nullable Object>> components = new ArrayList<>();

  RowType(Class<R> type, QuerySource source) {
    if (!type.isRecord()) {
      throw ViewLog.LOG.wrongComponent("id", type.getName(), "a String in a record");
    }
    for (RecordComponent component : COMPONENTS.get(type)) {
      if (!component.getName().equals("id")) {
        add(component, QueryField.named(component.getName(), source));
      } else if (component.getType() == String.class) {
        components.add(match -> match.position().id());
      } else {
        throw ViewLog.LOG.wrongComponent("id", type.getName(), "String");
      }
    }
    Class<?>[] types =
        COMPONENTS.get(type).stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
    constructor = Unchecked.call(() -> type.getDeclaredConstructor(types));
    constructor.setAccessible(true);
  }

  private void add(RecordComponent component, QueryField column) {
    DeclaredType declared = DeclaredType.of(component.getDeclaringRecord())
        .typeIn(component.getAccessor(), component.getGenericType());
    Class<?> wanted = IndexedForm.elementOf(declared).boxed();
    boolean collection = column.field().collection();
    if (collection != List.of(List.class, Set.class, Collection.class).contains(declared.raw())
        || (wanted != column.form().declared() && wanted != column.form().plain())) {
      throw ViewLog.LOG.wrongComponent(
          component.getName(),
          component.getDeclaringRecord().getName(),
          (collection ? "a List, Set or Collection of " : "")
              + column.form().declared().getName());
    }
    columns.add(column.position());
    components.add(match -> {
      Object value = match.values().get(component.getName());
      if (value == null || !collection) {
        return column.fromStored(value, wanted);
      }
      List<?> elements = ((List<?>) value)
          .stream().map(each -> column.fromStored(each, wanted)).toList();
      return declared.raw() == Set.class ? new LinkedHashSet<>(elements) : elements;
    });
  }

  /** The positions of the fields that a row has. */
  List<Integer> columns() {
    return columns;
  }

  R create(Match match) {
    try {
      @Nullable Object[] arguments = new Object[components.size()];
      for (int at = 0; at < arguments.length; at++) {
        arguments[at] = components.get(at).apply(match);
      }
      return constructor.newInstance(arguments);
    } catch (ReflectiveOperationException | RuntimeException refused) {
      Throwable cause = Objects.requireNonNullElse(refused.getCause(), refused);
      String reason = refused instanceof InvocationTargetException
          ? "its constructor threw " + cause.getClass().getName()
          : "a primitive component would be null, an enum lacks a constant, or a record or an adapter refuses a value";
      throw ViewLog.LOG.rowRefused(constructor.getName(), match.position().id(), reason, cause);
    }
  }
}
