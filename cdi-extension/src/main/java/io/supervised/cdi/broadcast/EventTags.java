package io.supervised.cdi.broadcast;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.supervised.event.ClusterWide;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.util.Nonbinding;
import java.lang.annotation.Annotation;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.net.URLEncoder;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Expresses CDI's observer resolution as text, so that a sender can resolve the observers of nodes whose classes it lacks. An event has a
 * tag for each of its types and qualifiers, and an observer for its type and its qualifiers. Tags are wire format. Thread-safe.
 */
final class EventTags {

  private static final Set<Class<?>> IMPLIED =
      Set.of(ClusterWide.class, Any.class, Default.class, Received.class);
  private static final String UNKNOWN = "?";

  private final Map<EventType, Set<String>> types = new ConcurrentHashMap<>();

  private record EventType(Class<?> actual, Type fired) {}

  /** The fired type supplies the type arguments that the event's class leaves open. */
  Set<String> ofEvent(Object event, Type fired, Set<Annotation> qualifiers) {
    return with(qualifiers, types.computeIfAbsent(new EventType(event.getClass(), fired), type -> {
      Set<String> tags = new HashSet<>(Set.of(Object.class.getName()));
      addWithSupertypes(type.actual(), Map.of(), tags);
      addWithSupertypes(type.fired(), Map.of(), tags);
      return Set.copyOf(tags);
    }));
  }

  /** Empty if the type has a variable, or a wildcard that does not merely stand for the raw type. */
  static Optional<Set<String>> ofObserver(Type observed, Set<Annotation> qualifiers) {
    Type type = observed;
    if (observed instanceof Class<?> plain) {
      type = MethodType.methodType(plain).wrap().returnType();
    } else if (observed instanceof ParameterizedType generic
        && Stream.of(generic.getActualTypeArguments()).allMatch(EventTags::isUnbounded)) {
      type = generic.getRawType();
    }
    return Optional.of(text(type, Map.of()))
        .filter(tag -> !tag.contains(UNKNOWN))
        .map(tag -> with(qualifiers, Set.of(tag)));
  }

  private static boolean isUnbounded(Type argument) {
    return argument instanceof WildcardType wildcard
        && wildcard.getLowerBounds().length == 0
        && Stream.of(wildcard.getUpperBounds()).allMatch(Object.class::equals);
  }

  private static void addWithSupertypes(Type type, Map<Type, String> variables, Set<String> tags) {
    tags.add(text(type, variables));
    Map<Type, String> own = new HashMap<>();
    Type raw = type;
    if (type instanceof ParameterizedType generic) {
      raw = generic.getRawType();
      Type[] parameters = ((Class<?>) raw).getTypeParameters();
      for (int i = 0; i < parameters.length; i++) {
        own.put(parameters[i], text(generic.getActualTypeArguments()[i], variables));
      }
    }
    if (raw instanceof Class<?> plain) {
      tags.add(plain.getTypeName());
      Stream.concat(
              Stream.ofNullable(plain.getGenericSuperclass()),
              Stream.of(plain.getGenericInterfaces()))
          .forEach(parent -> addWithSupertypes(parent, own, tags));
    }
  }

  private static String text(Type type, Map<Type, String> variables) {
    if (type instanceof Class<?> plain) {
      return plain.getTypeName();
    } else if (type instanceof GenericArrayType array) {
      return text(array.getGenericComponentType(), variables) + "[]";
    } else if (type instanceof ParameterizedType generic) {
      return Stream.of(generic.getActualTypeArguments())
          .map(argument -> text(argument, variables))
          .collect(joining(";", generic.getRawType().getTypeName() + "<", ">"));
    }
    return variables.getOrDefault(type, UNKNOWN);
  }

  private static Set<String> with(Set<Annotation> qualifiers, Set<String> types) {
    Set<String> tags = types;
    for (Annotation qualifier : qualifiers) {
      if (!IMPLIED.contains(qualifier.annotationType())) {
        tags = new HashSet<>(tags);
        tags.add(valueText(qualifier));
      }
    }
    return tags;
  }

  private static String valueText(Object value) {
    if (value instanceof Annotation annotation) {
      return Stream.of(annotation.annotationType().getDeclaredMethods())
          .filter(member -> Modifier.isAbstract(member.getModifiers()))
          .filter(member -> !member.isAnnotationPresent(Nonbinding.class))
          .sorted(Comparator.comparing(Method::getName))
          .map(member -> member.getName() + "=" + valueText(valueOf(member, annotation)))
          .collect(joining(";", "@" + annotation.annotationType().getName() + "(", ")"));
    } else if (value.getClass().isArray()) {
      return IntStream.range(0, Array.getLength(value))
          .mapToObj(i -> valueText(Array.get(value, i)))
          .collect(joining(";", "[", "]"));
    }
    return URLEncoder.encode(
        value instanceof Enum<?> constant ? constant.name() : value.toString(), UTF_8);
  }

  private static Object valueOf(Method member, Annotation annotation) {
    try {
      member.setAccessible(true);
      return member.invoke(annotation);
    } catch (ReflectiveOperationException failed) {
      throw new IllegalStateException(failed);
    }
  }
}
