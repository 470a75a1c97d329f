package com.example.shop;

import jakarta.validation.Constraint;
import jakarta.validation.Payload;
import jakarta.validation.ReportAsSingleViolation;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** An id or key from outside, which is checked before it can create an entity. */
@NotNull
@Pattern(regexp = "[\\w-]{1,64}")
@ReportAsSingleViolation
@Constraint(validatedBy = {})
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.FIELD, ElementType.PARAMETER})
public @interface Identifier {

  String message() default "Ids and keys must have 1 to 64 letters, digits, dashes or underscores";

  Class<?>[] groups() default {};

  Class<? extends Payload>[] payload() default {};
}
