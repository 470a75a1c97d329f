package io.supervised.engine.bean;

import io.supervised.FormerNames;
import io.supervised.Supervised;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
    Supervised annotation = type.getAnnotation(Supervised.class);
    return Stream.concat(
            Stream.of(bean.name(), declared(type, annotation == null ? "" : annotation.name())),
            former(type))
        .distinct()
        .toList();
  }

  /** The name in the annotation, or else the simple class name with its first letter in lower case. */
  public static String declared(Class<?> type, String annotated) {
    String simple = type.getSimpleName();
    return annotated.isEmpty()
        ? simple.substring(0, 1).toLowerCase(Locale.ROOT) + simple.substring(1)
        : annotated;
  }

  /** Beans by each of their names. */
  public static Map<String, SupervisedBean> index(Collection<SupervisedBean> beans) {
    Map<String, SupervisedBean> byName = new HashMap<>();
    beans.forEach(bean -> all(bean).forEach(name -> byName.put(name, bean)));
    return byName;
  }

  public static Stream<String> former(Class<?> type) {
    return Stream.ofNullable(type.getAnnotation(FormerNames.class))
        .flatMap(names -> Stream.of(names.value()));
  }
}
