package io.supervised.workflow;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Writer;
import java.lang.reflect.Proxy;
import java.nio.Buffer;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.StringJoiner;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/**
 * Compares the serialized values that the body of a step has captured, because a replay would lose a change of them.
 * Lambdas, the workflow's own classes, and containers that cannot be serialized are compared part by part. Beans, the
 * services and resources of libraries, and transient fields, which declare a cache, are ignored.
 */
record StepCaptures(Values values, Class<?> workflowClass) {

  private static final ClassValue<Boolean> MANAGED = new ClassValue<>() {
    @Override
    protected Boolean computeValue(Class<?> type) {
      return Steps.class.isAssignableFrom(type)
          || Proxy.isProxyClass(type)
          || (!type.isHidden() && (type.isSynthetic() || type.getName().contains("$$")))
          || Stream.of(type.getAnnotations())
              .map(each -> each.annotationType().getSimpleName())
              .anyMatch(name -> name.matches(".*Scoped|Singleton|Supervised(Entity)?"))
          || Values.fieldsOf(type).stream().anyMatch(Values::isInjected);
    }
  };

  /** A captured object, and the outermost container around it, which stands for it in a report. */
  record Capture(Object object, @Nullable Object container) {
    Object outermost() {
      return container == null ? object : container;
    }
  }

  /** Stands for a part that is compared by itself. */
  private record Reference(Object part) {
    @Override
    @SuppressWarnings("ReferenceEquality")
    public boolean equals(Object other) {
      return other instanceof Reference reference && reference.part == part;
    }

    @Override
    public int hashCode() {
      return System.identityHashCode(part);
    }
  }

  record Reading(Capture capture, Object form) {}

  /** The captured objects that a step has changed, with the forms that they had before. */
  record Changes(Operation step, List<Reading> objects) {}

  /** Remembers what a body has captured. The result lists the objects that have changed since. */
  Supplier<Changes> watch(Operation step, Object body) {
    IdentityHashMap<Object, Reading> before = read(body);
    return () -> new Changes(
        step,
        before.values().stream()
            .filter(reading -> !reading.form.equals(formOf(reading.capture.object)))
            .toList());
  }

  /**
   * The class of an object whose change the same body of a later replay lacks. An object that both have captured is shared,
   * and has kept its change. A generator loses nothing unless it repeats its numbers, which takes a fixed seed.
   */
  Optional<Class<?>> lost(Changes changes, Object body) {
    if (changes.objects.isEmpty() || Acceptance.CHANGED_CAPTURE.isIn(workflowClass)) {
      return Optional.empty();
    }
    IdentityHashMap<Object, Reading> again = read(body);
    return changes.objects.stream()
        .filter(changed -> !again.containsKey(changed.capture.outermost()))
        .filter(changed -> !(changed.capture.object instanceof Random)
            || again.values().stream().anyMatch(each -> each.form.equals(changed.form)))
        .findFirst()
        .map(changed -> changed.capture.outermost().getClass());
  }

  private IdentityHashMap<Object, Reading> read(Object body) {
    IdentityHashMap<Object, Reading> readings = new IdentityHashMap<>();
    Deque<Capture> open = new ArrayDeque<>();
    Values.fieldValuesOf(body).forEach(captured -> open.add(new Capture(captured, null)));
    while (!open.isEmpty()) {
      Capture capture = open.remove();
      Object object = capture.object;
      if (isConstant(object) || MANAGED.get(object.getClass()) || readings.containsKey(object)) {
        continue;
      }
      Object form = formOf(object);
      readings.put(object, new Reading(capture, form));
      if (form instanceof List<?> parts) {
        Object container = isOwn(object.getClass()) ? capture.container : capture.outermost();
        for (Object part : parts) {
          if (part instanceof Reference reference) {
            open.add(new Capture(reference.part, container));
          }
        }
      }
    }
    return readings;
  }

  /** A value that changes with the object: its bytes, or else the list of its parts. */
  private Object formOf(Object object) {
    Class<?> type = object.getClass();
    if (object instanceof Iterator) {
      return new Object(); // it is opaque, and is captured to be advanced
    }
    Optional<Object> serialized = isOwn(type) ? Optional.empty() : values.formOf(object);
    if (serialized.isPresent()) {
      return serialized.get();
    }
    List<@Nullable Object> parts = new ArrayList<>(Values.elementsOf(object).orElse(List.of()));
    if (isOwn(type) || type.isRecord()) {
      Values.fieldsOf(type).forEach(field -> parts.add(Values.valueOf(field, object)));
    } else if (object instanceof AtomicReference<?> holder) {
      parts.add(holder.get());
    } else if (showsContentAsText(object)) {
      parts.add(object.toString());
    } else {
      progressOf(object).ifPresent(parts::add);
    }
    parts.replaceAll(part -> part == null || isConstant(part) ? part : new Reference(part));
    return parts;
  }

  /** The state of the JDK's generators, digests and futures, as a constant. */
  private static Optional<Object> progressOf(Object object) {
    try {
      return Optional.ofNullable(
          switch (object) {
            case Future<?> future
            when future.getClass().getClassLoader() == null -> future.isDone();
            case Checksum sum -> sum.getValue();
            case MessageDigest digest -> Arrays.toString(((MessageDigest) digest.clone()).digest());
            case Random random
            when random.getClass() == Random.class -> {
              ByteArrayOutputStream bytes = new ByteArrayOutputStream();
              try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
                out.writeObject(random);
              }
              yield Arrays.toString(bytes.toByteArray());
            }
            default -> null;
          });
    } catch (CloneNotSupportedException | IOException hidden) {
      return Optional.empty();
    }
  }

  private static boolean showsContentAsText(Object object) {
    return object.getClass().getClassLoader() == null
        && (object instanceof CharSequence
            || object instanceof StringJoiner
            || object instanceof Writer
            || object instanceof ByteArrayOutputStream
            || object instanceof Buffer
            || object.getClass().getPackage() == AtomicReference.class.getPackage());
  }

  private static boolean isConstant(Object object) {
    return object instanceof Enum
        || Values.isScalar(object)
        || object instanceof Character
        || (object instanceof Number
            && object.getClass().getPackage() == Number.class.getPackage());
  }

  @SuppressWarnings("ReferenceEquality")
  private boolean isOwn(Class<?> type) {
    return type.isHidden()
        || (!type.isArray() && type.getProtectionDomain() == workflowClass.getProtectionDomain());
  }
}
