package io.supervised.engine.codec;

import java.io.InvalidObjectException;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decomposes and reconstructs the records of one class.
 *
 * @param shape the class and the names of its components
 * @param accessors of the components
 */
record RecordType(RecordShape shape, List<Method> accessors) {

  static RecordType of(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    String[] names = Stream.of(components).map(RecordComponent::getName).toArray(String[]::new);
    List<Method> accessors =
        Stream.of(components).map(RecordComponent::getAccessor).toList();
    // in a closed module, the later invocation reports the access error
    accessors.forEach(Method::trySetAccessible);
    return new RecordType(new RecordShape(type, names), accessors);
  }

  @Nullable
  Object[] values(Object instance) throws InvalidObjectException {
    @Nullable Object[] values = new @Nullable Object[accessors.size()];
    try {
      for (int i = 0; i < values.length; i++) {
        values[i] = accessors.get(i).invoke(instance);
      }
    } catch (ReflectiveOperationException e) {
      throw failure(shape.type(), "be read through its accessors", e);
    }
    return values;
  }

  /** Creates a record from named component values; missing components are zero, false or null. */
  Object create(String[] names, @Nullable Object[] values) throws InvalidObjectException {
    List<String> stored = Arrays.asList(names);
    try {
      return RecordCheck.of(shape.type())
          .construct(arguments(names, values), at -> stored.contains(shape.names()[at]));
    } catch (ReflectiveOperationException | IllegalArgumentException e) {
      throw failure(shape.type(), "be constructed from the deserialized values", e);
    }
  }

  /** Checks a record that Java serialization has created itself, without revealing the values that it passed to the constructor. */
  void verify(Object record) throws InvalidObjectException {
    try {
      RecordCheck.of(shape.type()).constructAgain(record);
    } catch (ReflectiveOperationException e) {
      throw failure(shape.type(), "be constructed from its own values", e);
    }
  }

  private @Nullable Object[] arguments(String[] names, @Nullable Object[] values) {
    if (Arrays.equals(names, shape.names())) {
      return values;
    }
    Class<?>[] types = accessors.stream().map(Method::getReturnType).toArray(Class<?>[]::new);
    @Nullable Object[] arguments = new @Nullable Object[types.length];
    for (int i = 0; i < types.length; i++) {
      int at = List.of(names).indexOf(shape.names()[i]);
      arguments[i] = at < 0 ? Array.get(Array.newInstance(types[i], 1), 0) : values[at];
    }
    return arguments;
  }

  static InvalidObjectException failure(Class<?> type, String action, Exception reason) {
    Throwable cause =
        reason instanceof InvocationTargetException thrown && thrown.getCause() != null
            ? thrown.getCause()
            : reason;
    InvalidObjectException failure =
        new InvalidObjectException(type.getTypeName() + " cannot " + action + ": " + cause);
    failure.initCause(cause);
    return failure;
  }
}
