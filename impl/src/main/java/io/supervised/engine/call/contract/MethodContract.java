package io.supervised.engine.call.contract;

import io.supervised.engine.base.stub.BeanAnnotations;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.base.stub.MethodCode;
import io.supervised.engine.base.stub.MethodTable;
import io.supervised.engine.child.commit.CallMode;
import io.supervised.engine.child.state.Rollout.Gap;
import io.supervised.engine.codec.mapping.BeanSchema;
import io.supervised.engine.codec.mapping.DeclaredType;
import io.supervised.engine.codec.reflect.ClassLayout;
import io.supervised.engine.codec.reflect.JdkTypes;
import io.supervised.engine.codec.reflect.SignatureClosure;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a caller relies on, beyond the erased signature by which it names a method: type arguments, the order of named
 * parameters, guarantees and the fields of the result. Its text is wire format; see formats.md.
 */
public final class MethodContract {
  private static final String RESULT = "result";
  private static final String UNIT = "UnitOfWork";

  /** By simple name, because the engine is compiled without Jakarta EE. */
  private static final Set<String> GUARANTEES =
      Set.of("Transactional", "TransactionalState", "RolesAllowed", "DenyAll");

  private final Class<?> bean;
  private final Set<Class<?>> named;
  private final Set<String> facts = new TreeSet<>();
  private final Map<String, Class<?>> types = new HashMap<>();
  private final Map<String, Integer> positions = new HashMap<>();
  private final Map<String, Set<String>> resultFields = new HashMap<>();
  private final Set<List<Object>> visited = new HashSet<>();

  /** {@code named} has the classes among which the subclasses of a declared type are found. */
  private MethodContract(Class<?> bean, Method method, Set<Class<?>> named) {
    this.bean = bean;
    this.named = named;
    SignatureClosure.ignoringMissingClasses(() -> describe(method));
  }

  /** A text that changes with the contract, for the fingerprint of a release, which covers subclasses by itself. */
  public static String summary(Class<?> bean, Method method) {
    return new MethodContract(bean, method, Set.of()).facts.toString();
  }

  /** The contracts of a method in a type and in each of its beans, because a caller does not know its child's bean. */
  public static String expectedOf(List<Class<?>> beans, Class<?> type, long method) {
    Set<Long> keys = new HashSet<>(); // a bean can have the former name of its superclass
    return Stream.concat(beans.stream().filter(type::isAssignableFrom), Stream.of(type))
        .filter(each -> keys.add(MethodTable.key(each)))
        .flatMap(each -> of(each, method))
        .flatMap(contract -> contract.facts.stream())
        .collect(Collectors.joining("\n"));
  }

  /** Describes how a bean falls short of the {@linkplain #expectedOf expected} contract, the gravest gap first. */
  public static Map<Gap, String> gaps(Class<?> bean, long method, String expected) {
    Map<Long, List<String[]>> byType = expected
        .lines()
        .map(line -> line.split("\t"))
        .collect(Collectors.groupingBy(fact -> Long.valueOf(fact[0])));
    Map<Gap, String> gaps = new EnumMap<>(Gap.class);
    Declarations.typesOf(bean).stream()
        .filter(type -> byType.containsKey(MethodTable.key(type)))
        .flatMap(type -> of(type, method))
        .findFirst()
        .ifPresent(own -> byType
            .getOrDefault(MethodTable.key(own.bean), List.of())
            .forEach(fact -> own.compare(fact, gaps)));
    return gaps;
  }

  private static Stream<MethodContract> of(Class<?> type, long key) {
    return Optional.ofNullable(MethodTable.of(type).all().get(key)).stream()
        .map(method -> new MethodContract(type, method, SignatureClosure.of(List.of(type))));
  }

  private void describe(Method called) {
    List<Method> declarations = Declarations.of(bean, called).methods();
    Method method =
        declarations.stream().filter(each -> !each.isBridge()).findFirst().orElse(called);
    CallMode mode = CallMode.of(bean, called);
    if (mode.unit()) {
      add("guarantee", UNIT);
    }
    if (mode.atomic()) {
      add("guarantee", "Atomic");
    }
    declarations.stream()
        .flatMap(each -> Stream.<AnnotatedElement>of(each, each.getDeclaringClass(), bean))
        .flatMap(element -> Stream.of(element.getAnnotations()))
        .map(annotation -> annotation.annotationType().getSimpleName())
        .filter(GUARANTEES::contains)
        .forEach(name -> add("guarantee", name));
    DeclaredType owner = DeclaredType.of(bean);
    List<String> names = parameterNames(method);
    int position = 0;
    for (Parameter parameter : method.getParameters()) {
      DeclaredType type = owner.typeIn(method, parameter.getParameterizedType());
      addType("argument " + ++position, type);
      visit("argument", type, false);
      if (!names.isEmpty()) {
        String described = type + " " + names.get(position - 1);
        positions.put(described, position);
        add("parameter", described, Integer.toString(position));
      }
    }
    DeclaredType result = owner.typeIn(method, method.getGenericReturnType());
    addType(RESULT, result);
    visit(RESULT, result, false);
  }

