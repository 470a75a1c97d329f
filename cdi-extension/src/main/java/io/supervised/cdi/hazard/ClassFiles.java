package io.supervised.cdi.hazard;

import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.base.stub.MemberUse;
import io.supervised.engine.base.stub.MemberUse.Kind;
import io.supervised.engine.base.stub.MemberUse.Step;
import io.supervised.engine.base.stub.MemberUseReader;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The code of the application and its libraries, linked as the JVM does. It reads each class on first use. Not thread-safe. */
final class ClassFiles {

  private final Map<Class<?>, Map<String, Executable>> declared = new HashMap<>();
  private final Map<Class<?>, Map<String, Optional<Executable>>> resolved = new HashMap<>();
  private final Map<Class<?>, Map<String, List<Instruction>>> code = new HashMap<>();
  private final Map<Class<?>, Map<Step, Optional<Field>>> fields = new HashMap<>();
  private final Map<Executable, String> signatures = new HashMap<>();
  private final Map<Class<?>, List<Executable>> overridable = new HashMap<>();
  private final Map<Class<?>, List<Instruction>> candidates = new HashMap<>();
  private final Map<List<Object>, Class<?>> types = new HashMap<>();
  private final Map<Executable, CallContract> contracts = new HashMap<>();

  /** A use in the code of its host. It has an identity, because equal ones can stand in different methods. */
  static final class Instruction {
    final Class<?> host;
    final MemberUse use;
    final Step step;

    /** Whether its method takes a lock. */
    final boolean locks;

    private @Nullable Class<?> owner;
    private @Nullable Class<?> function;

    Instruction(Class<?> host, MemberUse use, boolean locks) {
      this.host = host;
      this.use = use;
      this.step = use.step();
      this.locks = locks;
    }

    Class<?> owner() {
      if (owner == null) {
        owner = ownerOf(host, step);
      }
      return owner;
    }

    /** The interface of a lambda; {@code Object} if the application lacks it. */
    Class<?> function() {
      if (function == null) {
        String factory = use.factory();
        function = load(host, factory.substring(factory.indexOf(')') + 2, factory.length() - 1));
      }
      return function;
    }
  }

  /** The class through which a step uses a member; {@code Object} if there is none, or the application lacks it. */
  static Class<?> ownerOf(Class<?> host, Step step) {
    return step.owner().isEmpty() ? Object.class : load(host, step.owner());
  }

  private static Class<?> load(Class<?> host, String internalName) {
    try {
      return Class.forName(internalName.replace('/', '.'), false, host.getClassLoader());
    } catch (ClassNotFoundException | LinkageError optionalLibrary) {
      return Object.class;
    }
  }

  /** The field that a step uses. */
  static Optional<Field> findField(Class<?> host, Step step) {
    try {
      return Declarations.typesOf(ownerOf(host, step)).stream()
          .flatMap(type -> Stream.of(type.getDeclaredFields()))
          .filter(field -> field.getName().equals(step.member()))
          .findFirst();
    } catch (LinkageError optionalLibrary) {
      return Optional.empty();
    }
  }

  /** As {@link #ownerOf}, from a cache. */
  Class<?> typeOf(Class<?> host, Step step) {
    return types.computeIfAbsent(List.of(host, step.owner()), first -> ownerOf(host, step));
  }

  /** As {@link #findField}, from a cache. */
  Optional<Field> fieldOf(Class<?> host, Step step) {
    return fields
        .computeIfAbsent(host, first -> new HashMap<>())
        .computeIfAbsent(step, first -> findField(host, step));
  }

  /** The methods and constructors that a class declares, by their signatures. */
  Map<String, Executable> declaredBy(Class<?> type) {
    return declared.computeIfAbsent(type, first -> {
      Map<String, Executable> members = new TreeMap<>();
      try {
        Stream.concat(
                Stream.of(type.getDeclaredMethods()), Stream.of(type.getDeclaredConstructors()))
            .forEach(member -> members.put(CallGraph.signature(member), member));
      } catch (LinkageError optionalLibrary) {
        HazardLog.LOG.debugf(optionalLibrary, "the methods of %s cannot be read", type);
      }
      return members;
    });
  }

  /** The method that a class declares or inherits. */
  Optional<Executable> resolve(Class<?> type, String signature) {
    return resolved
        .computeIfAbsent(type, first -> new HashMap<>())
        .computeIfAbsent(signature, first -> {
          List<Executable> found = Stream.concat(
                  Declarations.typesOf(type).stream(), Stream.of(Object.class))
              .flatMap(each -> Stream.ofNullable(declaredBy(each).get(signature)))
              .toList();
          return found.stream()
              .filter(each -> !each.getDeclaringClass().isInterface())
              .findFirst()
              .or(() -> found.stream()
                  .filter(each -> found.stream().noneMatch(other -> overrides(other, each)))
                  .min(Comparator.comparing(each -> Modifier.isAbstract(each.getModifiers()))));
        });
  }

