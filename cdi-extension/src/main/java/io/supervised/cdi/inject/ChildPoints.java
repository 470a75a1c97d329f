package io.supervised.cdi.inject;

import io.supervised.Child;
import io.supervised.ChildName;
import io.supervised.ChildSpec;
import io.supervised.Supervisor;
import io.supervised.cdi.log.ExtensionLog;
import io.supervised.engine.base.stub.StubRules;
import io.supervised.engine.child.bean.SupervisedBean;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.util.AnnotationLiteral;
import java.lang.annotation.Annotation;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles the injection points that ask for a {@link Child}, or for a proxy by {@link ChildName}. It adds a bean for each requested type
 * and qualifier, and that bean inspects the point where it is injected.
 */
public final class ChildPoints {

  /** The type and qualifier of an injection point. */
  private record Asked(Type type, boolean named) {}

  private final List<InjectionPoint> points = new ArrayList<>();

  /** Records the point if it asks for a child. */
  public void see(InjectionPoint point) {
    if (named(point) != null || isReference(point.getType())) {
      points.add(point);
    }
  }

  /** Returns the problems of the points, one sentence each. */
  public List<String> problems(Collection<SupervisedBean> beans) {
    List<String> problems = new ArrayList<>();
    for (InjectionPoint point : points) {
      objection(point, beans)
          .ifPresent(reason -> problems.add(
              ExtensionLog.LOG.notInjectable(String.valueOf(point.getMember()), reason)));
    }
    return problems;
  }

  private static Optional<String> objection(
      InjectionPoint point, Collection<SupervisedBean> beans) {
    Class<?> type = typeOf(point.getType());
    if (type == null) {
      return Optional.of(
          "Child needs the bean class or one of its interfaces as type argument, as in"
              + " Child<Cart>");
    }
    List<String> objections = type.isInterface() ? List.of() : StubRules.definitionErrors(type);
    if (!objections.isEmpty()) {
      return Optional.of(String.join("; ", objections));
    }
    ChildName name = named(point);
    if (name != null) {
      return objection(name.value());
    }
    return onlyChild(type, beans).isEmpty()
        ? Optional.of("the type " + type.getSimpleName()
            + " does not identify exactly one bean with one child. Select the child with"
            + " @ChildName(\"name\")")
        : Optional.empty();
  }

  /** Validates a name with the same rules and message as {@code ChildSpec}. */
  private static Optional<String> objection(String name) {
    try {
      ChildSpec.of(Object.class).named(name);
      return Optional.empty();
    } catch (IllegalArgumentException unfit) {
      return Optional.ofNullable(unfit.getMessage());
    }
  }

  /** The name of the child that a type identifies, if there is exactly one. */
  private static Optional<String> onlyChild(Class<?> type, Collection<SupervisedBean> beans) {
    List<SupervisedBean> candidates =
        beans.stream().filter(bean -> type.isAssignableFrom(bean.type())).toList();
    boolean one = candidates.size() == 1
        && candidates.get(0).instances() == 1
        && !candidates.get(0).everyNode();
    return one ? Optional.of(candidates.get(0).name()) : Optional.empty();
  }

  /** Adds a bean for each requested type and qualifier. */
  public void publish(
      AfterBeanDiscovery event, Collection<SupervisedBean> beans, Supplier<Supervisor> supervisor) {
    Set<Asked> asked = new LinkedHashSet<>();
    points.forEach(point -> asked.add(new Asked(point.getType(), named(point) != null)));
    for (Asked each : asked) {
      event
          .addBean()
          .types(each.type(), Object.class)
          .qualifiers(each.named() ? new AnyName() : Default.Literal.INSTANCE)
          .scope(Dependent.class)
          .id(ChildPoints.class.getName() + " " + each)
          .produceWith(instance ->
              produce(instance.select(InjectionPoint.class).get(), beans, supervisor.get()));
    }
  }

  /** Returns the {@link Child} or the proxy that an injection point asks for. */
  public static Object produce(
      InjectionPoint point, Collection<SupervisedBean> beans, Supervisor supervisor) {
    Class<?> type = typeOf(point.getType());
    if (type == null) {
      throw new IllegalStateException("checked at deployment");
    }
    ChildName name = named(point);
    Child<?> child =
        supervisor.child(type, name == null ? onlyChild(type, beans).orElseThrow() : name.value());
    return isReference(point.getType()) ? child : child.proxy();
  }

  private static boolean isReference(Type asked) {
    return asked instanceof ParameterizedType parameterized
        && parameterized.getRawType() == Child.class;
  }

  /** The type by which the child is called. */
  private static @Nullable Class<?> typeOf(Type asked) {
    Type type = asked instanceof ParameterizedType parameterized && isReference(asked)
        ? parameterized.getActualTypeArguments()[0]
        : asked;
    Type raw = type instanceof ParameterizedType parameterized ? parameterized.getRawType() : type;
    return raw instanceof Class<?> known ? known : null;
  }

  private static @Nullable ChildName named(InjectionPoint point) {
    for (Annotation qualifier : point.getQualifiers()) {
      if (qualifier instanceof ChildName name) {
        return name;
      }
    }
    return null;
  }

  /** The qualifier of a bean that matches every name. */
  private static final class AnyName extends AnnotationLiteral<ChildName> implements ChildName {

    private static final long serialVersionUID = 1L;

    @Override
    public String value() {
      return "";
    }
  }
}
