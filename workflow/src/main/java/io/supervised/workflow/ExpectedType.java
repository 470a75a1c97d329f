package io.supervised.workflow;

import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.nio.CharBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The type that the code declares for a recorded value, with the type arguments, which no cast checks. */
record ExpectedType(Class<?> raw, List<ExpectedType> arguments) {

  /** The type is not known, unlike one that is declared as {@code Object}. */
  static final ExpectedType ANY = new ExpectedType(Unknown.class, List.of());

  private static final ExpectedType OBJECT = new ExpectedType(Object.class, List.of());

  private interface Unknown {}

  private record Part(@Nullable Object value, ExpectedType type) {}

  /** Converts a type, which may use the type variables of this one. */
  ExpectedType resolve(Type type) {
    if (type instanceof ParameterizedType generic) {
      return new ExpectedType(
          (Class<?>) generic.getRawType(),
          Stream.of(generic.getActualTypeArguments()).map(this::resolve).toList());
    } else if (type instanceof WildcardType wildcard) {
      return resolve(wildcard.getUpperBounds()[0]);
    } else if (type instanceof Class<?> plain) {
      return plain.isPrimitive() ? OBJECT : new ExpectedType(plain, List.of());
    }
    int variable = List.<Type>of(raw.getTypeParameters()).indexOf(type);
    return variable < 0 || variable >= arguments.size() ? ANY : arguments.get(variable);
  }

  /** Converts a signature (JVMS 4.7.9.1). An array, a type variable and a lower bound accept any value. */
  static ExpectedType parse(String signature, Class<?> user) {
    return signature.contains(".") ? ANY : parseNext(CharBuffer.wrap(signature), user);
  }

  private static ExpectedType parseNext(CharBuffer rest, Class<?> user) {
    char kind = rest.get();
    if (kind == '+' || kind == '-' || kind == '[') {
      ExpectedType inner = parseNext(rest, user);
      return kind == '+' ? inner : ANY;
    } else if (kind != 'L' && kind != 'T') {
      return OBJECT;
    }
    StringBuilder name = new StringBuilder();
    List<ExpectedType> arguments = new ArrayList<>();
    for (char next = rest.get(); next != ';'; next = rest.get()) {
      if (next == '<') {
        while (rest.charAt(0) != '>') {
          arguments.add(parseNext(rest, user));
        }
      } else if (next != '>') {
        name.append(next);
      }
    }
    return kind == 'T' ? ANY : new ExpectedType(load(name.toString(), user), arguments);
  }

  /** The class with an internal name; {@code Object} if it belongs to a library that the user lacks. */
  private static Class<?> load(String name, Class<?> user) {
    try {
      return Class.forName(name.replace('/', '.'), false, user.getClassLoader());
    } catch (ClassNotFoundException | LinkageError missing) {
      return Object.class;
    }
  }

  /**
   * Throws a {@link ClassCastException} if the value or one of its parts has another type.
   *
   * @return the parts whose expected type is not known, which may be the value itself
   */
  List<Object> check(Object value) {
    if (arguments.isEmpty() && !equals(ANY)) {
      return List.of(); // the code casts it
    }
    List<Object> unchecked = new ArrayList<>();
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Deque<Part> open = new ArrayDeque<>(List.of(new Part(value, this))); !open.isEmpty(); ) {
      Part part = open.remove();
      if (part.value != null && part.type.equals(ANY)) {
        unchecked.add(part.value);
        continue;
      }
      Object found = part.type.raw.cast(part.value);
      if (found != null && !part.type.arguments.isEmpty() && seen.add(found)) {
        part.type.addParts(found, open);
      }
    }
    return Collections.unmodifiableList(unchecked);
  }

  private void addParts(Object value, Deque<Part> open) {
    if (!raw.getName().startsWith("java.")) {
      for (Field field : Values.fieldsOf(raw)) {
        open.add(new Part(Values.valueOf(field, value), resolve(field.getGenericType())));
      }
      if (value.getClass() != raw) {
        open.add(new Part(value, ANY)); // for the fields of the subclass
      }
    } else if (Map.class.isAssignableFrom(raw)) {
      ((Map<?, ?>) value).forEach((key, entry) -> {
        open.add(new Part(key, arguments.get(0)));
        open.add(new Part(entry, arguments.get(1)));
      });
    } else if (Iterable.class.isAssignableFrom(raw) && value instanceof Collection<?> elements) {
      elements.forEach(element -> open.add(new Part(element, arguments.get(0))));
    } else if (value instanceof Optional<?> optional) {
      open.add(new Part(optional.orElse(null), arguments.get(0)));
    }
  }
}
