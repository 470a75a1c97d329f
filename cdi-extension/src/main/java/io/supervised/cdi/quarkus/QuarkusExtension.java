package io.supervised.cdi.quarkus;

import io.supervised.ChildName;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.SupervisorName;
import io.supervised.UnitOfWork;
import io.supervised.cdi.ClusterObservers;
import io.supervised.cdi.SupervisedExtension;
import io.supervised.cdi.broadcast.Received;
import io.supervised.cdi.repetition.RunInterceptors;
import io.supervised.cdi.repetition.RunsTracked;
import io.supervised.cdi.repetition.UnitInterceptor;
import io.supervised.cdi.transaction.KeyedUnits;
import io.supervised.cdi.transaction.TransactionGuarded;
import io.supervised.cdi.transaction.TransactionGuards;
import io.supervised.cdi.transaction.TransactionInterceptor;
import io.supervised.cdi.transaction.TransactionTracked;
import io.supervised.event.ClusterWide;
import io.supervised.event.Durable;
import io.supervised.spi.DataGrid;
import jakarta.enterprise.inject.build.compatible.spi.BeanInfo;
import jakarta.enterprise.inject.build.compatible.spi.BuildCompatibleExtension;
import jakarta.enterprise.inject.build.compatible.spi.ClassConfig;
import jakarta.enterprise.inject.build.compatible.spi.Discovery;
import jakarta.enterprise.inject.build.compatible.spi.Enhancement;
import jakarta.enterprise.inject.build.compatible.spi.Messages;
import jakarta.enterprise.inject.build.compatible.spi.MetaAnnotations;
import jakarta.enterprise.inject.build.compatible.spi.ObserverInfo;
import jakarta.enterprise.inject.build.compatible.spi.Registration;
import jakarta.enterprise.inject.build.compatible.spi.ScannedClasses;
import jakarta.enterprise.inject.build.compatible.spi.SkipIfPortableExtensionPresent;
import jakarta.enterprise.inject.build.compatible.spi.Synthesis;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticComponents;
import jakarta.enterprise.inject.build.compatible.spi.Validation;
import jakarta.enterprise.util.Nonbinding;
import java.lang.annotation.Annotation;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.ConfigProvider;

/** The build-time half of the Quarkus support. Containers that run the portable extension skip it. */
@SkipIfPortableExtensionPresent(SupervisedExtension.class)
public class QuarkusExtension implements BuildCompatibleExtension {

  private static final String TEST_CONTROL = "io.supervised.junit.TestControl";

  private final InjectionPointScanner points = new InjectionPointScanner();

  /** Neither this jar nor the API is a bean archive. */
  @Discovery
  public void discover(ScannedClasses scanned, MetaAnnotations annotations) {
    Consumer<Class<?>> add = type -> scanned.add(type.getName());
    ClusterObservers.KINDS.forEach(add);
    RunInterceptors.ALL.forEach(add);
    TransactionGuards.BEANS.forEach(add);
    Stream.of(
            Supervised.class,
            SupervisedEntity.class,
            ChildName.class,
            ClusterWide.class,
            Durable.class,
            Received.class,
            DataGrid.class,
            TransactionGuarded.class,
            TransactionTracked.class,
            TransactionInterceptor.class,
            UnitOfWork.class,
            UnitInterceptor.class,
            RunsTracked.class,
            KeyedUnits.class,
            QuarkusNode.class,
            SupervisorProducers.class)
        .forEach(add);
    if (ApplicationClasses.isPresent("org.eclipse.microprofile.health.HealthCheck")) {
      add.accept(HealthProducers.class);
    }
    if (ApplicationClasses.isPresent("io.quarkus.security.runtime.SecurityIdentityAssociation")) {
      add.accept(SecurityBridge.class);
      add.accept(SecurityBridge.Users.class);
    }
    if (ApplicationClasses.isPresent(TEST_CONTROL)
        && ApplicationClasses.isPresent("io.quarkus.test.junit.QuarkusTest")) {
      scanned.add(TEST_CONTROL);
    }
    annotations.addContext(StubScoped.class, StubContext.class);
    // One producer serves all supervisors, since their names are configured at run time.
    annotations
        .addQualifier(SupervisorName.class)
        .methods()
        .forEach(member -> member.addAnnotation(Nonbinding.class));
  }

  /** Not filtered by {@code withAnnotations}, which makes Quarkus warn of each annotation class that is absent. */
  @Enhancement(types = Object.class, withSubtypes = true)
  public void enhance(ClassConfig type) {
    BeanEnhancer.enhance(type);
    BeanEnhancer.bindInterceptors(type);
    ClusterWideObservers.enhance(type);
    if (type.info().name().equals(SecurityBridge.Users.class.getName())) {
      // Yields to an IdentitySource of the application.
      type.addAnnotation(
          ApplicationClasses.load("io.quarkus.arc.DefaultBean").asSubclass(Annotation.class));
    }
  }

  @Registration(types = Object.class)
  public void registerBean(BeanInfo bean, Messages messages) {
    if (bean.isClassBean()
        && !BeanEnhancer.isEnhanced(bean)
        && BeanEnhancer.has(bean.declaringClass(), Supervised.class)) {
      messages.error(QuarkusLog.LOG.notIndexed(bean.declaringClass().name()), bean);
    }
    if (!bean.isSynthetic()) {
      points.scan(bean, messages);
      HiddenAdapters.check(bean, messages);
    }
  }

  @Registration(types = Object.class)
  public void registerObserver(ObserverInfo observer, Messages messages) {
    if (!observer.isSynthetic()) {
      points.scan(observer);
      ClusterWideObservers.check(observer, messages);
    }
  }

  @Synthesis
  public void synthesize(SyntheticComponents components) {
    points.publish(components);
  }

  @Validation
  public void refuseNativeBuild(Messages messages) {
    if (ConfigProvider.getConfig(ApplicationClasses.loader())
        .getOptionalValue("quarkus.native.enabled", Boolean.class)
        .orElse(false)) {
      messages.error(QuarkusLog.LOG.nativeBuild());
    }
  }
}
