package io.supervised.engine.child.state;

import io.supervised.Keep;
import io.supervised.engine.codec.mapping.BeanSchema;
import io.supervised.engine.codec.mapping.DeclaredType;
import io.supervised.engine.codec.reflect.ClassLayout;
import io.supervised.engine.codec.reflect.ObjectPath;
import io.supervised.engine.codec.tree.Name;
import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.Shape;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A state that consists of the bean's {@link Keep} fields. */
final class KeepFieldsForm implements StateForm {

  private final Field[] fields;
  private final BeanSchema schema;

  /** Shared by the instances of the bean, which nearly always have the same initial collections. */
  private volatile Shape lastRoot;

  KeepFieldsForm(Class<?> type) {
    fields = of(type).toArray(Field[]::new);
    Field.setAccessible(fields, true);
    List<Name> names =
        Stream.of(fields).map(field -> BeanSchema.name(field.getName(), field)).toList();
    schema = new BeanSchema(
        type,
        Shape.of(NodeKind.OBJECT, KEEP)
            .withFields(names)
            .withRemoved(ClassLayout.removedFields(type)),
        Stream.of(fields).map(DeclaredType.of(type)::typeOf).toList());
    lastRoot = schema.root();
  }

  /** Returns the {@code @Keep} fields of a class and its superclasses. */
  static List<Field> of(Class<?> type) {
    return ClassLayout.declaredFields(type)
        .filter(field -> field.isAnnotationPresent(Keep.class))
        .toList();
  }

  /** Definition errors of the {@code @Keep} fields, one sentence each. */
  static List<String> definitionErrors(Class<?> type) {
    List<String> definitionErrors = new ArrayList<>();
    Map<String, Field> names = new LinkedHashMap<>();
    for (Field field : of(type)) {
      String what = "its field " + field.getName() + " with @Keep ";
      if (Modifier.isStatic(field.getModifiers()) || Modifier.isFinal(field.getModifiers())) {
        definitionErrors.add(
            what + "is static or final, so it cannot be restored; remove the modifier or @Keep");
      }
      if (names.putIfAbsent(field.getName(), field) != null) {
        definitionErrors.add(what + "has the same name as one in a superclass; rename one of them");
      }
    }
    return definitionErrors;
  }

  @Override
  public BeanSchema schema() {
    return schema;
  }

  @Override
  public Shape root(StateOwner created) {
    Shape root = schema.rootWith(lastRoot, read(created));
    lastRoot = root;
    return root;
  }

  @Override
  public @Nullable Object field(StateOwner subject, int index) {
    return ObjectPath.valueOf(fields[index], subject.target());
  }

  @Override
  public @Nullable Object[] read(StateOwner subject) {
    @Nullable Object[] values = new Object[fields.length];
    for (int at = 0; at < values.length; at++) {
      values[at] = field(subject, at);
    }
    return values;
  }

  @Override
  public void restore(StateOwner subject, Map<Integer, @Nullable Object> values, int version)
      throws IllegalAccessException {
    for (Map.Entry<Integer, @Nullable Object> value : values.entrySet()) {
      fields[value.getKey()].set(subject.target(), value.getValue());
    }
  }
}
