package io.supervised.engine.child.bean;

import io.supervised.FormerNames;
import io.supervised.Removed;
import io.supervised.Supervised;
import io.supervised.engine.base.stub.BeanAnnotations;
import io.supervised.engine.base.stub.FormerClassNames;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names of a bean that lists {@link FormerNames}. */
public final class BeanNames {

  private BeanNames() {}

  /** The name under which the cluster knows a bean: its first, which all releases understand. */
  public static String identity(Class<?> type, String current) {
    return former(type).findFirst().orElse(current);
  }

  /** All names whose children a bean claims. A release without the annotation may have used any of them. */
  public static List<String> all(SupervisedBean bean) {
    Class<?> type = bean.type();
    if (!type.isAnnotationPresent(FormerNames.class)) {
      return List.of(bean.name());
    }
    return Stream.concat(Stream.of(bean.name(), declared(type, annotated(type))), former(type))
        .distinct()
        .toList();
  }

  /** The name in the annotation, or else the simple class name with its first letter in lower case. */
  public static String declared(Class<?> type, String annotated) {
    return annotated.isEmpty() ? decapitalize(type.getSimpleName()) : annotated;
  }

  private static String decapitalize(String name) {
    return name.substring(0, 1).toLowerCase(Locale.ROOT) + name.substring(1);
  }

  private static String annotated(Class<?> type) {
    return BeanAnnotations.definition(type).map(Supervised::name).orElse("");
  }

  /** Beans by each of their names. */
  public static Map<String, SupervisedBean> index(Collection<SupervisedBean> beans) {
    Map<String, SupervisedBean> byName = new HashMap<>();
    beans.forEach(bean -> all(bean).forEach(name -> byName.put(name, bean)));
    return byName;
  }

  /** The former bean names. A former class name counts only for a bean that is named after its class. */
  public static Stream<String> former(Class<?> type) {
    return Stream.ofNullable(type.getAnnotation(FormerNames.class))
        .flatMap(names -> Stream.of(names.value()))
        .filter(name ->
            annotated(type).isEmpty() || FormerClassNames.simpleName(name).isEmpty())
        .map(name ->
            FormerClassNames.simpleName(name).map(BeanNames::decapitalize).orElse(name));
  }

  /** The names that any of these beans lists in {@link Removed#beans}. */
  public static Set<String> removed(Collection<SupervisedBean> beans) {
    return beans.stream()
        .flatMap(bean -> Stream.ofNullable(bean.type().getAnnotation(Removed.class)))
        .flatMap(removed -> Stream.of(removed.beans()))
        .collect(Collectors.toSet());
  }
}
