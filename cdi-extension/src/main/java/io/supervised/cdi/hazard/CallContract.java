package io.supervised.cdi.hazard;

import io.supervised.Supervisor;
import io.supervised.cdi.hazard.Route.Action;
import io.supervised.engine.base.stub.ClassCache;
import io.supervised.engine.base.stub.Declarations;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.nio.Buffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.BaseStream;
import java.util.stream.Collector;
import java.util.stream.Stream;

/**
 * What a method of the JDK can do at most, according to its signature. Such code assigns no field of the application.
 * It may change its receiver and its parameters, call them back, and store or return whatever it finds in them. The
 * same holds for loggers and for the API of this product, which change nothing.
 *
 * @param operands the receiver, if there is one, and the parameters
 * @param view whether a change of its result can change an operand
 */
record CallContract(Executable method, List<Operand> operands, boolean view) {

  /**
   * One operand.
   *
   * @param element whether the method takes it as it is, without looking into it
   * @param elementTypes the interfaces through which the method can call its elements
   */
  record Operand(Class<?> type, boolean element, Set<Action> actions, List<Class<?>> elementTypes) {

    boolean isChanged() {
      return actions.contains(Action.CHANGE);
    }

    boolean isFunction() {
      return type.isAnnotationPresent(FunctionalInterface.class);
    }

    boolean isContainer() {
      return type.isArray()
          || type.getTypeParameters().length > 0
          || Iterable.class.isAssignableFrom(type)
          || Map.class.isAssignableFrom(type);
    }
  }

  /** The operations that the JDK specifies as queries. Any other one counts as a change, so a missing name hides none. */
  private static final Pattern QUERIES = Pattern.compile(
      "get(?!And|Chars).*|(is|has|contains|peek|first|last|floor|ceiling|lower|higher|sub|head|tail|descending|to|copyOf|of|unmodifiable|group|search|reduce|forEach|current)([A-Z].*)?"
          + "|size|length|count|mappingCount|remainingCapacity|element|elementAt|elements|keys|values|(key|entry|navigableKey)Set|sequenced.*|reversed|comparator"
          + "|(list|spl)?[iI]terator|stream|parallelStream|asList|clone|enumeration|indexOf.*|binarySearch|mismatch|frequency|disjoint|min|max"
          + "|equals|deep.*|hashCode|compare|compareTo|before|after|charAt|chars|codePoint.*|substring|(byte|short|int|long|float|double)Value|valueOf|sum|cardinality|intersects|(next|previous)(Set|Clear)Bit"
          + "|start|end|matches|lookingAt|wasNull|findColumn|ready|available|markSupported|stringPropertyNames|propertyNames");

  private static final Pattern REWINDING = Pattern.compile("reset|beforeFirst|first|absolute|seek");

  /** These return a new container. */
  private static final Pattern COPIES = Pattern.compile("to[A-Z].*|copyOf.*|clone|of");

  private static final Pattern LOGGERS = Pattern.compile(
      "org\\.(jboss\\.logging\\.BasicLogger|slf4j\\.(Logger|spi\\.LoggingEventBuilder)|apache\\.(logging\\.log4j\\.Logger|commons\\.logging\\.Log))"
          + "|io\\.quarkus\\.logging\\.Log|java\\.lang\\.System\\$Logger");

  /** These parts of the JDK can assign any field, or call any method. */
  private static final Pattern REFLECTIVE =
      Pattern.compile("java\\.(lang\\.(reflect|invoke)|beans)\\..*|.*FieldUpdater|(?!java\\.).*");

  private static final List<Class<?>> ITERATORS =
      List.of(Iterator.class, Spliterator.class, Enumeration.class, BaseStream.class);

  /** The interfaces whose specifications bind every implementation, so that it need not be known. */
  private static final List<Class<?>> BINDING = List.of(
      Iterable.class,
      Map.class,
      Map.Entry.class,
      Iterator.class,
      Spliterator.class,
      Enumeration.class,
      BaseStream.class,
      Collector.class,
      Comparator.class,
      Comparable.class,
      CharSequence.class,
      Executor.class,
      Future.class,
      CompletionStage.class);

