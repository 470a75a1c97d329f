package io.supervised.cdi.hazard;

import io.supervised.engine.base.problem.Hazards;
import io.supervised.engine.base.reflect.Reflection;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.base.stub.MemberUse;
import io.supervised.engine.base.stub.MemberUse.Kind;
import io.supervised.engine.base.stub.MemberUse.Step;
import io.supervised.engine.base.stub.MemberUseReader;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.inject.Produces;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The methods of an application and the calls between them. It reads each class on first use. Not thread-safe. */
final class CallGraph {

  private final ApplicationClasses application;
  private final Map<Class<?>, Map<String, Executable>> declared = new HashMap<>();
  private final Map<Class<?>, Map<String, List<MemberUse>>> code = new HashMap<>();
  private final Map<Class<?>, List<Site>> setUp = new HashMap<>();
  private final Map<Executable, List<Executable>> callees = new HashMap<>();
  private final List<String> unreadable = new ArrayList<>();

  // Each unit of work visits all that it can call, so these are asked for many times.
  private final Map<Executable, List<Site>> sites = new HashMap<>();
  private final Map<Class<?>, Map<String, Optional<Executable>>> targets = new HashMap<>();
  private final Map<Class<?>, List<Class<?>>> beansByType = new HashMap<>();

  /**
   * A use, and the method that contains it.
   *
   * @param owner as {@link CallGraph#ownerOf} finds it
   */
  record Site(Executable in, MemberUse use, Class<?> owner) {
    Site(Executable in, MemberUse use) {
      this(in, use, ownerOf(in, use.step()));
    }

    Step step() {
      return use.step();
    }

    /** The name of the member, without a descriptor. */
    String name() {
      int descriptor = step().member().indexOf('(');
      return descriptor < 0 ? step().member() : step().member().substring(0, descriptor);
    }

    int operands() {
      return use.operands().size();
    }

    /** Whether it calls a method, or makes a function of one. */
    boolean usesMethod() {
      return !usesField() && step().kind() != Kind.RETURN;
    }

    boolean usesField() {
      return step().kind() == Kind.READ || step().kind() == Kind.WRITE;
    }
  }

  CallGraph(Set<Class<?>> beans, ApplicationClasses application) {
    this.application = application;
    for (Class<?> bean : beans) {
      Declarations.typesOf(bean)
          .forEach(type ->
              beansByType.computeIfAbsent(type, first -> new ArrayList<>()).add(bean));
    }
  }

  /** The methods and constructors of a class and its supertypes. */
  Stream<Executable> methodsOf(Class<?> type) {
    return Declarations.typesOf(type).stream().flatMap(each -> declaredBy(each).values().stream());
  }

  private Map<String, Executable> declaredBy(Class<?> type) {
    return declared.computeIfAbsent(type, first -> {
      try {
        return Stream.concat(
                Stream.of(type.getDeclaredMethods()), Stream.of(type.getDeclaredConstructors()))
            .collect(Collectors.toMap(CallGraph::signature, each -> each));
      } catch (LinkageError optionalLibrary) {
        HazardLog.LOG.debugf(optionalLibrary, "the methods of %s cannot be read", type);
        return Map.of();
      }
    });
  }

  static String signature(Executable code) {
    MethodType type = MethodType.methodType(void.class, code.getParameterTypes());
    return code instanceof Method method
        ? method.getName() + type.changeReturnType(method.getReturnType()).descriptorString()
        : "<init>" + type.descriptorString();
  }

  /** Names a method for a message, and a lambda by the method that contains it. */
  static String describe(Executable code) {
    String name = code instanceof Method
        ? code.getName().replaceFirst("^lambda\\$([^$]+)\\$.*", "$1")
        : "new";
    return code.getDeclaringClass().getName() + "." + name + "()";
  }

  /** Empty for the method of a library. */
  Stream<Site> sitesIn(Executable method) {
    return siteListOf(method).stream();
  }

