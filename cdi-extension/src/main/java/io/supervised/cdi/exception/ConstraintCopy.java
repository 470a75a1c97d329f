package io.supervised.cdi.exception;

import jakarta.validation.ConstraintTarget;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.Payload;
import jakarta.validation.ValidationException;
import jakarta.validation.metadata.ConstraintDescriptor;
import jakarta.validation.metadata.ValidateUnwrappedValue;
import java.lang.annotation.Annotation;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The constraint of a {@link ViolationCopy}, from which exception mappers derive error codes. Has only the serializable attributes. */
record ConstraintCopy(Description description) implements ConstraintDescriptor<Annotation> {

  static Map<String, ?> describe(
      ConstraintDescriptor<?> constraint, Predicate<Object> serializable) {
    Map<String, Object> attributes = new HashMap<>(constraint.getAttributes());
    attributes.values().removeIf(serializable.negate());
    return Map.of(
        "annotation", constraint.getAnnotation().annotationType().getName(),
        "attributes", attributes,
        "groups", Description.names(constraint.getGroups()),
        "payload", Description.names(constraint.getPayload()),
        "single", constraint.isReportAsSingleViolation(),
        "target", Objects.toString(constraint.getValidationAppliesTo(), ""),
        "unwrapping", constraint.getValueUnwrapping().name(),
        "composing",
            constraint.getComposingConstraints().stream()
                .map(part -> describe(part, serializable))
                .toList());
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public Annotation getAnnotation() {
    Class<?> named = description.type("annotation");
    Class<?> type = named.isAnnotation() ? named : Annotation.class;
    Map<String, Object> attributes = getAttributes();
    return (Annotation) Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (proxy, method, arguments) -> switch (method.getName()) {
          case "annotationType" -> type;
          case "equals" -> proxy == arguments[0];
          case "hashCode" -> System.identityHashCode(proxy);
          case "toString" -> "@" + type.getName();
          default -> attributes.getOrDefault(method.getName(), method.getDefaultValue());
        });
  }

  @Override
  public Map<String, Object> getAttributes() {
    Map<String, Object> attributes = new HashMap<>();
    description
        .part("attributes")
        .fields()
        .forEach((name, value) -> attributes.put((String) name, value));
    return attributes;
  }

  @Override
  public @Nullable ConstraintTarget getValidationAppliesTo() {
    String target = description.get("target", String.class);
    return target.isEmpty() ? null : ConstraintTarget.valueOf(target);
  }

  @Override
  public @Nullable String getMessageTemplate() {
    return description.part("attributes").find("message", String.class);
  }

  @Override
  public Set<Class<?>> getGroups() {
    return Set.copyOf(description.types("groups"));
  }

  @Override
  public Set<Class<? extends Payload>> getPayload() {
    return description.types("payload").stream()
        .filter(Payload.class::isAssignableFrom)
        .<Class<? extends Payload>>map(type -> type.asSubclass(Payload.class))
        .collect(Collectors.toSet());
  }

  @Override
  public List<Class<? extends ConstraintValidator<Annotation, ?>>> getConstraintValidatorClasses() {
    return List.of();
  }

  @Override
  public Set<ConstraintDescriptor<?>> getComposingConstraints() {
    return description.parts("composing").stream()
        .<ConstraintDescriptor<?>>map(ConstraintCopy::new)
        .collect(Collectors.toSet());
  }

  @Override
  public boolean isReportAsSingleViolation() {
    return description.get("single", Boolean.class);
  }

  @Override
  public ValidateUnwrappedValue getValueUnwrapping() {
    return ValidateUnwrappedValue.valueOf(description.get("unwrapping", String.class));
  }

  @Override
  public <U> U unwrap(Class<U> type) {
    if (!type.isInstance(this)) {
      throw new ValidationException("A copy from a child cannot be unwrapped to " + type.getName());
    }
    return type.cast(this);
  }
}
