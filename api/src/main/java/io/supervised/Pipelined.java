package io.supervised;

import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Lets a child with {@link Durability#EACH_CALL} start its next call while the state of earlier calls is still being replicated. This raises
 * the throughput of one busy child, because several calls share a write.
 *
 * <pre>{@code
 * @Pipelined
 * @Supervised
 * public class Sequence {
 *   @Keep private long last;
 *
 *   public long next() {
 *     return ++last;
 *   }
 * }
 * }</pre>
 *
 * <p>Calls still run one at a time and in order, and each reply waits until its state is replicated. A method also waits for the state of earlier
 * calls before it calls another child from its own thread, and before its transaction commits. Its other I/O is not held back, and can reveal a
 * state that a failover then loses. The annotation has no effect with another durability.
 */
@Documented
@Inherited
@Retention(RUNTIME)
@Target(TYPE)
public @interface Pipelined {}
