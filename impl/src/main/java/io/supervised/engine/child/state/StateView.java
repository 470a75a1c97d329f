package io.supervised.engine.child.state;

import io.supervised.Secret;
import io.supervised.engine.base.failure.ProductClasses;
import io.supervised.engine.base.reflect.Reflection;
import io.supervised.engine.base.stub.BeanAnnotations;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.codec.UnreadableStateException;
import io.supervised.engine.codec.mapping.DeclaredType;
import io.supervised.engine.codec.mapping.MismatchException;
import io.supervised.engine.codec.reflect.ClassLayout;
import io.supervised.engine.codec.reflect.JdkTypes;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.spi.Library;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks a record of an entity's id and kept fields, and creates its instances from stored states. Thread-safe. */
public final class StateView {
  private static final int ID = -1;

  private final StateRules rules;
  private final List<Field> kept;
  private final Constructor<?> constructor;

  /** For each component, the index of its field, or {@link #ID}. */
  private final int[] sources;

  StateView(StateRules rules, Class<? extends Record> view) {
    if (!view.isRecord()) {
      throw ViewLog.LOG.wrongComponent("id", view.getName(), "a String in a record");
    }
    this.rules = rules;
    this.kept = KeepFieldsForm.of(rules.schema().bean());
    this.sources =
        Stream.of(view.getRecordComponents()).mapToInt(this::sourceOf).toArray();
    this.constructor = Reflection.canonicalConstructor(view);
    kept.forEach(field -> field.setAccessible(true));
  }

  private int sourceOf(RecordComponent component) {
    String name = component.getName();
    Class<?> view = component.getDeclaringRecord();
    List<String> names = kept.stream().map(Field::getName).toList();
    int at = names.indexOf(name);
    if (name.equals("id") && component.getType() == String.class) {
      return ID;
    } else if (at < 0) {
      throw ViewLog.LOG.notKept(name, view.getName(), names);
    }
    DeclaredType type = rules.schema().types().get(at);
    DeclaredType wanted =
        DeclaredType.of(view).typeIn(component.getAccessor(), component.getGenericType());
    if ((kept.get(at).isAnnotationPresent(Secret.class) && !isOwnView(view, kept.get(at)))
        || hasSecret(type, new HashSet<>())) {
      throw ViewLog.LOG.secretComponent(name, view.getName());
    } else if (!fits(type, wanted)) {
      throw ViewLog.LOG.wrongComponent(
          name, view.getName(), kept.get(at).getGenericType().getTypeName());
    }
    return at;
  }

  /** A library may read its own secrets. It checks the users to whom it passes them on. */
  private boolean isOwnView(Class<?> view, Field field) {
    return Stream.of(view, rules.schema().bean(), field.getDeclaringClass())
        .allMatch(type -> type.getPackage().isAnnotationPresent(Library.class)
            && ProductClasses.contains(type.getName())
            && Objects.equals(
                type.getProtectionDomain().getCodeSource(),
                view.getProtectionDomain().getCodeSource()));
  }

  private static boolean fits(DeclaredType field, DeclaredType component) {
    return component.boxed().isAssignableFrom(field.boxed())
        && (component.arguments().stream().allMatch(DeclaredType.ANY::equals)
            || component.arguments().equals(field.asSupertype(component.raw()).arguments()));
  }

  /** A value of a supervised class is only a reference to a child. */
  private static boolean hasSecret(DeclaredType type, Set<Class<?>> seen) {
    Class<?> raw = type.raw();
    if (type.arguments().stream().anyMatch(argument -> hasSecret(argument, seen))) {
      return true;
    } else if (JdkTypes.isJdkClass(raw)
        || BeanAnnotations.definition(raw).isPresent()
        || !seen.add(raw)) {
      return false;
    }
    Stream<Class<?>> subclasses =
        raw.isSealed() ? Stream.of(raw.getPermittedSubclasses()) : Stream.empty();
    return subclasses.anyMatch(subclass -> hasSecret(type.asSubtype(subclass), seen))
        || ClassLayout.declaredFields(raw)
            .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
            .anyMatch(field ->
                field.isAnnotationPresent(Secret.class) || hasSecret(type.typeOf(field), seen));
  }

  /**
   * Decodes a state without its ledger as an activation would.
   *
   * @throws io.supervised.StateUnavailableException if this release cannot read the state
   */
  public Object create(String child, String id, Snapshot state, Codec codec) {
    @Nullable Object[] arguments = new Object[sources.length];
    try {
      Map<Integer, @Nullable Object> values = new StateDecoder(
              rules, new StateSerialization(codec), true)
          .decode(state)
          .values();
      for (int at = 0; at < sources.length; at++) {
        int field = sources[at];
        arguments[at] =
            field == ID ? id : values.containsKey(field) ? values.get(field) : initialValue(field);
      }
    } catch (MismatchException | UnreadableStateException unreadable) {
      throw ViewLog.LOG.unreadableView(child, String.valueOf(unreadable.getMessage()));
    }
    try {
      return constructor.newInstance(arguments);
    } catch (ReflectiveOperationException | IllegalArgumentException refused) {
      Throwable cause = Objects.requireNonNullElse(refused.getCause(), refused);
      String reason = refused instanceof InvocationTargetException
          ? "its constructor threw " + cause.getClass().getName()
          : "a primitive component would be null";
      throw ViewLog.LOG.rowRefused(constructor.getName(), id, reason, cause);
    }
  }

  /** Creates a plain instance each time, because the caller may change the value. */
  private @Nullable Object initialValue(int field) {
    try {
      Constructor<?> plain = rules.schema().bean().getDeclaredConstructor();
      plain.setAccessible(true);
      return kept.get(field).get(plain.newInstance());
    } catch (ReflectiveOperationException unusable) {
      throw new MismatchException("its state lacks '" + kept.get(field).getName()
          + "', and no constructor without parameters supplies the initial value");
    }
  }
}
