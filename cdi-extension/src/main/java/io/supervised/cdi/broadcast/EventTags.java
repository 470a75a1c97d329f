package io.supervised.cdi.broadcast;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toUnmodifiableSet;

import io.supervised.engine.base.failure.Unchecked;
import io.supervised.event.ClusterWide;
import io.supervised.event.Durable;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.util.Nonbinding;
import java.lang.annotation.Annotation;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.net.URLEncoder;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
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
      Set.of(ClusterWide.class, Durable.class, Any.class, Received.class);

  private final Map<List<Type>, Set<String>> types = new ConcurrentHashMap<>();

  /** The fired type supplies the type arguments that the event's class leaves open. */
  Set<String> ofEvent(Object event, Type fired, Set<Annotation> qualifiers) {
    return with(
        qualifiers,
        types.computeIfAbsent(
            List.of(event.getClass(), fired),
            both -> both.stream()
                .map(EventType::of)
                .flatMap(EventType::observedNames)
                .collect(toUnmodifiableSet())));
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
    return Optional.of(EventType.of(type))
        .filter(EventType::isExact)
        .map(exact -> with(qualifiers, Set.of(exact.name())));
  }

  private static boolean isUnbounded(Type argument) {
    return argument instanceof WildcardType wildcard
        && wildcard.getLowerBounds().length == 0
        && Stream.of(wildcard.getUpperBounds()).allMatch(Object.class::equals);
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

  /** The members of a qualifier that select its observers. */
  static Stream<Method> members(Class<?> qualifier) {
    return Stream.of(qualifier.getDeclaredMethods())
        .filter(member -> Modifier.isAbstract(member.getModifiers()))
        .filter(member -> !member.isAnnotationPresent(Nonbinding.class))
        .sorted(Comparator.comparing(Method::getName));
  }

  static String valueText(Object value) {
    if (value instanceof Annotation annotation) {
      return members(annotation.annotationType())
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

  static Object valueOf(Method member, Annotation annotation) {
    member.setAccessible(true);
    return Unchecked.call(() -> member.invoke(annotation));
  }
}