  private List<Site> siteListOf(Executable method) {
    return sites.computeIfAbsent(
        method,
        first -> code
            .computeIfAbsent(method.getDeclaringClass(), this::read)
            .getOrDefault(signature(method), List.of())
            .stream()
            .map(use -> new Site(method, use))
            .toList());
  }

  private Map<String, List<MemberUse>> read(Class<?> type) {
    try {
      return application.contains(type) ? MemberUseReader.read(type) : Map.of();
    } catch (IOException failed) {
      String message = HazardLog.LOG.unchecked(type.getName(), failed.toString());
      if (!Hazards.accepts(type, message)) {
        unreadable.add(message);
      }
      return Map.of();
    }
  }

  /** One message for each class of the application that was needed so far, and could not be read. */
  List<String> unreadable() {
    return List.copyOf(unreadable);
  }

  /** The class through which a step uses a member; {@code Object} if there is none, or the application lacks it. */
  static Class<?> ownerOf(Executable in, Step step) {
    ClassLoader loader = in.getDeclaringClass().getClassLoader();
    return step.owner().isEmpty()
        ? Object.class
        : Reflection.findClass(step.owner().replace('/', '.'), loader).orElse(Object.class);
  }

  /** The method that a class declares or inherits. */
  Optional<Executable> find(Class<?> type, String signature) {
    return Declarations.typesOf(type).stream()
        .flatMap(each -> Stream.ofNullable(declaredBy(each).get(signature)))
        .findFirst();
  }

  /** The method that a site names, unless it is a library's. */
  Optional<Executable> target(Site site) {
    return targets
        .computeIfAbsent(site.owner(), first -> new HashMap<>())
        .computeIfAbsent(
            site.step().member(),
            member ->
                application.contains(site.owner()) ? find(site.owner(), member) : Optional.empty());
  }

  /** The method that a site runs on an instance of a class. */
  Optional<Executable> target(Site site, Class<?> receiver) {
    return target(site)
        .flatMap(named -> site.step().kind() != Kind.DIRECT_CALL && isOverridable(named)
            ? find(receiver, signature(named))
            : Optional.of(named));
  }

  /** Whether a site uses a method that the application does not declare. */
  boolean usesLibrary(Site site) {
    return site.usesMethod()
        && target(site)
            .filter(method -> application.contains(method.getDeclaringClass()))
            .isEmpty();
  }

  /** Whether a site calls a method that a lambda can implement. */
  static boolean invokesFunction(Site site) {
    Class<?> owner = site.owner();
    return owner.isInterface()
        && (owner.getClassLoader() != null || owner.isAnnotationPresent(FunctionalInterface.class));
  }

  /** The field that a step uses. */
  static Optional<Field> fieldOf(Executable in, Step step) {
    try {
      return Declarations.typesOf(ownerOf(in, step)).stream()
          .flatMap(type -> Stream.of(type.getDeclaredFields()))
          .filter(field -> field.getName().equals(step.member()))
          .findFirst();
    } catch (LinkageError optionalLibrary) {
      return Optional.empty();
    }
  }

  /** The message, unless one of these methods accepts it, or the method in whose source one of them stands. */
  Stream<String> unlessAccepted(String message, Executable... places) {
    return closure(Stream.of(places), this::enclosing).stream()
            .anyMatch(place -> Hazards.accepts(place, message))
        ? Stream.empty()
        : Stream.of(message);
  }

  private Stream<Executable> enclosing(Executable inner) {
    Class<?> type = inner.getDeclaringClass();
    return inner.isSynthetic()
        ? methodsOf(type)
            .flatMap(this::sitesIn)
            .filter(site -> site.step().member().equals(signature(inner)))
            .map(Site::in)
        : Stream.<Executable>concat(
            Stream.ofNullable(type.getEnclosingMethod()),
            Stream.ofNullable(type.getEnclosingConstructor()));
  }

