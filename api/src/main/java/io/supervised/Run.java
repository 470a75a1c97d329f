package io.supervised;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Marks the work loop of a supervised bean. The method runs on a dedicated thread on the child's
 * node, concurrently with calls, from the end of initialization until the child stops.
 *
 * <pre>{@code
 * @Inject ChildContext self;
 *
 * @Run
 * void work() throws InterruptedException {
 *   while (self.isActive()) {
 *     process(queue.take());
 *   }
 * }
 * }</pre>
 *
 * <p>To stop the child, the supervisor interrupts the thread at once, unless the loop is
 * {@link #graceful()}. It waits up to {@link Supervised#shutdownTimeout()} (default: 10 seconds) for
 * the method to end, and then invokes {@code @PreDestroy}. On timeout it logs the thread's stack
 * trace, abandons the thread and invokes {@code @PreDestroy} nevertheless, which can end a blocked
 * {@code accept()} by closing the socket.
 *
 * <p>A crash returns the kept state to its last checkpoint. A loop that changes the state takes one
 * with {@link ChildContext#checkpoint()}.
 *
 * <p>Returning earlier is a normal exit, and throwing is a crash; {@link Supervised#restart()}
 * determines whether the child restarts. A loop that has no more work should block until it is
 * interrupted.
 *
 * <p>A bean can have one such method, which must have no parameters and be neither private nor
 * static; otherwise the deployment fails.
 *
 * <p>The annotation can be on an interface or an abstract method, and also applies to an overriding method.
 */
@Documented
@Retention(RUNTIME)
@Target(METHOD)
public @interface Run {

  /**
   * Whether the loop may finish its current item when the child stops. If true,
   * {@link ChildContext#isActive()} turns false, and the thread is interrupted only after
   * {@link Supervised#shutdownTimeout()}. Such a loop must not block for long without checking
   * {@code isActive()}. A node that loses its quorum interrupts every loop at once. Default: false.
   *
   * @return true to delay the interrupt
   */
  boolean graceful() default false;
}
