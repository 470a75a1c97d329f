package io.supervised.cdi.quarkus;

import io.supervised.cdi.ClusterObservers;
import io.supervised.cdi.broadcast.DurableLog;
import io.supervised.cdi.broadcast.Received;
import io.supervised.cdi.log.ExtensionLog;
import io.supervised.event.ClusterWide;
import io.supervised.event.Durable;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.build.compatible.spi.ClassConfig;
import jakarta.enterprise.inject.build.compatible.spi.Messages;
import jakarta.enterprise.inject.build.compatible.spi.ObserverInfo;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.EventMetadata;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.enterprise.lang.model.declarations.ParameterInfo;
import jakarta.enterprise.lang.model.types.Type;
import java.lang.annotation.Annotation;
import java.util.List;

/** Takes the observers of the application's cluster-wide and durable events out of Quarkus' notification, and finds them at run time. */
final class ClusterWideObservers {

  private ClusterWideObservers() {}

  static void enhance(ClassConfig type) {
    if (!type.info().name().equals(QuarkusNode.class.getName())) {
      type.methods().stream()
          .flatMap(method -> method.parameters().stream())
          .filter(parameter -> isEventParameter(parameter.info()))
          .forEach(parameter -> parameter.addAnnotation(Received.class));
    }
  }

  private static boolean isEventParameter(ParameterInfo parameter) {
    return parameter.hasAnnotation(Observes.class)
        && (parameter.hasAnnotation(ClusterWide.class) || parameter.hasAnnotation(Durable.class))
        && ClusterObservers.KINDS.stream().noneMatch(parameter::hasAnnotation);
  }

  /** Only the build sees the other parameters of an observer. */
  static void check(ObserverInfo observer, Messages messages) {
    String bean = observer.declaringClass().name();
    if (!isEventParameter(observer.eventParameter())
        || bean.equals(QuarkusNode.class.getName())
        || observer.observerMethod().parameters().stream()
            .noneMatch(parameter -> name(parameter.type()).equals(EventMetadata.class.getName()))) {
      return;
    }
    String type = observer.eventType().toString();
    if (observer.eventParameter().hasAnnotation(Durable.class)) {
      messages.error(DurableLog.LOG.unsuitableDurableObserver(type, bean), observer);
    } else if (!ClusterObservers.isTypeOfClusterEvents(name(observer.eventType()))) {
      messages.error(ExtensionLog.LOG.clusterObserverWithMetadata(type, bean), observer);
    }
  }

  private static String name(Type type) {
    return type.isClass() ? type.asClass().declaration().name() : "";
  }

  /** A synthetic observer has no bean. */
  static Class<? extends Annotation> scopeOf(ObserverMethod<?> observer) {
    Bean<?> bean = observer.getDeclaringBean();
    return bean == null ? Dependent.class : bean.getScope();
  }

  /** All observers of the application. CDI has no method that lists them. */
  @SuppressWarnings("unchecked") // as that method is declared
  static List<ObserverMethod<?>> all() {
    try {
      Object container =
          ApplicationClasses.load("io.quarkus.arc.Arc").getMethod("container").invoke(null);
      return (List<ObserverMethod<?>>)
          container.getClass().getMethod("getObservers").invoke(container);
    } catch (ReflectiveOperationException otherRelease) {
      throw ExtensionLog.LOG.noObserverList(otherRelease);
    }
  }
}
