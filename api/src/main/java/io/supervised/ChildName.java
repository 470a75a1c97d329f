package io.supervised;

import static java.lang.annotation.ElementType.FIELD;
import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.PARAMETER;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import jakarta.enterprise.util.Nonbinding;
import jakarta.inject.Qualifier;
import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Selects the child to inject, as a {@linkplain Child#proxy proxy} or as a {@link Child} reference.
 * The type is the bean class or one of its interfaces. Injection does not check that the child
 * exists; a call to a missing child throws {@link NoSuchChildException}.
 *
 * <pre>{@code
 * @Inject @ChildName("cart-42") Cart cart;
 * @Inject @ChildName("cart-42") Child<Cart> reference;
 * }</pre>
 *
 * <p>For a {@link SupervisedEntity}, the value is the id: {@code @Inject @ChildName("main") Stock stock} is the same as
 * {@code stocks.get("main")}.
 *
 * <p>Without this qualifier, the stub of a bean with several children refuses all calls, and injecting an on-demand
 * bean fails the deployment.
 */
@Qualifier
@Documented
@Retention(RUNTIME)
@Target({FIELD, PARAMETER, METHOD})
public @interface ChildName {

  /**
   * The child's name, or the entity's id.
   *
   * @return the name
   */
  @Nonbinding
  String value();
}
