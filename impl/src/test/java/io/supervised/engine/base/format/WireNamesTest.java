package io.supervised.engine.base.format;

import io.supervised.engine.operator.NodeOperator;
import io.supervised.engine.segment.Registrar;
import java.io.ObjectStreamClass;
import java.io.ObjectStreamField;
import java.io.Serializable;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The names of classes, methods, record components, enum constants and serial fields that nodes exchange or store. A node reads a
 * renamed record component as null or zero, so no other test would notice.
 */
@Tag("proves:rolling-upgrade")
class WireNamesTest {

  /** Types that are in no signature of a request. */
  private static final List<String> SURROGATES = List.of(
      "codec.RecordSurrogate",
      "codec.RecordShape",
      "codec.OptionalSurrogate",
      "codec.CauseSurrogate",
      "codec.AdaptedSurrogate",
      "codec.Preamble",
      "ScopedEntities$SerialForm",
      "codec.References$Reference",
      "child.unit.UnitRequest$Kind",
      "child.bean.RecordMethods",
      "feature.unit.Footprint$Kind",
      "call.SerializedChild");

  private final Set<Class<?>> visited = new HashSet<>();
  private final Set<String> names = new TreeSet<>();

  @Test
  void the_released_names_are_unchanged() throws ClassNotFoundException {
    visit(Registrar.class);
    visit(NodeOperator.class);
    for (String surrogate : SURROGATES) {
      visit(Class.forName("io.supervised.engine." + surrogate));
    }
    new GoldenFile("wire-names").assertProducedBy(names.stream());
  }

  private void visit(Type type) {
    if (type instanceof ParameterizedType generic) {
      visit(generic.getRawType());
      Arrays.stream(generic.getActualTypeArguments()).forEach(this::visit);
    } else if (type instanceof WildcardType wildcard) {
      Arrays.stream(wildcard.getUpperBounds()).forEach(this::visit);
    } else if (type instanceof GenericArrayType array) {
      visit(array.getGenericComponentType());
    } else if (type instanceof Class<?> plain && plain.isArray()) {
      visit(plain.getComponentType());
    } else if (type instanceof Class<?> plain
        && plain.getName().startsWith("io.supervised.")
        && visited.add(plain)) {
      describe(plain);
    }
  }

  private void describe(Class<?> type) {
    names.add(type.getName());
    if (type.isRecord()) {
      for (RecordComponent component : type.getRecordComponents()) {
        member(type, component.getName(), component.getGenericType());
      }
    } else if (type.isEnum()) {
      for (Object constant : type.getEnumConstants()) {
        names.add(type.getName() + " " + ((Enum<?>) constant).name());
      }
    } else if (type.isSealed()) {
      Arrays.stream(type.getPermittedSubclasses()).forEach(this::visit);
    } else if (type.isInterface()) {
      Arrays.stream(type.getMethods())
          .filter(method -> !Modifier.isStatic(method.getModifiers()))
          .forEach(method -> method(type, method));
      Arrays.stream(type.getDeclaredClasses()).forEach(this::visit);
    } else if (Serializable.class.isAssignableFrom(type)) {
      ObjectStreamClass form = ObjectStreamClass.lookup(type);
      names.add(type.getName() + " serialVersionUID " + form.getSerialVersionUID());
      for (ObjectStreamField field : form.getFields()) {
        member(type, field.getName(), field.getType());
      }
    }
  }

  private void method(Class<?> owner, Method method) {
    Arrays.stream(method.getGenericParameterTypes()).forEach(this::visit);
    String parameters = Arrays.stream(method.getGenericParameterTypes())
        .map(Type::getTypeName)
        .collect(Collectors.joining(", ", "(", ")"));
    member(owner, method.getName() + parameters, method.getGenericReturnType());
  }

  private void member(Class<?> owner, String name, Type type) {
    names.add(owner.getName() + " " + name + ": " + type.getTypeName());
    visit(type);
  }
}
