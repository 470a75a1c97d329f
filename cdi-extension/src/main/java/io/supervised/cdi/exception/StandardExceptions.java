package io.supervised.cdi.exception;

import io.supervised.engine.codec.ExceptionAdapter;
import io.supervised.engine.codec.allow.AllowList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Transfers an unchecked exception as its nearest class that belongs to Jakarta EE or MicroProfile. */
public final class StandardExceptions implements ExceptionAdapter {

  private static final String VIOLATION = "jakarta.validation.ConstraintViolationException";
  private static final String WEB = "jakarta.ws.rs.WebApplicationException";

  @Override
  public @Nullable Map<String, ?> describe(Throwable thrown, Predicate<Object> serializable) {
    List<String> standard = standardClassesOf(thrown);
    // The superclass of a checked exception may be missing from the method's throws clause.
    if (standard.isEmpty() || !(thrown instanceof RuntimeException)) {
      return null;
    }
    Map<String, Object> description = new HashMap<>(Map.of("type", standard.get(0)));
    if (standard.contains(VIOLATION)) {
      description.put("violations", ViolationCopy.describeAll(thrown, serializable));
    } else if (standard.contains(WEB)) {
      description.put("response", WebExceptions.describe(thrown, serializable));
    }
    return description;
  }

  @Override
  public Throwable rebuild(
      Map<?, ?> description,
      @Nullable String message,
      @Nullable Throwable cause,
      ClassLoader loader)
      throws ReflectiveOperationException {
    Description fields = new Description(description, loader);
    Class<? extends Throwable> type = fields.type("type").asSubclass(RuntimeException.class);
    if (!AllowList.isStandardException(type)) {
      throw new ClassNotFoundException(type.getName() + " is not a standard exception");
    }
    if (description.containsKey("violations")) {
      return ViolationCopy.exception(message, fields.parts("violations"));
    }
    return description.containsKey("response")
        ? WebExceptions.rebuild(type, message, cause, fields.part("response"))
        : create(type, message, cause);
  }

  @Override
  public @Nullable Map<String, ?> describeTransient(
      Throwable thrown, Predicate<Object> serializable) {
    return standardClassesOf(thrown).contains(WEB)
        ? WebExceptions.describe(thrown, serializable)
        : null;
  }

  @Override
  public void restoreTransient(Throwable thrown, Map<?, ?> description, ClassLoader loader)
      throws ReflectiveOperationException {
    WebExceptions.restoreResponse(thrown, new Description(description, loader));
  }

  private static List<String> standardClassesOf(Throwable thrown) {
    return Stream.<Class<?>>iterate(
            thrown.getClass(), type -> type != Object.class, Class::getSuperclass)
        .filter(AllowList::isStandardException)
        .map(Class::getName)
        .toList();
  }

  private static Throwable create(
      Class<? extends Throwable> type, @Nullable String message, @Nullable Throwable cause)
      throws ReflectiveOperationException {
    try {
      return type.getConstructor(String.class, Throwable.class).newInstance(message, cause);
    } catch (NoSuchMethodException takesNoCause) {
      return type.getConstructor(String.class).newInstance(message);
    }
  }
}
