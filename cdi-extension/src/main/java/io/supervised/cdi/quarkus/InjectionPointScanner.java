package io.supervised.cdi.quarkus;

import io.supervised.CallerIdentity;
import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.ChildName;
import io.supervised.Entities;
import io.supervised.Supervisor;
import io.supervised.cdi.context.UserPoints;
import io.supervised.cdi.log.ExtensionLog;
import io.supervised.event.ClusterWide;
import io.supervised.event.Durable;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.build.compatible.spi.AnnotationBuilder;
import jakarta.enterprise.inject.build.compatible.spi.BeanInfo;
import jakarta.enterprise.inject.build.compatible.spi.InjectionPointInfo;
import jakarta.enterprise.inject.build.compatible.spi.Messages;
import jakarta.enterprise.inject.build.compatible.spi.ObserverInfo;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticComponents;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.lang.model.declarations.DeclarationInfo;
import jakarta.enterprise.lang.model.declarations.MethodInfo;
import jakarta.enterprise.lang.model.declarations.ParameterInfo;
import jakarta.enterprise.lang.model.types.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds, at build time, the injection points that need a synthetic bean or that the runtime validates. */
final class InjectionPointScanner {

  private record Point(DeclarationInfo declaration, Type type, boolean namesChild) {}

  private final List<Point> points = new ArrayList<>();
  private final Set<String> relevantTypes = new HashSet<>(Set.of(
      Child.class.getName(),
      Entities.class.getName(),
      Supervisor.class.getName(),
      CallerIdentity.class.getName()));

  void scan(BeanInfo bean, Messages messages) {
    boolean supervised = BeanEnhancer.isEnhanced(bean);
    if (supervised) {
      bean.types().stream()
          .map(InjectionPointScanner::erasure)
          .filter(type -> !type.startsWith("java."))
          .forEach(relevantTypes::add);
      relevantTypes.add(bean.declaringClass().name());
    }
    boolean outlivesChild = !supervised && !bean.scope().name().equals(Dependent.class.getName());
    for (InjectionPointInfo point : bean.injectionPoints()) {
      add(point.declaration());
      if (outlivesChild
          && erasure(typeOf(point.declaration())).equals(ChildContext.class.getName())) {
        String holder = "@" + bean.scope().annotation().simpleName() + " "
            + bean.declaringClass().name();
        messages.error(
            ExtensionLog.LOG.contextOutOfPlace(point.declaration().toString(), holder), bean);
      }
    }
  }

  void scan(ObserverInfo observer) {
    observer.observerMethod().parameters().stream()
        .filter(parameter -> !parameter.equals(observer.eventParameter()))
        .forEach(this::add);
  }

  private void add(DeclarationInfo declaration) {
    points.add(
        new Point(declaration, typeOf(declaration), declaration.hasAnnotation(ChildName.class)));
  }

  void publish(SyntheticComponents components) {
    Set<String> published = new HashSet<>();
    for (Point point : points) {
      if (point.namesChild()
          && !erasure(point.type()).equals(Child.class.getName())
          && published.add(point.type().toString())) {
        components
            .addBean(Object.class)
            .type(point.type())
            .qualifier(AnnotationBuilder.of(ChildName.class).value("").build())
            .createWith(SupervisorProducers.ProxyCreator.class);
      }
    }
    String[] locations = points.stream()
        .filter(point -> point.namesChild()
            || isRelevant(point.type(), relevantTypes)
            || (isRelevant(point.type(), UserPoints.BRIDGED)
                && !UserPoints.isOfFramework(location(point.declaration())))
            || point.declaration().hasAnnotation(ClusterWide.class)
            || point.declaration().hasAnnotation(Durable.class))
        .map(point -> location(point.declaration()))
        .distinct()
        .toArray(String[]::new);
    components
        .addBean(ScannedPoints.class)
        .type(ScannedPoints.class)
        .qualifier(Default.Literal.INSTANCE)
        // A live reload reuses the generated class, with its parameters, unless the bean differs.
        .qualifier(NamedLiteral.of("io.supervised.points" + Arrays.hashCode(locations)))
        .withParam(ScannedPoints.LOCATIONS, locations)
        .createWith(ScannedPoints.Creator.class);
  }

  private static boolean isRelevant(Type type, Set<String> relevantTypes) {
    return relevantTypes.contains(erasure(type))
        || (type.isParameterizedType()
            && type.asParameterizedType().typeArguments().stream()
                .anyMatch(argument -> isRelevant(argument, relevantTypes)));
  }

  private static Type typeOf(DeclarationInfo point) {
    return point.isField() ? point.asField().type() : point.asParameter().type();
  }

  private static String location(DeclarationInfo point) {
    if (point.isField()) {
      return ScannedPoints.location(
          point.asField().declaringClass().name(), point.asField().name());
    }
    MethodInfo method = point.asParameter().declaringMethod();
    String owner = method.declaringClass().name();
    List<ParameterInfo> parameters = method.parameters();
    return ScannedPoints.location(
        owner,
        method.name(),
        parameters.stream().map(parameter -> erasure(parameter.type())).toList(),
        parameters.indexOf(point.asParameter()));
  }

  /** As {@link Class#getTypeName} spells it. */
  private static String erasure(Type type) {
    return switch (type.kind()) {
      case CLASS -> type.asClass().declaration().name();
      case PARAMETERIZED_TYPE -> type.asParameterizedType().declaration().name();
      case ARRAY -> erasure(type.asArray().componentType()) + "[]";
      case PRIMITIVE -> type.asPrimitive().name();
      default -> Object.class.getName();
    };
  }
}
