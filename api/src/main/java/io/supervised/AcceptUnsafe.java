package io.supervised;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Accepts findings of unsafe code in one method or constructor, including its lambdas and anonymous classes. The node
 * then neither reports them, nor refuses them with {@code supervised.strict=true}. The code runs as it does without
 * that setting, so it can give a wrong result if the finding is true.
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
 * has no effect on code that the node refuses even without {@code supervised.strict}, except for {@code SUPV08603},
 * {@code SUPV08609}, {@code SUPV08613}, {@code SUPV08616}, {@code SUPV08752} and {@code SUPV08753}.
 * On a constructor of a supervised
 * bean, it accepts the findings about EJB annotations ({@code SUPV02810}, {@code SUPV02811}) for the whole bean.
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
