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
 * <p>To stop the child, the supervisor interrupts the thread and waits up to
 * {@link Supervised#shutdownTimeout()} (default: 10 seconds) for the method to return, then invokes
 * {@code @PreDestroy}. On timeout it abandons the instance without {@code @PreDestroy} and logs the
 * thread's stack trace.
 *
 * <p>Returning earlier is a normal exit, and throwing is a crash; {@link Supervised#restart()}
 * determines whether the child restarts. A loop that has no more work should block until it is
 * interrupted.
 *
 * <p>A bean can have one such method, which must have no parameters and be neither private nor
 * static; otherwise the deployment fails.
 */
@Documented
@Retention(RUNTIME)
@Target(METHOD)
public @interface Run {}
