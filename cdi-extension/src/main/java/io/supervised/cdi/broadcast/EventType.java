package io.supervised.cdi.broadcast;

import static java.util.stream.Collectors.joining;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The type of an event or an observer, with CDI's rules for which observed types it matches. The names are wire format.
 *
 * @param arguments its type arguments; for an array, its component type
 */
record EventType(Class<?> raw, List<EventType> arguments) {

  /** A wildcard or an open type variable. No value has this type. */
  private static final EventType UNKNOWN = new EventType(void.class, List.of());

  private static final EventType OBJECT = new EventType(Object.class, List.of());

  static EventType of(Type type) {
    return of(type, Map.of());
  }

  private static EventType of(Type type, Map<Type, EventType> variables) {
    return switch (type) {
      case Class<?> plain ->
        plain.isArray() ? of(plain.getComponentType()).array() : new EventType(plain, List.of());
      case GenericArrayType array ->
        of(array.getGenericComponentType(), variables).array();
      case ParameterizedType generic ->
        new EventType(
            (Class<?>) generic.getRawType(),
            Stream.of(generic.getActualTypeArguments())
                .map(argument -> of(argument, variables))
                .toList());
      case null, default -> variables.getOrDefault(type, UNKNOWN);
    };
  }

  private EventType array() {
    return equals(UNKNOWN) ? this : new EventType(raw.arrayType(), List.of(this));
  }

  /** Whether it has no wildcard and no type variable. */
  boolean isExact() {
    return !equals(UNKNOWN) && arguments.stream().allMatch(EventType::isExact);
  }

  String name() {
    return name(arguments.stream().map(EventType::name).toList());
  }

  private String name(List<String> ofArguments) {
    if (ofArguments.isEmpty()) {
      return raw.getTypeName();
    }
    return raw.isArray()
        ? ofArguments.get(0) + "[]"
        : ofArguments.stream().collect(joining(";", raw.getTypeName() + "<", ">"));
  }

  /** The names of the exact observed types that match an event of this type. */
  Stream<String> observedNames() {
    return withSupertypes().distinct().flatMap(EventType::matchingNames);
  }

  private Stream<EventType> withSupertypes() {
    if (raw.isPrimitive()) {
      return Stream.of(this);
    }
    Map<Type, EventType> variables = new HashMap<>();
    Type[] parameters = raw.getTypeParameters();
    for (int at = 0; at < Math.min(parameters.length, arguments.size()); at++) {
      variables.put(parameters[at], arguments.get(at));
    }
    Stream<EventType> own =
        raw.isArray() ? arguments.get(0).withSupertypes().map(EventType::array) : Stream.of(this);
    Stream<EventType> inherited = Stream.concat(
            Stream.ofNullable(raw.getGenericSuperclass()), Stream.of(raw.getGenericInterfaces()))
        .flatMap(parent -> of(parent, variables).withSupertypes());
    return Stream.concat(Stream.concat(own, inherited), Stream.of(OBJECT));
  }

  /** A raw type matches all its parameterizations, also as a type argument: {@code Box<List>} matches {@code Box<List<String>>}. */
  private Stream<String> matchingNames() {
    if (equals(UNKNOWN)) {
      return Stream.empty();
    }
    List<List<String>> combinations = List.of(List.of());
    for (EventType argument : arguments) {
      combinations = combinations.stream()
          .flatMap(before -> argument
              .matchingNames()
              .map(name -> Stream.concat(before.stream(), Stream.of(name)).toList()))
          .toList();
    }
    return Stream.concat(Stream.of(raw.getTypeName()), combinations.stream().map(this::name))
        .distinct();
  }
}
