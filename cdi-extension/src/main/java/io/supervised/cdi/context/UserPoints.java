package io.supervised.cdi.context;

import io.supervised.CallerIdentity;
import io.supervised.engine.base.problem.Hazards;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.Decorator;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.Interceptor;
import java.lang.reflect.Executable;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.security.Principal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the beans that ask for the user of a call, while the container deploys the application. Thread-safe. */
public final class UserPoints {

  /** The types that a container with {@link #containerChecks} derives from the user of the call, in any bean. */
  public static final Set<String> BRIDGED = Set.of(
      "java.security.Principal",
      "io.quarkus.security.identity.SecurityIdentity",
      "io.quarkus.security.identity.CurrentIdentityAssociation");

  private final boolean containerChecks;
  private final Set<Bean<?>> beans = ConcurrentHashMap.newKeySet();
  private final Map<Class<?>, AnnotatedType<?>> views = new ConcurrentHashMap<>();
  private volatile boolean injected;
  private volatile boolean principalInjected;
  private volatile Set<Class<?>> withCallerPrincipal = Set.of();

  /** {@code containerChecks} tells whether the container learns the user of a call, and applies it to all beans. */
  public UserPoints(boolean containerChecks) {
    this.containerChecks = containerChecks;
  }

  public void see(Bean<?> bean) {
    beans.add(bean);
  }

  /** Takes the container's view of a class, which portable extensions may have changed. */
  public void see(AnnotatedType<?> type) {
    views.put(type.getJavaClass(), type);
  }

  public void see(InjectionPoint point) {
    for (Class<?> type : classesIn(point.getType()).toList()) {
      if (type == CallerIdentity.class || (containerChecks && BRIDGED.contains(type.getName()))) {
        injected = true;
      } else if (type == Principal.class) {
        principalInjected = true;
      }
    }
  }

  /** Examines the supervised beans and the handlers, and returns the problems. */
  List<String> resolve(Collection<Class<?>> supervised, Collection<Class<?>> handlers) {
    List<String> problems = new ArrayList<>();
    supervised.stream().flatMap(MisplacedRoles::ofSupervised).forEach(problems::add);
    handlers.stream()
        .flatMap(type -> MisplacedRoles.ofHandler(type, containerChecks))
        .forEach(problems::add);
    Stream.concat(supervised.stream(), handlers.stream())
        .flatMap(type -> Stream.ofNullable(views.get(type)))
        .flatMap(MisplacedRoles::added)
        .forEach(problems::add);
    if (principalInjected) {
      problems.addAll(followPrincipals(supervised, handlers));
    }
    views.clear();
    return problems;
  }

  /** Interceptors and decorators count too, because any of them may run in a child. */
  private List<String> followPrincipals(
      Collection<Class<?>> supervised, Collection<Class<?>> handlers) {

    Set<Bean<?>> called = reachableFrom(beans.stream()
        .filter(bean ->
            supervised.contains(bean.getBeanClass()) || handlers.contains(bean.getBeanClass())));
    Stream<Bean<?>> around = reachableFrom(
        beans.stream().filter(bean -> bean instanceof Interceptor || bean instanceof Decorator))
        .stream();
    withCallerPrincipal = Stream.concat(called.stream(), around)
        .filter(bean -> principalsOf(bean).findAny().isPresent())
        .<Class<?>>map(Bean::getBeanClass)
        .collect(Collectors.toSet());
    return called.stream().flatMap(UserPoints::problemsOf).distinct().sorted().toList();
  }

  boolean isUserInjected() {
    return injected || !withCallerPrincipal.isEmpty();
  }

  boolean needsCallerPrincipal(Class<?> bean) {
    return withCallerPrincipal.contains(bean);
  }

  /** The ordinary beans whose roles the container checks against the user of a call. No child calls a JAX-RS resource. */
  Stream<Class<?>> checkedByContainer() {
    return beans.stream()
        .<Class<?>>map(Bean::getBeanClass)
        .filter(type -> containerChecks && !isOfFramework(type.getName()))
        .filter(UserPoints::isSecured);
  }

  /** Whether a class belongs to the container or to this extension, which always inject the user. */
  public static boolean isOfFramework(String name) {
    return Stream.of(
            "java.", "jakarta.", "io.quarkus.", "io.smallrye.", "io.supervised.cdi.quarkus.")
        .anyMatch(name::startsWith);
  }

  private static boolean isSecured(Class<?> type) {
    try {
      List<String> names = RoleRules.annotationsIn(type)
          .map(each -> each.annotationType().getName())
          .toList();
      return !names.contains("jakarta.ws.rs.Path")
          && (RoleRules.isRestricted(type)
              || names.stream().anyMatch(name -> name.startsWith("io.quarkus.security.")));
    } catch (LinkageError incompleteLibrary) {
      return false; // the container then denies the call
    }
  }

  /** A producer leads to its declaring bean, which has the same bean class. */
  private Set<Bean<?>> reachableFrom(Stream<Bean<?>> roots) {
    Set<Bean<?>> reached = roots.collect(Collectors.toCollection(HashSet::new));
    Set<Class<?>> followed = new HashSet<>(Set.of(Object.class));
    Deque<Bean<?>> open = new ArrayDeque<>(reached);
    while (!open.isEmpty()) {
      Bean<?> user = open.remove();
      Set<Class<?>> wanted = Stream.concat(
              user.getInjectionPoints().stream().flatMap(point -> classesIn(point.getType())),
              user.getTypes().contains(user.getBeanClass())
                  ? Stream.empty()
                  : Stream.of(user.getBeanClass()))
          .filter(followed::add)
          .collect(Collectors.toSet());
      beans.stream()
          .filter(bean -> !wanted.isEmpty()
              && bean.getTypes().stream()
                  .flatMap(type -> classesIn(type).limit(1))
                  .anyMatch(wanted::contains))
          .filter(reached::add)
          .forEach(open::add);
    }
    return reached;
  }

  private static Stream<InjectionPoint> principalsOf(Bean<?> bean) {
    return bean.getInjectionPoints().stream()
        .filter(point -> classesIn(point.getType()).anyMatch(Principal.class::equals)
            && CallerPrincipal.isUnqualified(point.getQualifiers().stream()));
  }

  /** Only a field of the type {@code Principal} can be replaced. */
  private static Stream<String> problemsOf(Bean<?> bean) {
    boolean replaced = bean.getTypes().contains(bean.getBeanClass())
        && !CallerPrincipal.fieldsOf(bean.getBeanClass()).isEmpty();
    return principalsOf(bean)
        .filter(point -> !replaced || point.getType() != Principal.class)
        .flatMap(point -> {
          String problem = ContextLog.LOG.principalOfContainer(String.valueOf(point.getMember()));
          return point.getMember() instanceof Executable code && Hazards.accepts(code, problem)
              ? Stream.empty()
              : Stream.of(problem);
        });
  }

  /** The class of a type, and then those of its arguments. */
  private static Stream<Class<?>> classesIn(Type type) {
    return switch (type) {
      case Class<?> plain -> Stream.of(plain);
      case ParameterizedType generic ->
        Stream.concat(Stream.of(generic.getRawType()), Stream.of(generic.getActualTypeArguments()))
            .flatMap(UserPoints::classesIn);
      default -> Stream.empty();
    };
  }
}