  private static final ClassCache<Boolean> COVERED =
      new ClassCache<>(type -> ObjectKinds.isOfJdk(type)
          ? !REFLECTIVE.matcher(type.getName()).matches()
          : isOfApi(type) || isLogger(type));

  private static final ClassCache<Boolean> BOUND = new ClassCache<>(type -> covers(type)
      && (!ObjectKinds.isOfJdk(type)
          || !type.isInterface()
          || isLogger(type)
          || BINDING.stream().anyMatch(each -> each.isAssignableFrom(type))));

  /** Whether the methods of a class have a contract, so that their code is not needed. */
  static boolean covers(Class<?> type) {
    return COVERED.get(type);
  }

  /** Whether they have it even on an object of an unknown class. */
  static boolean binds(Class<?> type) {
    return BOUND.get(type);
  }

  /** The API copies what it passes to a child. */
  static boolean isOfApi(Class<?> type) {
    return type.getPackage() == Supervisor.class.getPackage();
  }

  private static boolean isLogger(Class<?> type) {
    return Declarations.typesOf(type).stream()
        .anyMatch(each -> LOGGERS.matcher(each.getName()).matches());
  }

  static CallContract of(Executable method) {
    Class<?> owner = method.getDeclaringClass();
    boolean readsOnly = isOfApi(owner) || isLogger(owner);
    boolean query = QUERIES.matcher(method.getName()).matches();
    List<Operand> operands = new ArrayList<>();
    if (ClassFiles.hasReceiver(method)) {
      Set<Action> actions = readsOnly ? Set.of() : actionsOnReceiver(method, query);
      operands.add(new Operand(owner, false, actions, List.of()));
    }
    boolean keepsParameters = readsOnly
        || (query && Modifier.isStatic(method.getModifiers()))
        || (method instanceof Constructor && ObjectKinds.isContainer(owner));
    Class<?>[] types = method.getParameterTypes();
    Type[] generic = method.getGenericParameterTypes();
    for (int at = 0; at < types.length; at++) {
      Type type = generic.length == types.length ? generic[at] : types[at];
      // System.arraycopy takes its arrays as objects, and changes the second one.
      boolean array = owner == System.class && types.length == 5 && types[at] == Object.class;
      boolean varies = method.isVarArgs() && at == types.length - 1;
      boolean changed = array ? at > 0 : !keepsParameters && !varies && permitsChange(type);
      Set<Action> actions = EnumSet.noneOf(Action.class);
      if (changed) {
        actions.add(Action.CHANGE);
      }
      if (!readsOnly && mayBeCursor(types[at])) {
        actions.add(Action.ADVANCE);
      }
      operands.add(new Operand(
          array ? Object[].class : types[at],
          !array && (type instanceof TypeVariable || type == Object.class),
          actions,
          argumentsOf(type).flatMap(CallContract::interfacesIn).toList()));
    }
    return new CallContract(method, operands, !COPIES.matcher(method.getName()).matches());
  }

  private static boolean mayBeCursor(Class<?> type) {
    return ObjectKinds.isResource(type) || type == Readable.class;
  }

