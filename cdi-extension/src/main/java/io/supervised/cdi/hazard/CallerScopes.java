package io.supervised.cdi.hazard;

import io.supervised.ChildName;
import io.supervised.Supervisor;
import io.supervised.cdi.log.ExtensionLog;
import io.supervised.engine.base.reflect.Reflection;
import io.supervised.engine.codec.reflect.JdkTypes;
import io.supervised.spi.Library;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.InterceptionType;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptors;
import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells whether the code of a supervised bean may reach a bean of its caller's request or session. It follows injection
 * points, interceptors, decorators, observers and the application's calls. In doubt it answers yes, which costs only a
 * change of threads.
 */
public final class CallerScopes {

  private static final Set<Class<?>> SHARED_SCOPES =
      Set.of(Dependent.class, ApplicationScoped.class, Singleton.class);

  /** The classes through which code can reach any bean. */
  private static final Pattern LOOKUPS = Pattern.compile(
      "jakarta[.]enterprise[.]inject[.]spi[.](CDI|BeanManager|BeanContainer)|jakarta[.]ejb[.]EJB|jakarta[.]faces[.].*"
          + "|javax[.]naming[.](Initial)?Context|io[.]quarkus[.]arc[.]Arc(Container)?|io[.]quarkus[.].*[.]panache[.].*");

  /** The types that a container provides, and that never depend on a request. */
  private static final Pattern RESOURCES = Pattern.compile(
      "[a-z]+|java[.](lang|time)[.].*|javax[.]sql[.].*|jakarta[.]transaction[.].*|.*[.](Logger|InjectionPoint|InvocationContext|EventMetadata)"
          + "|org[.]eclipse[.]microprofile[.]config[.].*");

  private final BeanManager container;
  private final Collection<Class<?>> supervised;
  private final ApplicationClasses application;
  private final Set<Class<?>> seen = new HashSet<>();
  private final Deque<Class<?>> open = new ArrayDeque<>();
  private final Set<Class<?>> beans = new HashSet<>();
  private boolean found;

  private CallerScopes(BeanManager container, Collection<Class<?>> supervised) {
    this.container = container;
    this.supervised = supervised;
    this.application = ApplicationClasses.of(supervised);
  }

  /** To be called after the deployment. The other supervised beans do not count, because their calls decide for themselves. */
  public static boolean mayBeReachedBy(
      Class<?> bean, Collection<Class<?>> supervised, BeanManager container) {
    CallerScopes search = new CallerScopes(container, supervised);
    try {
      search.addBean(bean);
      while (!search.found && !search.open.isEmpty()) {
        search.visit(search.open.remove());
      }
      return search.found;
    } catch (IOException | RuntimeException | LinkageError unknown) {
      ExtensionLog.LOG.debugf(unknown, "cannot tell whether %s uses a request", bean);
      return true;
    }
  }

  private void add(Class<?> type) {
    found |= LOOKUPS.matcher(type.getName()).matches();
    if (!type.isArray() && !JdkTypes.isJdkClass(type) && !isOfProduct(type) && seen.add(type)) {
      open.add(type);
    }
  }

  /** The node and its libraries begin a request of their own wherever they run the application's code. */
  private boolean isOfProduct(Class<?> type) {
    return type.getName().startsWith(Supervisor.class.getPackageName() + ".")
        && (!application.contains(type) || type.getPackage().isAnnotationPresent(Library.class));
  }

  private void visit(Class<?> type) throws IOException {
    Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
        .forEach(this::add);
    for (Field field : type.getDeclaredFields()) {
      if (isInjected(field)) {
        follow(field, field.getGenericType());
      }
    }
    for (Executable code : Stream.<Executable>concat(
            Stream.of(type.getDeclaredConstructors()), Stream.of(type.getDeclaredMethods()))
        .toList()) {
      // Quarkus injects the only constructor of a bean without an annotation.
      if (isInjected(code)
          || code.isAnnotationPresent(Produces.class)
          || Stream.of(code.getParameters()).anyMatch(CallerScopes::isEvent)
          || (code instanceof Constructor<?>
              && beans.contains(type)
              && type.getDeclaredConstructors().length == 1)) {
        Stream.of(code.getParameters())
            .filter(parameter -> !isEvent(parameter))
            .forEach(parameter -> follow(parameter, parameter.getParameterizedType()));
      }
    }
    followCalls(type);
  }

  private static boolean isEvent(Parameter parameter) {
    return parameter.isAnnotationPresent(Observes.class);
  }

  /** Quarkus also injects a field that only has a qualifier. */
  private boolean isInjected(AnnotatedElement member) {
    boolean injected = false;
    for (Annotation annotation : member.getAnnotations()) {
      Class<? extends Annotation> kind = annotation.annotationType();
      found |= LOOKUPS.matcher(kind.getName()).matches();
      injected |= kind == Inject.class || (member instanceof Field && container.isQualifier(kind));
    }
    return injected;
  }

  private void follow(AnnotatedElement point, Type type) {
    Class<?> raw = rawOf(type);
    if (isOfProduct(raw)
        || point.isAnnotationPresent(ChildName.class)
        || Stream.of(point.getAnnotations())
            .anyMatch(each -> each.annotationType().getSimpleName().equals("ConfigProperty"))) {
      return;
    } else if (Provider.class.isAssignableFrom(raw)) {
      follow(point, argumentOf(type));
    } else if (raw == Event.class) {
      followObservers(rawOf(argumentOf(type)));
    } else {
      Set<Bean<?>> candidates = container.getBeans(type, Any.Literal.INSTANCE);
      boolean isResource = RESOURCES.matcher(raw.getName()).matches() && raw != Object.class;
      found |= LOOKUPS.matcher(raw.getName()).matches() || (candidates.isEmpty() && !isResource);
      candidates.stream()
          .filter(bean -> !isResource || application.contains(bean.getBeanClass()))
          .forEach(this::follow);
    }
  }

