package io.supervised.engine.codec.mapping;

import io.supervised.FormerNames;
import io.supervised.Keep;
import io.supervised.Secret;
import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.codec.reflect.ClassLayout;
import io.supervised.engine.codec.reflect.JdkTypes;
import io.supervised.engine.codec.tree.Name;
import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.Shape;
import io.supervised.engine.codec.tree.TreeNode;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The fields of one bean's state, and the classes that they use. Thread-safe. */
public final class BeanSchema {
  private final Class<?> bean;
  private final Shape root;
  private final List<DeclaredType> types;
  private final List<Class<?>> classes;

  /** Not a {@code ClassValue}, through which a JDK class would retain the application's class loader. */
  private final Map<Class<?>, ClassModel> models = new ConcurrentHashMap<>();

  private final Map<ObjectBinder.PlanKey, ObjectBinder.Plan> ownPlans = new ConcurrentHashMap<>();
  private final Set<String> reported = ConcurrentHashMap.newKeySet();

  public BeanSchema(Class<?> bean, Shape root, List<DeclaredType> types) {
    this.bean = bean;
    this.root = root;
    this.types = types;
    this.classes = StateSerialization.classesOf(bean).stream()
        .filter(type -> !JdkTypes.isJdkClass(type))
        .sorted(Comparator.comparing(Class::getName))
        .toList();
  }

  /** For the arguments and results of calls, which belong to no bean. */
  static BeanSchema ofCalls() {
    return new BeanSchema(Object.class, Shape.of(NodeKind.OBJECT, FieldPath.CALL), List.of());
  }

  /** False for calls, whose values no later release reads. */
  boolean isStored() {
    return !root.type().current().equals(FieldPath.CALL);
  }

  /** Whether a warning is due that is logged once for each bean. */
  boolean isFirst(String warning) {
    return isStored() && reported.add(warning);
  }

  /** The root with the collections that the fields of a new instance have; {@code usual} itself if that has the same. */
  public Shape rootWith(Shape usual, @Nullable Object[] initial) {
    List<Name> fields = new ArrayList<>(usual.fields());
    for (int at = 0; at < fields.size(); at++) {
      if (ClassModel.isContainer(types.get(at).raw())) {
        fields.set(at, fields.get(at).withDeclaration(null, ContainerType.describe(initial[at])));
      }
    }
    return usual.withFields(fields);
  }

  /** Whether a field of a built node comes from the plain superclass of a serializable class. Release 95a146de omitted those. */
  public boolean isInheritedFromPlainClass(TreeNode node, int field) {
    Object source = node.source();
    return source != null && field >= model(source.getClass()).serialFields();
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

  /** The plans for what is decoded again and again: messages, and the states that are written, read or restored. */
  Map<ObjectBinder.PlanKey, ObjectBinder.Plan> ownPlans() {
    return ownPlans;
  }

  public ClassModel model(Class<?> type) {
    ClassModel known = models.get(type);
    if (known != null) {
      return known;
    }
    // Not computeIfAbsent, because the model may run a constructor of the application.
    ClassModel created = new ClassModel(type, isStored());
    return Objects.requireNonNullElse(models.putIfAbsent(type, created), created);
  }

  /** Differs between releases whose state classes differ. */
  public int fingerprint() {
    Stream<String> declarations = allFields()
        .map(
            field -> field.toString() + name(field.getName(), field).former() + genericType(field));
    return Stream.concat(classes.stream().map(Class::getName), declarations)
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
            ClassLayout.hierarchy(bean).stream()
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
