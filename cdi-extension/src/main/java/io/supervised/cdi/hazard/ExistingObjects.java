package io.supervised.cdi.hazard;

import io.supervised.cdi.hazard.ClassFiles.Instruction;
import io.supervised.engine.base.stub.BeanAnnotations;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.base.stub.MemberUse.Kind;
import io.supervised.engine.base.stub.MemberUse.Step;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.InterceptionType;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptors;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells the classes of objects that exist before a call, from the container and from initializers. Not thread-safe. */
final class ExistingObjects {

  /**
   * All that a field can hold.
   *
   * @param classes the classes of its objects
   * @param lambdas the instructions that make its functions
   */
  record Values(List<Class<?>> classes, List<Instruction> lambdas) {}

  /** The method of an interceptor or a decorator, with its class. */
  record Wrapper(Class<?> type, Executable method, boolean decorates) {}

  private final BeanManager container;
  private final ClassFiles files;
  private final Set<Class<?>> beans = new HashSet<>();
  private final List<Bean<?>> definitions = new ArrayList<>();
  private final Map<Executable, List<Wrapper>> wrappers = new HashMap<>();
  private final Set<Class<?>> produced = new HashSet<>();
  private final Map<Class<?>, List<Class<?>>> beansByType = new HashMap<>();
  private final Map<Class<?>, Boolean> stubs = new HashMap<>();
  private final Map<Field, Optional<Values>> fields = new HashMap<>();

  /** Null until a unit fires an event. */
  private @Nullable List<Map.Entry<Class<?>, Executable>> observers;

  ExistingObjects(BeanManager container, ClassFiles files) {
    this.container = container;
    this.files = files;
    for (Bean<?> bean : container.getBeans(Object.class, Any.Literal.INSTANCE)) {
      beans.add(bean.getBeanClass());
      definitions.add(bean);
      bean.getTypes().stream()
          .flatMap(ExistingObjects::rawType)
          .filter(type -> !type.isAssignableFrom(bean.getBeanClass()))
          .forEach(produced::add);
    }
  }

  private static Stream<Class<?>> rawType(Type type) {
    Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
    return raw instanceof Class<?> plain ? Stream.of(plain) : Stream.empty();
  }

  Set<Class<?>> beans() {
    return beans;
  }

  /** The bean classes that have a type. */
  List<Class<?>> beansOf(Class<?> type) {
    return beansByType.computeIfAbsent(
        type, first -> beans.stream().filter(type::isAssignableFrom).toList());
  }

  /** Whether all objects of a type that other code can get are stubs. */
  boolean isStub(Class<?> type) {
    return !ObjectKinds.isOfJdk(type)
        && stubs.computeIfAbsent(
            type,
            first -> isChild(type)
                || (!beansOf(type).isEmpty()
                    && beansOf(type).stream().allMatch(ExistingObjects::isChild)));
  }

  static boolean isChild(Class<?> type) {
    return BeanAnnotations.definition(type).isPresent();
  }

  /** All classes that an object of a type can have; empty if there can be others. */
  Optional<List<Class<?>>> classesOf(Class<?> type) {
    if (type.isEnum()) {
      return Optional.of(ClassFiles.nestOf(type).filter(type::isAssignableFrom).toList());
    } else if (type.isSealed()) {
      List<Optional<List<Class<?>>>> permitted =
          Stream.of(type.getPermittedSubclasses()).map(this::classesOf).toList();
      return permitted.stream().allMatch(Optional::isPresent)
          ? Optional.of(Stream.<Class<?>>concat(
                  Stream.of(type), permitted.stream().flatMap(each -> each.orElseThrow().stream()))
              .toList())
          : Optional.empty();
    }
    return Modifier.isFinal(type.getModifiers())
        ? Optional.of(List.of(type))
        : type.isInterface() || !ObjectKinds.isManaged(type) ? Optional.empty() : injectable(type);
  }

  private Optional<List<Class<?>>> injectable(Class<?> type) {
    return Optional.of(beansOf(type))
        .filter(classes -> !classes.isEmpty() && !produced.contains(type));
  }

  /** Empty if the field can also hold other objects, or stubs. */
  Optional<Values> valuesOf(Field field) {
    return fields.computeIfAbsent(field, first -> {
      if (field.isAnnotationPresent(Inject.class)) {
        return injected(field);
      } else if ((field.getModifiers() & (Modifier.FINAL | Modifier.PRIVATE)) == 0
          || field.getAnnotations().length > 0) {
        return Optional.empty();
      }
      return assigned(field).or(() -> isSetByInjection(field) ? injected(field) : Optional.empty());
    });
  }

  private Optional<Values> injected(Field field) {
    return injectable(field.getType())
        .filter(classes -> classes.stream().noneMatch(ExistingObjects::isChild)
            && !CallContract.binds(field.getType())
            && field.getType() != Event.class
            && !isLookup(field))
        .map(classes -> new Values(classes, List.of()));
  }

  private static boolean isLookup(Field field) {
    return field.getType() == Instance.class || field.getType() == Provider.class;
  }