  /** The method that runs for a named one on an instance of a class; the named one if there is no other. */
  Executable select(Class<?> type, Executable named) {
    return resolve(type, signatures.computeIfAbsent(named, CallGraph::signature))
        .orElse(named);
  }

  /** The methods of a type that have a contract, and that a subtype can override. */
  List<Executable> overridableIn(Class<?> type) {
    return overridable.computeIfAbsent(type, first -> {
      Set<String> listed = new HashSet<>();
      // The protected methods of Object are not for other code to call.
      int visible = type == Object.class ? Modifier.PUBLIC : Modifier.PUBLIC | Modifier.PROTECTED;
      return (type == Object.class ? Stream.of(type) : Declarations.typesOf(type).stream())
          .filter(CallContract::covers)
          .flatMap(each -> declaredBy(each).values().stream())
          .filter(method -> CallGraph.isOverridable(method)
              && (method.getModifiers() & visible) != 0
              && !Modifier.isFinal(method.getModifiers())
              && listed.add(CallGraph.signature(method)))
          .toList();
    });
  }

  private static boolean overrides(Executable one, Executable other) {
    return !one.equals(other)
        && other.getDeclaringClass().isAssignableFrom(one.getDeclaringClass());
  }

  /** Empty if the method is abstract, native or a part of the JDK, or its class file is unreadable. */
  Optional<List<Instruction>> codeOf(Executable method) {
    return (method.getModifiers() & (Modifier.ABSTRACT | Modifier.NATIVE)) != 0
        ? Optional.empty()
        : Optional.ofNullable(codeOf(method.getDeclaringClass()).get(CallGraph.signature(method)));
  }

  private Map<String, List<Instruction>> codeOf(Class<?> type) {
    return code.computeIfAbsent(type, first -> ObjectKinds.isOfJdk(type) ? Map.of() : read(type));
  }

  /** False if the class file is unreadable. */
  static boolean takesLocks(Class<?> type) {
    return new ClassFiles()
        .read(type).values().stream().flatMap(List::stream).anyMatch(each -> each.locks);
  }

  private Map<String, List<Instruction>> read(Class<?> type) {
    Map<String, List<Instruction>> methods = new TreeMap<>();
    try {
      MemberUseReader.read(type).forEach((signature, uses) -> {
        Executable method = declaredBy(type).get(signature);
        boolean locks = (method != null && Modifier.isSynchronized(method.getModifiers()))
            || uses.stream().anyMatch(ClassFiles::isLockCall);
        methods.put(
            signature,
            uses.stream().map(use -> new Instruction(type, use, locks)).toList());
      });
    } catch (IOException unreadable) {
      HazardLog.LOG.debugf(unreadable, "the code of %s cannot be followed", type);
    }
    return methods;
  }

  private static boolean isLockCall(MemberUse use) {
    Step step = use.step();
    return step.kind() == Kind.CALL
        && (step.owner().isEmpty()
            ? step.member().equals("lock")
            : step.member().equals("lock()V") && step.owner().startsWith("java/"));
  }

  /** The methods of the classes that can use the private members of this one, including their initializers. */
  Stream<List<Instruction>> codeAround(Class<?> type) {
    return nestOf(type).flatMap(each -> codeOf(each).values().stream());
  }

  /** The methods of one class, including its initializers. */
  Collection<List<Instruction>> codeIn(Class<?> type) {
    return codeOf(type).values();
  }

  static Stream<Class<?>> nestOf(Class<?> type) {
    return Stream.of(type.getNestHost().getNestMembers());
  }

  /** The class of a lambda does not name its body, so this lists each one of its host that has the same types. */
  List<Instruction> candidatesFor(Class<?> lambda) {
    return candidates.computeIfAbsent(lambda, this::findCandidates);
  }

  private List<Instruction> findCandidates(Class<?> lambda) {
    String captured = MethodType.methodType(
            void.class,
            ObjectKinds.fieldsOf(lambda).stream().<Class<?>>map(Field::getType).toList())
        .descriptorString();
    List<String> factories = Stream.of(lambda.getInterfaces())
        .map(type -> captured.substring(0, captured.length() - 1) + type.descriptorString())
        .toList();
    return nestOf(lambda)
        .filter(type -> lambda.getName().startsWith(type.getName() + "$$"))
        .flatMap(type -> codeIn(type).stream())
        .flatMap(List::stream)
        .filter(each -> factories.contains(each.use.factory()))
        .toList();
  }

  CallContract contractOf(Executable method) {
    return contracts.computeIfAbsent(method, CallContract::of);
  }

  static boolean hasReceiver(Executable method) {
    return method instanceof Constructor || !Modifier.isStatic(method.getModifiers());
  }
}