  private static Set<Action> actionsOnReceiver(Executable method, boolean query) {
    Class<?> owner = method.getDeclaringClass();
    Set<Action> actions = EnumSet.noneOf(Action.class);
    boolean peeks = query;
    if (ITERATORS.stream().anyMatch(each -> each.isAssignableFrom(owner))) {
      // Of their methods, only the commands without a function change the source.
      if (returnTypeOf(method) == void.class
          && !BaseStream.class.isAssignableFrom(owner)
          && Stream.of(method.getParameterTypes()).noneMatch(Class::isInterface)) {
        actions.add(Action.CHANGE);
      }
      peeks = query && method.getParameterCount() == 0;
    } else if (owner.isAnnotationPresent(FunctionalInterface.class) || owner == Optional.class) {
      return Set.of();
    } else if (!query || Buffer.class.isAssignableFrom(owner)) {
      actions.add(Action.CHANGE);
      if (method instanceof Method
          && returnTypeOf(method) == void.class
          && ObjectKinds.isOpaque(owner)) {
        actions.add(Action.CHANGE_OPAQUE);
      }
    } else if (owner.isAssignableFrom(LinkedHashMap.class)
        && method.getParameterCount() > 0
        && returnTypeOf(method) == Object.class) {
      actions.add(Action.REORDER);
    }
    if (REWINDING.matcher(method.getName()).matches()
        || CallGraph.signature(method).equals("find(I)Z")) {
      actions.add(Action.REWIND);
    } else if (!peeks) {
      actions.add(Action.ADVANCE);
    }
    return Collections.unmodifiableSet(actions);
  }

  /** The JDK declares a container that it only reads with a wildcard, as in {@code List<? extends T>}. */
  private static boolean permitsChange(Type type) {
    if (type instanceof ParameterizedType generic) {
      Class<?> raw = (Class<?>) generic.getRawType();
      return raw == Collector.class
          || (raw != Iterable.class
              && !raw.isAnnotationPresent(FunctionalInterface.class)
              && argumentsOf(type)
                  .noneMatch(each -> each instanceof WildcardType wildcard
                      && wildcard.getLowerBounds().length == 0
                      && (raw == Collection.class
                          || wildcard.getUpperBounds()[0] != Object.class)));
    }
    return !(type instanceof TypeVariable) && type != Object.class && type != CharSequence.class;
  }

  private static Stream<Type> argumentsOf(Type type) {
    if (type instanceof ParameterizedType generic) {
      return Stream.of(generic.getActualTypeArguments());
    } else if (type instanceof GenericArrayType array) {
      return Stream.of(array.getGenericComponentType());
    }
    return type instanceof Class<?> plain
        ? Stream.ofNullable(plain.getComponentType())
        : Stream.empty();
  }

  private static Stream<Class<?>> interfacesIn(Type type) {
    return classesIn(type).filter(Class::isInterface);
  }

  private static Stream<Class<?>> classesIn(Type type) {
    if (type instanceof WildcardType wildcard) {
      return classesIn(wildcard.getUpperBounds()[0]);
    } else if (type instanceof ParameterizedType generic) {
      return classesIn(generic.getRawType());
    }
    return type instanceof Class<?> plain && plain != Object.class
        ? Stream.of(plain)
        : Stream.empty();
  }

  static Class<?> returnTypeOf(Executable method) {
    return method instanceof Method declared ? declared.getReturnType() : void.class;
  }

  Class<?> result() {
    return returnTypeOf(method);
  }

  /** Whether the result is one of the objects that the method has found. */
  boolean returnsElement() {
    return method instanceof Method declared
        && declared.getGenericReturnType() instanceof TypeVariable;
  }

  /** The class of the objects that the method itself puts into its result, such as entries or groups. */
  Optional<Class<?>> innerResult() {
    return method instanceof Method declared
        ? argumentsOf(declared.getGenericReturnType())
            .flatMap(CallContract::classesIn)
            .filter(type -> !ObjectKinds.isPlainValue(type))
            .findFirst()
        : Optional.empty();
  }

  /** Whether it looks into the results of a function, as {@code flatMap} does. */
  boolean flattens() {
    return Stream.of(method.getGenericParameterTypes())
        .flatMap(CallContract::argumentsOf)
        .map(each -> each instanceof WildcardType bounded ? bounded.getUpperBounds()[0] : each)
        .anyMatch(ParameterizedType.class::isInstance);
  }

  /** Whether the result keeps the functions among the operands, to call them with later values. */
  boolean retainsFunctions() {
    return Stream.of(BaseStream.class, Optional.class, CompletionStage.class)
        .noneMatch(each -> each.isAssignableFrom(result()));
  }
}
