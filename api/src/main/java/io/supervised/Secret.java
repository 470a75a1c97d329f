package io.supervised;

import static java.lang.annotation.ElementType.FIELD;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Masks a field or record component, at any depth, when a child's state is shown or exported as JSON. An operator who replaces the
 * state and leaves the mask in place keeps the value. {@link Entities#read(String, Class)} refuses it. The value is not encrypted
 * in memory, in the store or in backups.
 *
 * <pre>{@code
 * @Keep @Secret private String accessToken;
 * }</pre>
 */
@Documented
@Retention(RUNTIME)
@Target(FIELD)
public @interface Secret {}
