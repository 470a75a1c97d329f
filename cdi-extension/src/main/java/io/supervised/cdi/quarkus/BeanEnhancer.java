package io.supervised.cdi.quarkus;

import io.supervised.Cron;
import io.supervised.Every;
import io.supervised.Receive;
import io.supervised.Run;
import io.supervised.Supervised;
import io.supervised.Undeliverable;
import io.supervised.cdi.repetition.RunsTracked;
import io.supervised.cdi.repetition.TrackedMethods;
import io.supervised.cdi.transaction.TransactionGuarded;
import io.supervised.cdi.transaction.TransactionGuards;
import io.supervised.cdi.transaction.TransactionTracked;
import io.supervised.cdi.transaction.TransactionalBeans;
import jakarta.annotation.security.DenyAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.NormalScope;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.build.compatible.spi.BeanInfo;
import jakarta.enterprise.inject.build.compatible.spi.ClassConfig;
import jakarta.enterprise.inject.build.compatible.spi.MethodConfig;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.inject.spi.DefinitionException;
import jakarta.enterprise.lang.model.AnnotationInfo;
import jakarta.enterprise.lang.model.declarations.ClassInfo;
import jakarta.enterprise.lang.model.declarations.DeclarationInfo;
import jakarta.inject.Named;
import jakarta.inject.Scope;
import jakarta.interceptor.InterceptorBinding;
import jakarta.transaction.Transactional;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Changes the annotations that Quarkus sees on a supervised bean. Reflection still sees the original ones, and validation uses those. */
final class BeanEnhancer {

  private static final String NAME_PREFIX = "io.supervised.retained.";

  private BeanEnhancer() {}

  static void enhance(ClassConfig type) {
    boolean supervised = has(type.info(), Supervised.class);
    boolean mayReplace = has(type.info(), Alternative.class) && extendsSupervised(type.info());
    if (!type.info().isPlainClass() || !(supervised || mayReplace)) {
      return;
    }
    // Quarkus removes beans that are not injected, unless they have a name.
    if (!has(type.info(), Named.class)) {
      type.addAnnotation(NamedLiteral.of(NAME_PREFIX + type.info().name()));
    }
    if (supervised) {
      Class<?> bean = ApplicationClasses.load(type.info().name());
      refuseUnsupportedIdioms(bean);
      type.removeAnnotation(ofType(BeanEnhancer::isScope)).addAnnotation(StubScoped.class);
      type.removeAnnotation(ofType(BeanEnhancer::restricts));
      for (MethodConfig method : type.methods()) {
        if (isInvokedByNode(method.info())) {
          method.removeAnnotation(ofType(BeanEnhancer::restricts));
        }
        method.removeAnnotation(
            ofType(annotation -> annotation.name().startsWith(ScheduledMapper.ANNOTATION)));
      }
      trackTransactions(type, bean);
    }
  }

  /** Throws, because Quarkus reports the errors of an extension only after its own checks, whose messages would mislead. */
  private static void refuseUnsupportedIdioms(Class<?> bean) {
    List<String> problems = UnsupportedIdioms.in(bean);
    if (!problems.isEmpty()) {
      throw new DefinitionException(String.join("\n", problems));
    }
  }

  private static boolean extendsSupervised(@Nullable ClassInfo type) {
    return type != null
        && (has(type, Supervised.class) || extendsSupervised(type.superClassDeclaration()));
  }

  /** The node checks these for each call. The interceptor of Quarkus would also deny timers, reminders and operators. */
  private static boolean restricts(ClassInfo annotation) {
    return annotation.name().equals(RolesAllowed.class.getName())
        || annotation.name().equals(DenyAll.class.getName());
  }

  private static boolean isInvokedByNode(DeclarationInfo method) {
    return Stream.of(Every.class, Cron.class, Run.class, Receive.class, Undeliverable.class)
            .anyMatch(method::hasAnnotation)
        || method.hasAnnotation(
            ofType(annotation -> annotation.name().startsWith(ScheduledMapper.ANNOTATION)));
  }

  private static boolean isScope(ClassInfo type) {
    return type.hasAnnotation(Scope.class) || type.hasAnnotation(NormalScope.class);
  }

  private static void trackTransactions(ClassConfig type, Class<?> bean) {
    ReflectedType<?> reflected = new ReflectedType<>(bean);
    if (!TransactionalBeans.isTracked(reflected)) {
      return;
    }
    if (TransactionalBeans.isTransactional(reflected)) {
      type.addAnnotation(TransactionTracked.class);
    } else {
      type.methods().stream()
          .filter(method -> has(method.info(), Transactional.class))
          .forEach(method -> method.addAnnotation(TransactionTracked.class));
    }
  }

  /** Loads only the classes that have an interceptor binding. */
  static void bindInterceptors(ClassConfig type) {
    ClassInfo info = type.info();
    if (!info.isPlainClass()
        || !(has(info, InterceptorBinding.class)
            || type.methods().stream()
                .anyMatch(method -> has(method.info(), InterceptorBinding.class)))
        || !ApplicationClasses.isPresent(info.name())) {
      return;
    }
    ReflectedType<?> reflected = new ReflectedType<>(ApplicationClasses.load(info.name()));
    bind(type, TrackedMethods.in(reflected), RunsTracked.class);
    bind(type, TransactionGuards.methodsOf(reflected), TransactionGuarded.class);
  }

  /** An overload that does not need the interceptor is not harmed by it. */
  private static void bind(
      ClassConfig type, Set<Method> methods, Class<? extends Annotation> binding) {
    Set<String> names = methods.stream().map(Method::getName).collect(Collectors.toSet());
    type.methods().stream()
        .filter(method -> names.contains(method.info().name())
            && TrackedMethods.canIntercept(method.info().modifiers()))
        .filter(method -> !method.info().hasAnnotation(binding))
        .forEach(method -> method.addAnnotation(binding));
  }

  static boolean isEnhanced(BeanInfo bean) {
    return bean.scope().name().equals(StubScoped.class.getName());
  }

  static boolean isAdded(Annotation qualifier) {
    return qualifier instanceof Named name && name.value().startsWith(NAME_PREFIX);
  }

  /** Whether the annotation is present, directly or through stereotypes and interceptor bindings. */
  static boolean has(DeclarationInfo declaration, Class<? extends Annotation> wanted) {
    return has(declaration, wanted.getName(), new HashSet<>());
  }

  private static boolean has(DeclarationInfo declaration, String wanted, Set<String> seen) {
    return declaration.annotations().stream()
        .anyMatch(ofType(type ->
            type.name().equals(wanted) || (seen.add(type.name()) && has(type, wanted, seen))));
  }

  /** Like the JVM, ignores an annotation whose class is absent. */
  private static Predicate<AnnotationInfo> ofType(Predicate<ClassInfo> test) {
    return annotation -> {
      try {
        return test.test(annotation.declaration());
      } catch (IllegalStateException absent) {
        return false;
      }
    };
  }
}