  /** The classes of all beans that an injected {@link Instance} can return; empty if it can also return other objects. */
  Optional<List<Class<?>>> lookedUpBy(Field field) {
    return isLookup(field)
            && field.getGenericType() instanceof ParameterizedType lookup
            && (field.isAnnotationPresent(Inject.class)
                || (Modifier.isFinal(field.getModifiers()) && isSetByInjection(field)))
        ? rawType(lookup.getActualTypeArguments()[0])
            .findAny()
            .filter(type -> type != Object.class)
            .flatMap(this::injectable)
            .filter(classes -> classes.stream().noneMatch(ExistingObjects::isChild))
        : Optional.empty();
  }

  private boolean isSetByInjection(Field field) {
    return files.declaredBy(field.getDeclaringClass()).values().stream()
        .anyMatch(each -> each.isAnnotationPresent(Inject.class)
            && List.of(each.getParameterTypes()).contains(field.getType()));
  }

  private Optional<Values> assigned(Field field) {
    Values values = new Values(new ArrayList<>(), new ArrayList<>());
    Stream<List<Instruction>> methods = Modifier.isFinal(field.getModifiers())
        ? files.codeIn(field.getDeclaringClass()).stream()
        : files.codeAround(field.getDeclaringClass());
    for (List<Instruction> method : methods.toList()) {
      for (Instruction write : method) {
        if (assigns(write, field)
            && !write.use.operands().get(write.use.operands().size() - 1).stream()
                .allMatch(origin -> add(values, write.host, origin, method))) {
          return Optional.empty();
        }
      }
    }
    return Optional.of(values)
        .filter(known -> !known.classes().isEmpty() || !known.lambdas().isEmpty());
  }

  private boolean assigns(Instruction write, Field field) {
    return (write.step.kind() == Kind.WRITE || write.step.kind() == Kind.OTHER)
        && write.step.member().equals(field.getName())
        && files.fieldOf(write.host, write.step).filter(field::equals).isPresent();
  }

  private static boolean add(Values values, Class<?> host, Step origin, List<Instruction> method) {
    if (origin.kind() == Kind.LAMBDA) {
      method.stream().filter(each -> each.step.equals(origin)).forEach(values.lambdas()::add);
      return true;
    }
    return origin.kind() == Kind.NEW
        && !origin.owner().isEmpty()
        && values.classes().add(ClassFiles.ownerOf(host, origin));
  }

  /** The observer methods, each with its bean. */
  List<Map.Entry<Class<?>, Executable>> observers() {
    if (observers == null) {
      observers = beans.stream()
          .flatMap(bean -> methodsOf(bean)
              .filter(
                  method -> Stream.of(method.getParameters()).anyMatch(ExistingObjects::isEvent))
              .map(method -> Map.<Class<?>, Executable>entry(bean, method)))
          .toList();
    }
    return observers;
  }

  static boolean isEvent(Parameter parameter) {
    return parameter.isAnnotationPresent(Observes.class)
        || parameter.isAnnotationPresent(ObservesAsync.class);
  }

  /** What the container runs around a method, in any bean that has it. */
  List<Wrapper> wrappersOf(Executable method) {
    return wrappers.computeIfAbsent(
        method,
        first -> !CallGraph.isOverridable(method)
            ? List.of()
            : Stream.concat(
                    beansOf(method.getDeclaringClass()).stream()
                        .flatMap(bean -> interceptorsOf(bean, method)),
                    definitions.stream()
                        .filter(bean ->
                            method.getDeclaringClass().isAssignableFrom(bean.getBeanClass()))
                        .flatMap(bean -> decoratorsOf(bean, method)))
                .distinct()
                .toList());
  }

  /** A generic decorator can declare other parameter types than its bean, so only names and numbers are compared. */
  private Stream<Wrapper> decoratorsOf(Bean<?> bean, Executable method) {
    return container
        .resolveDecorators(bean.getTypes(), bean.getQualifiers().toArray(Annotation[]::new))
        .stream()
        .flatMap(decorator -> methodsOf(decorator.getBeanClass())
            .filter(each -> each.getName().equals(method.getName())
                && each.getParameterCount() == method.getParameterCount()
                && !Modifier.isAbstract(each.getModifiers()))
            .map(each -> new Wrapper(decorator.getBeanClass(), each, true)));
  }

  private Stream<Wrapper> interceptorsOf(Class<?> bean, Executable method) {
    Map<Class<?>, Annotation> bindings = new LinkedHashMap<>();
    List<Class<?>> classes = new ArrayList<>(List.of(bean));
    for (AnnotatedElement place : List.of(bean, method)) {
      for (Annotation each : place.getAnnotations()) {
        if (each instanceof Interceptors listed) {
          Stream.<Class<?>>of(listed.value()).forEach(classes::add);
        } else if (container.isInterceptorBinding(each.annotationType())) {
          bindings.put(each.annotationType(), each);
        }
      }
    }
    if (!bindings.isEmpty()) {
      container
          .resolveInterceptors(
              InterceptionType.AROUND_INVOKE, bindings.values().toArray(Annotation[]::new))
          .forEach(interceptor -> classes.add(interceptor.getBeanClass()));
    }
    return classes.stream()
        .flatMap(type -> methodsOf(type)
            .filter(each -> each.isAnnotationPresent(AroundInvoke.class))
            .map(each -> new Wrapper(type, each, false)));
  }

  private Stream<Executable> methodsOf(Class<?> type) {
    return Declarations.typesOf(type).stream()
        .filter(each -> !ObjectKinds.isOfJdk(each))
        .flatMap(each -> files.declaredBy(each).values().stream());
  }
}
