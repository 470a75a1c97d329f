package io.supervised;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Declares that a method of a {@link SupervisedEntity} creates the entity, and that its methods without this annotation do not.
 *
 * <pre>
 * &#64;Creates
 * public void open(String owner) {
 *   this.owner = owner;
 * }</pre>
 *
 * <p>The entity exists only once such a method has committed. A first call that is denied, throws an exception or has its transaction rolled back
 * leaves no entity behind. For an id that does not exist, any other method throws {@link NoSuchChildException} without running. A {@link Receive}
 * method can have this annotation too; a reliable message to any other fails like one to a missing child.
 * A failed first call also drops the reminders, messages and events of {@code @PostConstruct} and {@link AfterRestore} methods.
 *
 * <p>On an entity that exists, the method runs as usual, so it must check the state if it may run only once. Entities that existed before their
 * class had this annotation continue to exist, and {@link Supervisor#startChild} still creates an entity.
 *
 * <p>An annotation on a method of an interface also applies to the class. It is a definition error on a bean that is not an entity, and on a method
 * that is {@link ReadOnly} or {@link Concurrent}.
 */
@Documented
@Retention(RUNTIME)
@Target(METHOD)
public @interface Creates {}
