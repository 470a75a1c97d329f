package io.supervised.engine.codec.mapping;

import static io.supervised.engine.base.reflect.Reflection.simpleName;

import io.supervised.engine.base.reflect.Reflection;
import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.codec.tree.Name;
import io.supervised.engine.codec.tree.Shape;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the class of this release for a stored object or enum constant. Only allowed classes are considered. */
record ClassResolver(BeanSchema schema, StateSerialization serialization) {
  /** Tries the stored name, former names, the simple name, and finally the declared class itself. The fields never choose among subclasses, because a new one may mean something else. */
  Optional<ClassModel> resolve(Shape stored, Class<?> declared) {
    Stream<Class<?>> named = stored.type().all().flatMap(name -> serialization.load(name).stream());
    return fitting(named, stored, declared)
        .findFirst()
        .or(() -> only(candidates(stored, declared)
            .filter(model -> model.shape().type().matches(stored.type()))))
        .or(() -> only(candidates(stored, declared)
            .filter(model -> simple(model.shape().type()).matches(simple(stored.type()))
                && !isRelative(stored, model))))
        .or(() -> fitting(Stream.of(declared), stored, declared)
            .filter(model -> isRenamed(stored, model))
            .findFirst());
  }

  /** Whether neither its name nor {@code @FormerNames} connects a resolved class with the stored one. */
  static boolean isGuess(Shape stored, ClassModel model) {
    Name local = model.shape().type();
    return !local.matches(stored.type())
        && !simple(local).former().contains(simpleName(stored.type().current()))
        && !simple(stored.type()).former().contains(simpleName(local.current()));
  }

  private Stream<ClassModel> candidates(Shape stored, Class<?> declared) {
    Name name = simple(stored.type());
    return fitting(
        Stream.concat(ClassModel.withPermitted(declared), schema.classes().stream())
            .distinct()
            .filter(type -> simple(BeanSchema.name(type.getName(), type)).matches(name)),
        stored,
        declared);
  }

  private Stream<ClassModel> fitting(Stream<Class<?>> types, Shape stored, Class<?> declared) {
    return types
        .filter(type -> declared.isAssignableFrom(type) && serialization.allows(type))
        .filter(type -> type.isEnum() || !Modifier.isAbstract(type.getModifiers()))
        .map(schema::model)
        .filter(model -> model.shape().kind() == stored.kind());
  }

  private static boolean isRelative(Shape stored, ClassModel model) {
    return stored.relatives().contains(ClassModel.nameHash(model.type()));
  }

  private static boolean isRenamed(Shape stored, ClassModel model) {
    List<Name> local = model.shape().fields();
    return !isRelative(stored, model)
        && (local.isEmpty()
            || stored.fields().isEmpty()
            || stored.fields().stream().anyMatch(field -> local.stream().anyMatch(field::matches)));
  }

  private static Name simple(Name name) {
    return new Name(
        simpleName(name.current()),
        name.former().stream().map(Reflection::simpleName).toList(),
        false);
  }

  private static Optional<ClassModel> only(Stream<ClassModel> models) {
    List<ClassModel> all = models.toList();
    return all.size() == 1 ? Optional.of(all.get(0)) : Optional.empty();
  }
}