  /** These elements, and all that a function leads to from them. */
  static <T> Set<T> closure(Stream<? extends T> first, Function<T, Stream<T>> next) {
    Set<T> reached = first.collect(Collectors.toCollection(LinkedHashSet::new));
    for (Deque<T> open = new ArrayDeque<>(reached); !open.isEmpty(); ) {
      next.apply(open.pop()).filter(reached::add).forEach(open::add);
    }
    return reached;
  }

  static boolean isOverridable(Executable code) {
    return code instanceof Method
        && (code.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0;
  }

  /** The methods of the local or anonymous class that a site instantiates, which count as a part of its method. */
  Stream<Executable> innerMethods(Site site) {
    return Stream.of(site)
        .filter(each -> each.name().equals("<init>"))
        .map(Site::owner)
        .filter(type -> type.isAnonymousClass() || type.isLocalClass())
        .flatMap(type -> declaredBy(type).values().stream());
  }

  /** The objects and lambdas that a class creates for its fields or for other beans, without their operands. */
  private Stream<Site> setUpOf(Class<?> type) {
    return setUp
        .computeIfAbsent(type, first -> {
          Map<String, List<MemberUse>> methods = code.computeIfAbsent(type, this::read);
          if (methods.isEmpty()) {
            return List.of();
          }
          Collection<Executable> members = declaredBy(type).values();
          Stream<String> names = members.stream()
              .filter(each -> each instanceof Constructor
                  || each.isAnnotationPresent(PostConstruct.class)
                  || each.isAnnotationPresent(Produces.class))
              .map(CallGraph::signature);
          // Reflection has no static initializer, so another member stands for the place.
          return Stream.concat(names, Stream.of("<clinit>()V"))
              .flatMap(name -> methods.getOrDefault(name, List.of()).stream())
              .flatMap(use -> members.stream()
                  .limit(1)
                  .map(any -> new Site(any, new MemberUse(use.step(), List.of(), false))))
              .filter(site -> site.step().kind() == Kind.LAMBDA || site.name().equals("<init>"))
              .toList();
        })
        .stream();
  }

  /** The class of the application that a site instantiates. */
  Stream<Class<?>> createdBy(Site site) {
    return site.name().equals("<init>")
        ? Stream.<Class<?>>of(site.owner()).filter(application::contains)
        : Stream.empty();
  }

  /** The sites of these methods, and of all that they can call. */
  List<Site> reachableFrom(Collection<? extends Executable> methods) {
    List<Site> reachable = new ArrayList<>();
    CallGraph.<Executable>closure(methods.stream(), this::calledBy)
        .forEach(method -> reachable.addAll(siteListOf(method)));
    return reachable;
  }

  /** These methods, and those of the given sites that can call one of them. */
  Set<Executable> leadingTo(Set<Executable> methods, List<Site> all) {
    Map<Executable, List<Executable>> callers = new HashMap<>();
    all.stream()
        .map(Site::in)
        .distinct()
        .forEach(caller -> calledBy(caller)
            .forEach(callee ->
                callers.computeIfAbsent(callee, first -> new ArrayList<>()).add(caller)));
    return closure(methods.stream(), callee -> callers.getOrDefault(callee, List.of()).stream());
  }

  private Stream<Executable> calledBy(Executable caller) {
    return callees
        .computeIfAbsent(
            caller, first -> sitesIn(caller).flatMap(this::calleesOf).distinct().toList())
        .stream();
  }

  Stream<Executable> calleesOf(Site site) {
    Class<?> owner = site.owner();
    if (site.usesField() || !application.contains(owner)) {
      return Stream.empty();
    }
    Stream<Class<?>> created = Stream.concat(setUpOf(owner), setUpOf(site.in().getDeclaringClass()))
        .flatMap(this::createdBy);
    Stream<Class<?>> receivers = Stream.concat(
        Stream.of(owner),
        Stream.concat(
            beansByType.getOrDefault(owner, List.of()).stream(),
            created.filter(owner::isAssignableFrom)));
    return Stream.concat(
        innerMethods(site), receivers.flatMap(type -> target(site, type).stream()));
  }
}
