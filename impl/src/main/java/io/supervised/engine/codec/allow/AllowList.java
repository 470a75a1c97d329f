package io.supervised.engine.codec.allow;

import static io.supervised.engine.base.reflect.Reflection.simpleName;

import io.supervised.SupervisedException;
import io.supervised.engine.base.stub.ClassCache;
import io.supervised.engine.codec.reflect.JdkTypes;
import io.supervised.engine.codec.reflect.SignatureClosure;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides which classes may be deserialized from another node: JDK values, collections and exceptions, the classes
 * reachable from the signatures of supervised beans, and configured classes. Thread-safe.
 *
 * <p>Interfaces are always allowed, because they cannot be instantiated; this does not allow their implementations.
 */
public final class AllowList {

  private final Set<Class<?>> reached;
  private final Map<String, Boolean> simpleNameMatches = new ConcurrentHashMap<>();
  private final ClassPatterns patterns;
  private final Set<String> archives;
  private final Set<Class<?>> exceptions;

  /** The named classes whose own serial proxies are allowed. */
  private final Set<Class<?>> proxied;

  private final ClassCache<Boolean> decisions = new ClassCache<>(this::decide);

  private AllowList(
      Set<Class<?>> reached,
      ClassPatterns patterns,
      Set<String> archives,
      Set<Class<?>> exceptions,
      Set<Class<?>> proxied) {
    this.proxied = proxied;
    this.reached = reached;
    this.patterns = patterns;
    this.archives = archives;
    this.exceptions = exceptions;
  }

  /**
   * Creates the list for an application.
   *
   * @param supervisedTypes the classes and interfaces whose methods can be called
   * @param patterns class names, packages as {@code com.acme.*}, or packages with their subpackages as
   *     {@code com.acme.**}
   * @throws io.supervised.StartupException if a pattern is malformed
   */
  public static AllowList of(Collection<Class<?>> supervisedTypes, List<String> patterns) {
    Set<Class<?>> reached = SignatureClosure.of(supervisedTypes);
    return new AllowList(reached, ClassPatterns.of(patterns), Set.of(), Set.of(), Set.of());
  }

  /** Allows every class. Only for bytes that never leave this process, and that it has written itself. */
  public static AllowList unrestricted() {
    return new AllowList(Set.of(), ClassPatterns.ALL, Set.of(), Set.of(), Set.of());
  }

  /**
   * Returns a copy that also allows all exceptions in the archives of these classes, so that an undeclared exception of
   * a bean reaches the caller with its own type.
   */
  public AllowList withExceptionsInArchivesOf(Collection<Class<?>> supervisedTypes) {
    Set<String> locations = supervisedTypes.stream()
        .flatMap(type -> Archives.of(type).stream())
        .collect(Collectors.toSet());
    return new AllowList(reached, patterns, locations, exceptions, proxied);
  }

  /**
   * Returns a copy that also allows these exceptions and the classes reachable from them, as if a method declared them.
   * Their subclasses are allowed too, except those of a named JDK exception.
   */
  public AllowList withExceptions(Collection<? extends Class<? extends Throwable>> named) {
    Set<Class<?>> extended = named.stream()
        .filter(type -> !JdkTypes.isJdkClass(type))
        .collect(Collectors.toUnmodifiableSet());
    return new AllowList(withTypes(named).reached, patterns, archives, extended, proxied);
  }

  /** Returns a copy that also allows the classes reachable from these types, as if a method declared them. */
  public AllowList withTypes(Collection<? extends Type> named) {
    Set<Class<?>> more = new HashSet<>(reached);
    more.addAll(SignatureClosure.ofNamed(named));
    return new AllowList(Set.copyOf(more), patterns, archives, exceptions, proxied);
  }

  /** Returns a copy that also allows the serial proxies of the named classes that pass a test, and the classes reachable from those. */
  public AllowList withSerialProxies(Predicate<Class<?>> eligible) {
    Set<Class<?>> found = reached.stream()
        .filter(type ->
            !JdkTypes.isAllowed(type) && SerialProxies.replacesItself(type) && eligible.test(type))
        .collect(Collectors.toUnmodifiableSet());
    if (found.equals(proxied)) {
      return this;
    }
    return new AllowList(reached, patterns, archives, exceptions, found)
        .withTypes(
            found.stream().flatMap(type -> SerialProxies.of(type).stream()).toList())
        .withSerialProxies(eligible);
  }

  /** Whether an allowed serial proxy may resolve to this class. That does not allow a stream to contain the class. */
  public boolean allowsAsResolved(Class<?> type) {
    return proxied.stream().anyMatch(named -> named.isAssignableFrom(type));
  }

  public boolean namesAny(Predicate<Class<?>> test) {
    return reached.stream().anyMatch(test);
  }

  /** Whether {@link #of} accepts the text as a pattern: a class name, {@code com.acme.*} or {@code com.acme.**}. */
  public static boolean isPattern(String text) {
    return ClassPatterns.isPattern(text);
  }

  /** Whether exactly this class may be instantiated; for an array, whether its element type may. */
  public boolean allows(Class<?> type) {
    return type.isArray() ? allows(type.getComponentType()) : decisions.get(type);
  }

  /** Whether a signature names an implementation of the type, or a pattern covers the type's own package. */
  public boolean mayAllowSubclassOf(Class<?> type) {
    return patterns.matches(type)
        || reached.stream().anyMatch(other -> other != type && type.isAssignableFrom(other));
  }

  public boolean hasOtherClassWithSimpleName(String className) {
    return simpleNameMatches.computeIfAbsent(
        className,
        name -> reached.stream()
            .filter(other -> !JdkTypes.isJdkClass(other) && !other.getName().equals(name))
            .anyMatch(other -> simpleName(other.getName()).equals(simpleName(name))));
  }

  private boolean decide(Class<?> type) {
    return type.isPrimitive()
        || type.isInterface()
        || JdkTypes.isAllowed(type)
        || reached.contains(type)
        || patterns.matches(type)
        || isOwnException(type)
        || isStandardException(type)
        || isExceptionInBeanArchive(type)
        || exceptions.stream().anyMatch(named -> named.isAssignableFrom(type));
  }

  private boolean isExceptionInBeanArchive(Class<?> type) {
    return !archives.isEmpty()
        && Throwable.class.isAssignableFrom(type)
        && Archives.of(type).stream().anyMatch(archives::contains);
  }

  /** Whether a class is an exception of a Jakarta EE, MicroProfile or Quarkus Security API. */
  public static boolean isStandardException(Class<?> type) {
    return Throwable.class.isAssignableFrom(type)
        && (type.getName().startsWith("jakarta.")
            || type.getPackageName().equals("io.quarkus.security")
            || type.getName().startsWith("org.eclipse.microprofile."));
  }

  private static boolean isOwnException(Class<?> type) {
    return Throwable.class.isAssignableFrom(type)
        && type.getPackageName().equals(SupervisedException.class.getPackageName());
  }
}
