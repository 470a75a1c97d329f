package io.supervised.cdi.inject;

import io.supervised.Child;
import io.supervised.ChildName;
import io.supervised.ChildSpec;
import io.supervised.Entities;
import io.supervised.Supervisor;
import io.supervised.cdi.log.ExtensionLog;
import io.supervised.engine.base.reflect.Reflection;
import io.supervised.engine.base.stub.StubRules;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.SupervisedBean;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.AmbiguousResolutionException;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.util.AnnotationLiteral;
import java.lang.annotation.Annotation;
import java.lang.reflect.Member;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Handles the injection points that ask for a {@link Child}, for {@link Entities}, or for a proxy by {@link ChildName}. It adds a bean for each requested type
 * and qualifier, and that bean inspects the point where it is injected.
 */
public final class ChildPoints {

  /** The type and qualifier of an injection point. */
  private record Asked(Type type, boolean named) {

    /** Compares without {@code equals}, because each container has its own classes for types. */
    boolean isLike(Asked other) {
      return named == other.named
          && isWrapper(other.type)
          && is(Child.class, type) == is(Child.class, other.type)
          && Objects.equals(typeOf(type), typeOf(other.type));
    }
  }

  private final List<InjectionPoint> points = new ArrayList<>();
  private final List<InjectionPoint> others = new ArrayList<>();