  /** The class of a produced bean is that of its producer, which has a scope of its own. */
  private void follow(Bean<?> bean) {
    Class<?> type = bean.getBeanClass();
    if (!supervised.contains(type) && !isOfProduct(type)) {
      // Nothing shows what a bean of an extension does.
      boolean isSynthetic = container.getBeans(type, Any.Literal.INSTANCE).isEmpty()
          || Modifier.isAbstract(type.getModifiers());
      found |= isSynthetic || !SHARED_SCOPES.contains(bean.getScope()) || isScoped(type);
      addBean(type);
    }
  }

  private boolean isScoped(Class<?> type) {
    return container.getBeans(type, Any.Literal.INSTANCE).stream()
        .anyMatch(bean ->
            !supervised.contains(bean.getBeanClass()) && !SHARED_SCOPES.contains(bean.getScope()));
  }

  private void addBean(Class<?> type) {
    if (!beans.add(type)) {
      return;
    }
    seen.remove(type); // its constructor counts now
    add(type);
    Map<Class<?>, Annotation> ofClass = bindingsOf(type, new HashMap<>());
    followInterceptors(ofClass);
    for (Method method : methodsOf(type).toList()) {
      Map<Class<?>, Annotation> ofMethod = bindingsOf(method, new HashMap<>());
      if (!ofMethod.isEmpty()) {
        ofClass.forEach(ofMethod::putIfAbsent);
        followInterceptors(ofMethod);
      }
    }
    for (Bean<?> bean : container.getBeans(type, Any.Literal.INSTANCE)) {
      Annotation[] qualifiers = Stream.concat(
              bean.getQualifiers().stream(), Stream.of(Default.Literal.INSTANCE))
          .distinct()
          .toArray(Annotation[]::new);
      container
          .resolveDecorators(bean.getTypes(), qualifiers)
          .forEach(each -> addWrapper(each.getBeanClass()));
    }
  }

  private Map<Class<?>, Annotation> bindingsOf(
      AnnotatedElement element, Map<Class<?>, Annotation> bindings) {
    for (Annotation annotation : element.getAnnotations()) {
      Class<? extends Annotation> kind = annotation.annotationType();
      if (annotation instanceof Interceptors listed) {
        Stream.<Class<?>>of(listed.value()).forEach(this::add);
      } else if (container.isStereotype(kind)
          || (container.isInterceptorBinding(kind)
              && bindings.putIfAbsent(kind, annotation) == null)) {
        bindingsOf(kind, bindings);
      }
    }
    return bindings;
  }

  private void followInterceptors(Map<Class<?>, Annotation> bindings) {
    if (!bindings.isEmpty()) {
      container
          .resolveInterceptors(
              InterceptionType.AROUND_INVOKE, bindings.values().toArray(Annotation[]::new))
          .forEach(each -> addWrapper(each.getBeanClass()));
    }
  }

  /** Those of the container, such as for transactions, use the {@link BeanManager} but no request. */
  private void addWrapper(Class<?> type) {
    if (application.contains(type)) {
      beans.add(type);
      add(type);
    }
  }

  private void followObservers(Class<?> event) {
    for (Bean<?> bean : container.getBeans(Object.class, Any.Literal.INSTANCE)) {
      if (application.contains(bean.getBeanClass())
          && methodsOf(bean.getBeanClass())
              .flatMap(method -> Stream.of(method.getParameters()))
              .filter(CallerScopes::isEvent)
              .map(Parameter::getType)
              .anyMatch(observed ->
                  observed.isAssignableFrom(event) || event.isAssignableFrom(observed))) {
        follow(bean);
      }
    }
  }

  /** A class of a library only shows whether it looks beans up itself. */
  private void followCalls(Class<?> type) throws IOException {
    try (InputStream file =
        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      if (file == null) {
        found = true;
        return;
      }
      for (PoolEntry entry : ClassFile.of().parse(file.readAllBytes()).constantPool()) {
        if (entry instanceof MemberRefEntry member) {
          String owner = member.owner().asInternalName().replace('/', '.');
          found |= LOOKUPS.matcher(owner).matches();
          if (application.contains(type) && !owner.startsWith("java.")) {
            followCall(type, owner, member.name().stringValue());
          }
        }
      }
    }
  }

  private void followCall(Class<?> caller, String owner, String member) {
    try {
      Class<?> called = Class.forName(owner, false, caller.getClassLoader());
      if (!supervised.contains(called)
          || methodsOf(called)
              .anyMatch(method ->
                  method.getName().equals(member) && Modifier.isStatic(method.getModifiers()))) {
        add(called);
        // The code may have a proxy from anywhere, such as a static field.
        found |= application.contains(called) && isScoped(called);
      }
    } catch (ClassNotFoundException | NoClassDefFoundError optional) {
      ExtensionLog.LOG.tracef(optional, "%s is absent, and so cannot be called", owner);
    }
  }

  private static Stream<Method> methodsOf(Class<?> type) {
    return Reflection.hierarchy(type).flatMap(each -> Stream.of(each.getDeclaredMethods()));
  }

  private static Type argumentOf(Type type) {
    return type instanceof ParameterizedType generic
        ? generic.getActualTypeArguments()[0]
        : Object.class;
  }

  /** A type variable or a wildcard may stand for anything. */
  private static Class<?> rawOf(Type type) {
    return switch (type) {
      case Class<?> plain -> plain;
      case ParameterizedType generic -> rawOf(generic.getRawType());
      default -> Object.class;
    };
  }
}
