package io.supervised.engine.state.mapping;

import io.supervised.FormerNames;
import io.supervised.Keep;
import io.supervised.Secret;
import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.state.tree.Name;
import io.supervised.engine.state.tree.Shape;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The fields of one bean's state, and the classes that they use. Thread-safe. */
public final class BeanSchema {
  private final Class<?> bean;
  private final Shape root;
  private final List<DeclaredType> types;
  private final List<Class<?>> classes;

  /** Not a {@code ClassValue}, through which a JDK class would retain the application's class loader. */
  private final Map<Class<?>, ClassModel> models = new ConcurrentHashMap<>();

  public BeanSchema(Class<?> bean, Shape root, List<DeclaredType> types) {
    this.bean = bean;
    this.root = root;
    this.types = types;
    this.classes = StateSerialization.classesOf(bean).stream()
        .filter(type -> !StateSerialization.isJdk(type))
        .sorted(Comparator.comparing(Class::getName))
        .toList();
  }

  /** A name with what the annotations of its declaration add. */
  public static Name name(String current, AnnotatedElement declaration) {
    FormerNames former = declaration.getAnnotation(FormerNames.class);
    return new Name(
        current,
        former == null ? List.of() : List.of(former.value()),
        declaration.isAnnotationPresent(Secret.class));
  }

  public Class<?> bean() {
    return bean;
  }

  public Shape root() {
    return root;
  }

  public List<DeclaredType> types() {
    return types;
  }

  List<Class<?>> classes() {
    return classes;
  }

  ClassModel model(Class<?> type) {
    ClassModel known = models.get(type);
    return known == null ? models.computeIfAbsent(type, ClassModel::new) : known;
  }

  /** Differs between releases whose state classes differ. */
  public int fingerprint() {
    return Stream.concat(
            classes.stream().map(Class::getName),
            allFields()
                .map(field ->
                    field.toString() + name(field.getName(), field).former() + genericType(field)))
        .sorted()
        .toList()
        .hashCode();
  }

  private static String genericType(Field field) {
    try {
      return field.getGenericType().getTypeName();
    } catch (LinkageError | TypeNotPresentException optionalDependency) {
      return "";
    }
  }

  /** The current and former names of all secret fields. */
  public Set<String> secretNames() {
    return allFields()
        .map(field -> name(field.getName(), field))
        .filter(Name::secret)
        .flatMap(Name::all)
        .collect(Collectors.toSet());
  }

  /** Definition errors: a former name that two fields of a class could claim. */
  public List<String> objections() {
    Map<String, Field> claims = new HashMap<>();
    List<String> objections = new ArrayList<>();
    allFields()
        .forEach(field -> name(field.getName(), field).all().distinct().forEach(name -> {
          Field other = claims.put(field.getDeclaringClass().getName() + "." + name, field);
          if (other != null) {
            objections.add("the fields " + other.getName() + " and " + field.getName() + " of "
                + field.getDeclaringClass().getName() + " both claim the name '" + name
                + "': remove it from @FormerNames, and use a @Migration");
          }
        }));
    return objections;
  }

  private Stream<Field> allFields() {
    return Stream.concat(
            StateSerialization.hierarchy(bean).stream()
                .flatMap(BeanSchema::declaredFields)
                .filter(field -> field.isAnnotationPresent(Keep.class)),
            classes.stream().flatMap(BeanSchema::declaredFields))
        .distinct();
  }

  private static Stream<Field> declaredFields(Class<?> type) {
    try {
      return Stream.of(type.getDeclaredFields());
    } catch (LinkageError optionalDependency) {
      return Stream.empty();
    }
  }
}
