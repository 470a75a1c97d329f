package io.supervised.cdi.exception;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.reflect.Reflection;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Typed access to the description of an exception. Descriptions are maps, so their keys are wire format and our class names are not. */
record Description(Map<?, ?> fields, ClassLoader loader) {

  <T> T get(String key, Class<T> type) {
    return requireNonNull(find(key, type), key);
  }

  <T> @Nullable T find(String key, Class<T> type) {
    return type.cast(fields.get(key));
  }

  Description part(String key) {
    return new Description(get(key, Map.class), loader);
  }

  List<Description> parts(String key) {
    return list(key).stream()
        .map(part -> new Description((Map<?, ?>) part, loader))
        .toList();
  }

  List<?> list(String key) {
    return get(key, List.class);
  }

  /** The named class, or {@code Object} if this node lacks it. */
  Class<?> type(String key) {
    return load(get(key, String.class));
  }

  List<Class<?>> types(String key) {
    return list(key).stream().<Class<?>>map(name -> load((String) name)).toList();
  }

  static List<String> names(Collection<? extends Class<?>> types) {
    return types.stream().map(Class::getName).toList();
  }

  private Class<?> load(String name) {
    Class<?> primitive = Class.forPrimitiveName(name);
    return primitive != null ? primitive : Reflection.findClass(name, loader).orElse(Object.class);
  }
}
