package io.supervised.engine.codec;

import io.supervised.SupervisedException;
import java.io.ObjectInputFilter;
import java.security.CodeSource;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Which classes may be instantiated from the bytes of another node: values, collections and exceptions of the JDK, what the
 * signatures of supervised beans reach, and what the configuration adds. Thread-safe.
 *
 * <p>Interfaces are always allowed, for they have no objects of their own; allowing one does not allow who implements it.
 */
public final class AllowList {

  private final Set<Class<?>> reached;
  private final Map<String, Boolean> namesakes = new ConcurrentHashMap<>();
  private final ClassPatterns patterns;
  private final Set<String> archives;
  private final Set<Class<?>> exceptions;

  private final ClassValue<Boolean> decisions = new ClassValue<>() {
    @Override
    protected Boolean computeValue(Class<?> type) {
      return decide(type);
    }
  };

  private AllowList(
      Set<Class<?>> reached,
      ClassPatterns patterns,
      Set<String> archives,
      Set<Class<?>> exceptions) {
    this.reached = reached;
    this.patterns = patterns;
    this.archives = archives;
    this.exceptions = exceptions;
  }

  /**
   * A list for an application.
   *
   * @param supervisedTypes the classes and interfaces whose methods can be called
   * @param patterns names of classes, packages as {@code com.acme.*}, or packages with all below as {@code com.acme.**}
   * @throws io.supervised.StartupException if a pattern is malformed
   */
  public static AllowList of(Collection<Class<?>> supervisedTypes, List<String> patterns) {
    return new AllowList(
        SignatureClosure.of(supervisedTypes), ClassPatterns.of(patterns), Set.of(), Set.of());
  }

  /**
   * This list, and all exceptions that lie in the same archives as these classes: what a bean throws without declaring it
   * should reach its caller as what it is.
   */
  public AllowList withExceptionsBeside(Collection<Class<?>> supervisedTypes) {
    Set<String> places = supervisedTypes.stream()
        .map(AllowList::archive)
        .filter(Objects::nonNull)
        .collect(Collectors.toSet());
    return new AllowList(reached, patterns, places, exceptions);
  }

  /** This list, and what these exceptions consist of, as if a method declared them; and what extends those that are not of the JDK. */
  public AllowList withExceptions(Collection<? extends Class<? extends Throwable>> named) {
    Set<Class<?>> more = new HashSet<>(reached);
    more.addAll(SignatureClosure.ofNamed(named));
    Set<Class<?>> extended = named.stream()
        .filter(type -> !JdkTypes.include(type))
        .collect(Collectors.toUnmodifiableSet());
    return new AllowList(Set.copyOf(more), patterns, archives, extended);
  }

  private static @Nullable String archive(Class<?> type) {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    return source == null || source.getLocation() == null
        ? null
        : source.getLocation().toString(); // the equality of URLs asks the network
  }

  /** Whether {@link #of} takes the text for a pattern: the name of a class, {@code com.acme.*} or {@code com.acme.**}. */
  public static boolean isPattern(String text) {
    return ClassPatterns.isPattern(text);
  }

  /** Whether objects of exactly this class may be made; for an array, whether those of its elements' type may. */
  public boolean allows(Class<?> type) {
    return decisions.get(type);
  }

  /**
   * A filter for one stream of that many bytes. Apart from classes it bounds how deep objects are nested, and arrays by what
   * the stream can hold; there can't be more references than bytes.
   */
  public ObjectInputFilter filter(int bytes) {
    return new StreamFilter(this, bytes);
  }

  /** Whether a signature names an implementation of the type, or a pattern covers the type's own package. */
  boolean mayAllowSubclassOf(Class<?> type) {
    return patterns.match(type)
        || reached.stream().anyMatch(other -> other != type && type.isAssignableFrom(other));
  }

  boolean hasNamesake(String className) {
    return namesakes.computeIfAbsent(
        className,
        name -> reached.stream()
            .filter(other -> !JdkTypes.include(other) && !other.getName().equals(name))
            .anyMatch(other -> simpleName(other.getName()).equals(simpleName(name))));
  }

  private static String simpleName(String name) {
    return name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
  }

  private boolean decide(Class<?> type) {
    if (type.isArray()) {
      return allows(type.getComponentType());
    }
    return type.isPrimitive()
        || type.isInterface()
        || JdkTypes.allow(type)
        || reached.contains(type)
        || patterns.match(type)
        || isOwnException(type)
        || isStandardException(type)
        || isBesideBeans(type)
        || exceptions.stream().anyMatch(named -> named.isAssignableFrom(type));
  }

  private boolean isBesideBeans(Class<?> type) {
    return !archives.isEmpty()
        && Throwable.class.isAssignableFrom(type)
        && archives.contains(archive(type));
  }

  /** Whether a class is an exception of a Jakarta EE, MicroProfile or Quarkus Security API. */
  public static boolean isStandardException(Class<?> type) {
    return Throwable.class.isAssignableFrom(type)
        && (type.getName().startsWith("jakarta.")
            || type.getPackageName().equals("io.quarkus.security")
            || type.getName().startsWith("org.eclipse.microprofile."));
  }

  private static boolean isOwnException(Class<?> type) {
    return SupervisedException.class.isAssignableFrom(type)
        && type.getPackageName().equals(SupervisedException.class.getPackageName());
  }
}
