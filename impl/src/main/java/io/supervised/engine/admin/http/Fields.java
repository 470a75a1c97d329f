package io.supervised.engine.admin.http;

import io.supervised.engine.base.failure.Unchecked;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts the records of a response to the maps that {@link Json} and {@link TextTable} render. The names and the order of the components
 * are those of the JSON members, so they are part of the HTTP API. A component that is null or an empty {@code Optional} is omitted.
 */
public final class Fields {

  /** Marks a record or map whose members take the place of the component. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.RECORD_COMPONENT)
  public @interface Inline {}

  private Fields() {}

  /** Returns the value with all records replaced, at any depth. */
  public static @Nullable Object of(@Nullable Object value) {
    Map<Object, @Nullable Object> members = new LinkedHashMap<>();
    switch (value) {
      case Optional<?> optional -> {
        return of(optional.orElse(null));
      }
      case Collection<?> items -> {
        return items.stream().<@Nullable Object>map(Fields::of).toList();
      }
      case Map<?, ?> map -> map.forEach((name, member) -> members.put(name, of(member)));
      case Record record -> {
        for (RecordComponent component : record.getClass().getRecordComponents()) {
          Method accessor = component.getAccessor();
          accessor.setAccessible(true);
          Object member = of(Unchecked.call(() -> accessor.invoke(record)));
          if (component.isAnnotationPresent(Inline.class) && member instanceof Map<?, ?> inner) {
            members.putAll(inner);
          } else if (member != null) {
            members.put(component.getName(), member);
          }
        }
      }
      case null, default -> {
        return value;
      }
    }
    return members;
  }
}