  /** Empty if they are unknown. The class file is read only if two parameters could be swapped without a change of the signature. */
  private static List<String> parameterNames(Method method) {
    List<Parameter> parameters = List.of(method.getParameters());
    if (parameters.stream().allMatch(Parameter::isNamePresent)) {
      return parameters.stream().map(Parameter::getName).toList();
    }
    return parameters.stream().map(Parameter::getType).distinct().count() < parameters.size()
        ? MethodCode.parameterNames(method)
        : List.of();
  }

  private void add(String... fact) {
    facts.add(MethodTable.key(bean) + "\t" + String.join("\t", fact));
  }

  private void addType(String path, DeclaredType type) {
    types.put(path, type.raw());
    add("type", path, type.raw().getName(), Long.toString(MethodTable.key(type.raw())));
    for (int at = 0; at < type.arguments().size(); at++) {
      addType(path + "<" + (at + 1) + ">", type.argument(at));
    }
  }

  /** Follows the application's classes in a value. A supervised class stands only for a reference to a child. */
  private void visit(String role, DeclaredType type, boolean serialized) {
    type.arguments().forEach(argument -> visit(role, argument, serialized));
    Class<?> raw = type.raw();
    if (raw.isArray()
        || JdkTypes.isJdkClass(raw)
        || Enum.class.isAssignableFrom(raw)
        || BeanAnnotations.definition(raw).isPresent()
        || !visited.add(List.of(role, raw, serialized))) {
      return;
    }
    named.stream()
        .filter(raw::isAssignableFrom)
        .forEach(each -> visit(role, DeclaredType.of(each), serialized));
    boolean opaque = serialized || !ClassLayout.isByField(raw);
    Stream.of(Iterable.class, Map.class)
        .filter(container -> opaque && container.isAssignableFrom(raw))
        .forEach(container ->
            addType(role + " " + raw.getName() + "#", DeclaredType.of(raw).asSupertype(container)));
    String key = Long.toString(MethodTable.key(raw));
    if (role.equals(RESULT)) {
      resultFields.put(
          key,
          ClassLayout.storedFields(raw).stream()
              .flatMap(field -> namesOf(field).stream())
              .collect(Collectors.toSet()));
    }
    for (Field field : ClassLayout.storedFields(raw)) {
      DeclaredType declared = DeclaredType.of(raw).typeOf(field);
      if (opaque) { // any other field is converted to its declared type, or refused
        addType(role + " " + raw.getName() + "#" + field.getName(), declared);
      }
      if (role.equals(RESULT)) {
        add("field", raw.getName(), key, String.join("\t", namesOf(field)));
      }
      visit(role, declared, opaque);
    }
  }

  private static List<String> namesOf(Field field) {
    return BeanSchema.name(field.getName(), field).all().toList();
  }

  private void compare(String[] fact, Map<Gap, String> gaps) {
    String subject = fact[2];
    switch (fact[1]) {
      case "guarantee" -> {
        if (!facts.contains(String.join("\t", fact))) {
          gaps.put(subject.equals(UNIT) ? Gap.UNREADABLE : Gap.WEAKER_METHOD, "lacks @" + subject);
        }
      }
      case "parameter" -> {
        Integer own = positions.get(subject);
        if (own != null && own != Integer.parseInt(fact[3])) {
          gaps.put(Gap.UNREADABLE, "has '" + subject + "' at position " + own + ", not " + fact[3]);
        }
      }
      case "type" -> {
        Class<?> own = types.get(subject);
        if (own != null && MethodTable.key(own) != Long.parseLong(fact[4])) {
          compareType(subject, own, fact[3], gaps);
        }
      }
      case "field" -> {
        Set<String> own = resultFields.get(fact[3]);
        if (own != null && Stream.of(fact).skip(4).noneMatch(own::contains)) {
          gaps.put(Gap.MISSING_RESULT_FIELDS, "returns no " + subject + "." + fact[4]);
        }
      }
      default -> {} // a fact of a later version
    }
  }

  private void compareType(String path, Class<?> own, String expected, Map<Gap, String> gaps) {
    boolean mayFit = path.contains("#"); // a serial form may convert its fields
    try {
      Class<?> other = Class.forName(expected, false, bean.getClassLoader());
      if (path.startsWith(RESULT) ? other.isAssignableFrom(own) : own.isAssignableFrom(other)) {
        return;
      }
      mayFit |= other.isAssignableFrom(own) || own.isAssignableFrom(other);
    } catch (ClassNotFoundException | LinkageError onlyInOtherRelease) {
      // it counts as an unrelated type
    }
    gaps.put(
        mayFit ? Gap.WEAKER_METHOD : Gap.UNREADABLE,
        "has " + own.getName() + " as " + path + ", not " + expected);
  }
}