  /** Records a point of any kind. */
  public void see(InjectionPoint point) {
    if (named(point) != null || isWrapper(point.getType())) {
      points.add(point);
    } else if (!point.isDelegate()) {
      others.add(point);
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

  /** Finds the points that receive an on-demand bean without a name. Returns a problem for each. */
  public List<String> checkUnnamed(Collection<SupervisedBean> beans, BeanManager container) {
    List<String> problems = new ArrayList<>();
    for (SupervisedBean bean : beans) {
      if (bean.policy().onDemand().isPresent()) {
        String type = bean.type().getSimpleName();
        Stream.concat(
                points.stream().filter(point -> isOnlyChild(point, bean, beans)),
                others.stream().filter(point -> resolvesTo(point, bean.type(), container)))
            .map(point -> String.valueOf(point.getMember()))
            .distinct()
            .map(member -> bean.entity().isPresent()
                ? ExtensionLog.LOG.entityWithoutId(member, type)
                : ExtensionLog.LOG.onDemandWithoutName(member, type, bean.name()))
            .forEach(problems::add);
      }
    }
    others.clear();
    return problems;
  }

  private static boolean isOnlyChild(
      InjectionPoint point, SupervisedBean bean, Collection<SupervisedBean> beans) {
    Class<?> type = typeOf(point.getType());
    return named(point) == null
        && is(Child.class, point.getType())
        && type != null
        && onlyChild(type, beans).filter(bean.name()::equals).isPresent();
  }

  private static boolean resolvesTo(InjectionPoint point, Class<?> bean, BeanManager container) {
    Class<?> type = typeOf(point.getType());
    if (type == null || type == Object.class || !type.isAssignableFrom(bean)) {
      return false;
    }
    Set<Bean<?>> found =
        container.getBeans(point.getType(), point.getQualifiers().toArray(Annotation[]::new));
    try {
      // With isolated archives, the extension's BeanManager may not see the bean.
      return found.isEmpty() ? type == bean : container.resolve(found).getBeanClass() == bean;
    } catch (AmbiguousResolutionException several) {
      return false; // the container reports it
    }
  }

  private static Optional<String> objection(
      InjectionPoint point, Collection<SupervisedBean> beans) {
    Class<?> type = typeOf(point.getType());
    if (type == null) {
      return Optional.of(
          "Child and Entities need the bean class or one of its interfaces as type argument, as in Child<Cart>");
    }
    List<String> objections = type.isInterface() ? List.of() : StubRules.definitionErrors(type);
    if (!objections.isEmpty()) {
      return Optional.of(String.join("; ", objections));
    }
    ChildName name = named(point);
    Optional<EntityType> entity = EntityType.of(type, beans);
    if (is(Entities.class, point.getType())) {
      return entity.isPresent() && name == null
          ? Optional.empty()
          : Optional.of(
              "Entities needs a @SupervisedEntity class, or an interface of exactly one, as type argument, and takes no @ChildName");
    } else if (name != null) {
      return entity.isPresent() ? objection(entity.get(), name.value()) : objection(name.value());
    }
    return onlyChild(type, beans).isEmpty()
        ? Optional.of("the type " + type.getSimpleName()
            + " does not identify exactly one bean with one child. Select the child with"
            + " @ChildName(\"name\")")
        : Optional.empty();
  }

  /** An id that looks like a child name is refused, since it would silently address another entity. */
  private static Optional<String> objection(EntityType entity, String id) {
    return EntityType.isId(id) && !id.startsWith(entity.prefix())
        ? Optional.empty()
        : Optional.of("the @ChildName of an entity is its id, of 1 to " + Entities.MAX_ID_LENGTH
            + " characters and without the prefix '" + entity.prefix() + "'");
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
      AfterBeanDiscovery event,
      BeanManager container,
      Collection<SupervisedBean> beans,
      Supplier<Supervisor> supervisor) {
    Set<Asked> asked = new LinkedHashSet<>();
    points.forEach(point -> asked.add(new Asked(point.getType(), named(point) != null)));
    foreseeable(beans).stream()
        .filter(each -> asked.stream().noneMatch(each::isLike))
        .toList()
        .forEach(asked::add);
    for (Asked each : asked) {
      event
          .addBean()
          .types(each.type(), Object.class)
          .qualifiers(each.named() ? new AnyName() : Default.Literal.INSTANCE)
          .scope(Dependent.class)
          .id(ChildPoints.class.getName() + " " + each)
          .createWith(context -> produce(
              (InjectionPoint) container.getInjectableReference(new MetadataPoint(), context),
              beans,
              supervisor.get()));
    }
  }

  /** What a point may ask for that the container has not announced. GlassFish announces those of a servlet only when it is first used. */
  private static Set<Asked> foreseeable(Collection<SupervisedBean> beans) {
    Set<Asked> asked = new LinkedHashSet<>();
    for (SupervisedBean bean : beans) {
      List<Class<?>> types = new ArrayList<>(List.of(bean.type().getInterfaces()));
      types.add(bean.type());
      types.removeIf(type -> type.getTypeParameters().length > 0);
      for (Class<?> type : types) {
        asked.add(new Asked(new InjectedType(Child.class, type), true));
        if (EntityType.of(type, beans).isPresent()) {
          asked.add(new Asked(new InjectedType(Entities.class, type), false));
        } else if (onlyChild(type, beans).isPresent()) {
          asked.add(new Asked(new InjectedType(Child.class, type), false));
        }
      }
    }
    return asked;
  }

  /** Returns the {@link Child}, the {@link Entities} or the proxy that an injection point asks for. */
  public static Object produce(
      InjectionPoint point, Collection<SupervisedBean> beans, Supervisor supervisor) {
    Class<?> type = typeOf(point.getType());
    if (type == null) {
      throw new IllegalStateException("checked at deployment");
    }
    if (is(Entities.class, point.getType())) {
      return supervisor.entities(type);
    }
    ChildName name = named(point);
    String local = name == null
        ? onlyChild(type, beans).orElseThrow()
        : EntityType.of(type, beans)
            .map(entity -> entity.childName(name.value()))
            .orElse(name.value());
    Child<?> child = supervisor.child(type, local);
    return is(Child.class, point.getType()) ? child : child.proxy();
  }

  private static boolean isWrapper(Type asked) {
    return is(Child.class, asked) || is(Entities.class, asked);
  }

  private static boolean is(Class<?> wrapper, Type asked) {
    return asked instanceof ParameterizedType parameterized
        && parameterized.getRawType() == wrapper;
  }

  /** The type by which the child is called. */
  private static @Nullable Class<?> typeOf(Type asked) {
    Type type = asked instanceof ParameterizedType parameterized && isWrapper(asked)
        ? parameterized.getActualTypeArguments()[0]
        : asked;
    return Reflection.raw(type) instanceof Class<?> known ? known : null;
  }

  private static @Nullable ChildName named(InjectionPoint point) {
    for (Annotation qualifier : point.getQualifiers()) {
      if (qualifier instanceof ChildName name) {
        return name;
      }
    }
    return null;
  }

  /** Asks the container for the point that it is injecting. The {@code Instance} of a synthetic bean cannot: on OpenWebBeans, it has the bean's qualifiers. */
  private static final class MetadataPoint implements InjectionPoint {
    @Override
    public Type getType() {
      return InjectionPoint.class;
    }

    @Override
    public Set<Annotation> getQualifiers() {
      return Set.of(Default.Literal.INSTANCE);
    }

    @Override
    public @Nullable Bean<?> getBean() {
      return null;
    }

    @Override
    public @Nullable Member getMember() {
      return null;
    }

    @Override
    public @Nullable Annotated getAnnotated() {
      return null;
    }

    @Override
    public boolean isDelegate() {
      return false;
    }

    @Override
    public boolean isTransient() {
      return false;
    }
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
