package io.supervised.cdi.exception;

import jakarta.validation.ConstraintViolation;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.Path;
import jakarta.validation.ValidationException;
import jakarta.validation.metadata.ConstraintDescriptor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A constraint violation without the validated objects, which stay with the child. */
final class ViolationCopy implements ConstraintViolation<Object> {

  /** Keeps the reply small when every element of a large collection is invalid. */
  private static final int MAX_VIOLATIONS = 1_000;

  /** Stands for the root and the leaf bean, which JAX-RS implementations dereference without a null check. */
  private record RemoteBean() {}

  private final Description description;

  private ViolationCopy(Description description) {
    this.description = description;
  }

  static List<?> describeAll(Throwable thrown, Predicate<Object> serializable) {
    return Stream.ofNullable(((ConstraintViolationException) thrown).getConstraintViolations())
        .flatMap(Set::stream)
        .limit(MAX_VIOLATIONS)
        .map(violation -> describe(violation, serializable))
        .toList();
  }

  private static Map<String, ?> describe(
      ConstraintViolation<?> violation, Predicate<Object> serializable) {
    Map<String, Object> fields = new HashMap<>();
    fields.put("message", violation.getMessage());
    fields.put("template", violation.getMessageTemplate());
    Class<?> root = Objects.requireNonNullElse(violation.getRootBeanClass(), Object.class);
    // Another node may not have generated the container's subclass.
    fields.put("root", (root.isSynthetic() ? root.getSuperclass() : root).getName());
    Optional.ofNullable(violation.getPropertyPath())
        .ifPresent(path -> fields.put("path", PathCopy.describe(path, serializable)));
    Optional.ofNullable(violation.getConstraintDescriptor())
        .ifPresent(constraint ->
            fields.put("constraint", ConstraintCopy.describe(constraint, serializable)));
    Optional.ofNullable(violation.getInvalidValue())
        .filter(serializable)
        .ifPresent(value -> fields.put("value", value));
    return fields;
  }

  static Throwable exception(@Nullable String message, List<Description> violations) {
    return new ConstraintViolationException(
        message, violations.stream().map(ViolationCopy::new).collect(Collectors.toSet()));
  }

  @Override
  public @Nullable String getMessage() {
    return description.find("message", String.class);
  }

  @Override
  public @Nullable String getMessageTemplate() {
    return description.find("template", String.class);
  }

  @Override
  public Object getRootBean() {
    return new RemoteBean();
  }

  @Override
  public Object getLeafBean() {
    return new RemoteBean();
  }

  @SuppressWarnings("unchecked") // callers see a ConstraintViolation<?>
  @Override
  public Class<Object> getRootBeanClass() {
    return (Class<Object>) description.type("root");
  }

  @Override
  public Object @Nullable [] getExecutableParameters() {
    return null;
  }

  @Override
  public @Nullable Object getExecutableReturnValue() {
    return null;
  }

  @Override
  public @Nullable Path getPropertyPath() {
    return description.fields().containsKey("path") ? new PathCopy(description.part("path")) : null;
  }

  @Override
  public @Nullable Object getInvalidValue() {
    return description.find("value", Object.class);
  }

  @Override
  public @Nullable ConstraintDescriptor<?> getConstraintDescriptor() {
    return description.fields().containsKey("constraint")
        ? new ConstraintCopy(description.part("constraint"))
        : null;
  }

  @Override
  public String toString() {
    return getPropertyPath() + ": " + getMessage();
  }

  @Override
  public <U> U unwrap(Class<U> type) {
    if (!type.isInstance(this)) {
      throw new ValidationException("A copy from a child cannot be unwrapped to " + type.getName());
    }
    return type.cast(this);
  }
}
