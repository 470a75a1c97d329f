package io.supervised.engine.feature.unit;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.image.ValueImage;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The content that the arguments of a method had when it was called. It never changes an argument. Immutable. */
public final class ArgumentImages {

  /** A unit whose argument has more objects runs once, so that its cost does not grow with what the argument refers to. */
  public static final int MAX_OBJECTS = 1_000;

  private final Method method;

  /** Null for an immutable argument. */
  private final @Nullable ValueImage[] images;

  private ArgumentImages(Method method) {
    this.method = method;
    this.images = new ValueImage[method.getParameterCount()];
  }

  /** Those of arguments that the method cannot change. */
  public static ArgumentImages none(Method method) {
    return new ArgumentImages(method);
  }

  /**
   * Serializes the mutable arguments that are values.
   *
   * @param codec allows all classes
   * @param maxObjects the limit for each argument
   */
  public static ArgumentImages of(
      Method method, @Nullable Object[] arguments, Codec codec, int maxObjects) {
    ArgumentImages all = new ArgumentImages(method);
    for (int at = 0; at < arguments.length; at++) {
      all.images[at] = ValueImage.of(arguments[at], codec, maxObjects);
    }
    return all;
  }

  /** Whether the method can change an object of its caller. */
  public boolean areMutable() {
    return first(any -> true).isPresent();
  }

  public boolean isMutable(int argument) {
    return images[argument] != null;
  }

  /** Describes the first argument that is not a value, and the remedy. */
  public Optional<String> notValue() {
    return notValue(any -> true);
  }

  /** As {@link #notValue()}, for one kind of obstacle. */
  public Optional<String> notValue(Predicate<ValueImage.Obstacle> counts) {
    return first(image -> image.obstacle().filter(counts).isPresent())
        .map(at -> UnitLog.LOG.notValue(
            describe(at), imageAt(at).obstacle().orElseThrow().description()));
  }

  /** Names the first parameter whose value no longer serializes to the same bytes. */
  public Optional<String> changed() {
    return first(ValueImage::hasChanged).map(this::describe);
  }

  private Optional<Integer> first(Predicate<ValueImage> test) {
    for (int at = 0; at < images.length; at++) {
      if (images[at] != null && test.test(imageAt(at))) {
        return Optional.of(at);
      }
    }
    return Optional.empty();
  }

  private ValueImage imageAt(int at) {
    return requireNonNull(images[at]);
  }

  /** A class has the names of its parameters only if it was compiled with them. */
  private String describe(int at) {
    Parameter parameter = method.getParameters()[at];
    return (at + 1) + " (" + parameter.getType().getSimpleName()
        + (parameter.isNamePresent() ? " " + parameter.getName() : "") + ")";
  }
}
