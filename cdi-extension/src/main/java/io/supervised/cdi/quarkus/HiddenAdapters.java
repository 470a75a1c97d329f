package io.supervised.cdi.quarkus;

import io.supervised.spi.ValueAdapter;
import jakarta.enterprise.inject.build.compatible.spi.BeanInfo;
import jakarta.enterprise.inject.build.compatible.spi.Messages;
import jakarta.enterprise.lang.model.declarations.ClassInfo;
import jakarta.enterprise.lang.model.types.Type;
import java.util.Optional;
import java.util.stream.Stream;

/** Refuses an adapter that lacks the bean type {@link ValueAdapter}. Quarkus would remove it as unused, and the node could not find it. */
final class HiddenAdapters {

  private HiddenAdapters() {}

  static void check(BeanInfo bean, Messages messages) {
    declaredClass(bean)
        .filter(HiddenAdapters::isAdapter)
        .filter(type -> bean.types().stream()
            .flatMap(each -> classOf(each).stream())
            .noneMatch(HiddenAdapters::isTheInterface))
        .ifPresent(type -> messages.error(QuarkusLog.LOG.hiddenAdapter(type.name()), bean));
  }

  private static Optional<ClassInfo> declaredClass(BeanInfo bean) {
    if (bean.isProducerMethod()) {
      return classOf(bean.producerMethod().returnType());
    }
    return bean.isProducerField()
        ? classOf(bean.producerField().type())
        : Optional.of(bean.declaringClass());
  }

  private static boolean isAdapter(ClassInfo type) {
    return isTheInterface(type)
        || Stream.concat(Stream.ofNullable(type.superClass()), type.superInterfaces().stream())
            .flatMap(parent -> classOf(parent).stream())
            .anyMatch(HiddenAdapters::isAdapter);
  }

  private static boolean isTheInterface(ClassInfo type) {
    return type.name().equals(ValueAdapter.class.getName());
  }

  /** Empty also for an absent class, whose declaration Quarkus returns, but which fails at its first use. */
  private static Optional<ClassInfo> classOf(Type type) {
    Type raw = type.isParameterizedType() ? type.asParameterizedType().genericClass() : type;
    try {
      return raw.isClass()
          ? Optional.of(raw.asClass().declaration())
              .filter(found -> !found.name().isEmpty())
          : Optional.empty();
    } catch (NullPointerException | IllegalStateException absent) {
      return Optional.empty();
    }
  }
}
