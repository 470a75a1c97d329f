package io.supervised.junit;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.AnnotatedField;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.InjectionTarget;
import jakarta.enterprise.inject.spi.ProcessBean;
import jakarta.enterprise.inject.spi.ProcessInjectionPoint;
import jakarta.enterprise.inject.spi.ProcessInjectionTarget;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Substitutes what only a server can inject. A bean of the same type is used if there is one. Otherwise a placeholder lets the application
 * deploy, and explains itself when a test uses it.
 */
class ServerResources implements Extension {

  private static final Set<String> RESOURCES = Set.of(
      "jakarta.annotation.Resource",
      "jakarta.ejb.EJB",
      "jakarta.persistence.PersistenceContext",
      "jakarta.persistence.PersistenceUnit");

  /** The APIs of a server, except CDI's own. */
  private static final Pattern SERVER_API = Pattern.compile(
      "(jakarta\\.(?!inject|enterprise\\.(inject|context|event))|org\\.eclipse\\.microprofile\\.(?!config)|java\\.security\\.|io\\.opentelemetry\\.api\\.\\w+\\.).*");

  private final Set<Type> provided = ConcurrentHashMap.newKeySet();
  private final Map<Class<?>, Set<Annotation>> required = new ConcurrentHashMap<>();

  void provide(@Observes ProcessBean<?> event) {
    provided.addAll(event.getBean().getTypes());
  }

  void require(@Observes ProcessInjectionPoint<?, ?> event) {
    Set<Annotation> qualifiers = event.getInjectionPoint().getQualifiers();
    if (event.getInjectionPoint().getType() instanceof Class<?> type
        && type.isInterface()
        && (isServerApi(type)
            || qualifiers.stream()
                .map(Annotation::annotationType)
                .anyMatch(ServerResources::isServerApi))) {
      required.computeIfAbsent(type, none -> ConcurrentHashMap.newKeySet()).addAll(qualifiers);
    }
  }

  private static boolean isServerApi(Class<?> type) {
    return SERVER_API.matcher(type.getName()).matches();
  }

  /** Runs last, so that the beans of other extensions are known. */
  void addPlaceholders(@Observes @Priority(Integer.MAX_VALUE) AfterBeanDiscovery event) {
    required.forEach((type, qualifiers) -> {
      if (!provided.contains(type)) {
        event
            .addBean()
            .types(type)
            .qualifiers(qualifiers)
            .scope(ApplicationScoped.class)
            .createWith(context -> placeholder(type));
      }
    });
  }

  /** Runs first, so that the stubs of supervised beans are not injected. */
  <T> void injectResources(
      @Observes @Priority(0) ProcessInjectionTarget<T> event, BeanManager container) {
    List<Field> fields = event.getAnnotatedType().getFields().stream()
        .filter(field -> !field.isStatic()
            && field.getAnnotations().stream()
                .anyMatch(each -> RESOURCES.contains(each.annotationType().getName())))
        .map(AnnotatedField::getJavaMember)
        .toList();
    if (!fields.isEmpty()) {
      event.setInjectionTarget(new ResourceTarget<>(event.getInjectionTarget(), fields, container));
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private static Object placeholder(Class<?> type) {
    return Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (proxy, method, arguments) -> switch (method.getName()) {
          case "equals" -> proxy == arguments[0];
          case "hashCode" -> System.identityHashCode(proxy);
          case "toString" -> "placeholder for " + type.getName();
          default ->
            throw new IllegalStateException("A test node has no server to provide " + type.getName()
                + ". Add a class that produces one to @SupervisedCluster(beans)");
        });
  }

  private record ResourceTarget<T>(
      InjectionTarget<T> delegate, List<Field> fields, BeanManager container)
      implements InjectionTarget<T> {

    @Override
    public void inject(T instance, CreationalContext<T> context) {
      for (Field field : fields) {
        field.setAccessible(true);
        try {
          if (field.get(instance) == null) {
            field.set(instance, substitute(field, context));
          }
        } catch (IllegalAccessException inaccessible) {
          throw new IllegalStateException("Cannot inject " + field, inaccessible);
        }
      }
      delegate.inject(instance, context);
    }

    private @Nullable Object substitute(Field field, CreationalContext<T> context) {
      Set<Bean<?>> beans = new HashSet<>(container.getBeans(field.getGenericType()));
      // A producer in the same class typically returns this very field.
      beans.removeIf(bean -> bean.getBeanClass() == field.getDeclaringClass()
          && !bean.getTypes().contains(bean.getBeanClass()));
      if (beans.isEmpty()) {
        return field.getType().isInterface() ? placeholder(field.getType()) : null;
      }
      return container.getReference(container.resolve(beans), field.getGenericType(), context);
    }

    @Override
    public T produce(CreationalContext<T> context) {
      return delegate.produce(context);
    }

    @Override
    public void postConstruct(T instance) {
      delegate.postConstruct(instance);
    }

    @Override
    public void preDestroy(T instance) {
      delegate.preDestroy(instance);
    }

    @Override
    public void dispose(T instance) {
      delegate.dispose(instance);
    }

    @Override
    public Set<InjectionPoint> getInjectionPoints() {
      return delegate.getInjectionPoints();
    }
  }
}
