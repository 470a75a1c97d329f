package io.supervised;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Accepts findings of unsafe code in one method or constructor, including its lambdas and anonymous classes. The node
 * then runs the code instead of refusing it, so the code can give a wrong result if the finding is true.
 *
 * <pre>{@code
 * @UnitOfWork
 * @AcceptUnsafe("SUPV08251") // the count is only logged
 * public void open(String id) {
 *   accounts.get(id).open();
 *   log.info("about " + accounts.count() + " accounts");
 * }
 * }</pre>
 *
 * <p>Annotate the first method that the message names, or the one that contains the reported statement. The annotation
 * accepts the findings of the deployment's search for unsafe code, and those whose messages name it. At run time, it also
 * accepts those about the lookups, queries, keys and result of a unit of work ({@code SUPV08250}, {@code SUPV08251},
 * {@code SUPV08253}, {@code SUPV08615}), and about the failed attempts of a retried method ({@code SUPV08613},
 * {@code SUPV08616}). It accepts no invalid definition of a bean. On a constructor of a supervised bean, it accepts the
 * findings about EJB annotations ({@code SUPV02810}) for the whole bean.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.CONSTRUCTOR})
public @interface AcceptUnsafe {

  /**
   * Selects the findings. Those with other ids are still reported.
   *
   * @return the ids of the accepted messages, such as {@code SUPV08603}
   */
  String[] value();
}
