package io.supervised.engine.base.stub;

import io.supervised.FormerNames;
import java.util.Optional;
import java.util.stream.Stream;

/** Distinguishes class names from bean names in a bean's {@link FormerNames}. */
public final class FormerClassNames {
  private FormerClassNames() {}

  /** The simple name, if the text names a class: its last part then starts with a capital letter. */
  public static Optional<String> simpleName(String name) {
    return Optional.of(name.substring(startOfSimpleName(name)))
        .filter(simple -> !simple.isEmpty() && Character.isUpperCase(simple.charAt(0)));
  }

  /** The first binary name of a class, by which all releases can call it. */
  public static String original(Class<?> type) {
    String current = type.getName();
    return Stream.ofNullable(type.getAnnotation(FormerNames.class))
        .flatMap(names -> Stream.of(names.value()))
        .filter(name -> simpleName(name).isPresent())
        .findFirst()
        .map(name -> startOfSimpleName(name) > 0
            ? name
            : current.substring(0, startOfSimpleName(current)) + name)
        .orElse(current);
  }

  private static int startOfSimpleName(String name) {
    return Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1;
  }
}
