package io.supervised.spi;

import static java.lang.annotation.ElementType.FIELD;
import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.PARAMETER;
import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.inject.Qualifier;
import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Qualifies an application-provided Infinispan cache manager. The node stores the child registry in
 * it and sends calls over its JGroups channel. Without such a bean, the node starts its own cache
 * manager.
 *
 * <pre>{@code
 * @Produces @DataGrid @Singleton
 * EmbeddedCacheManager manager() throws IOException {
 *   return new DefaultCacheManager("infinispan.xml");
 * }
 *
 * void close(@Disposes @DataGrid EmbeddedCacheManager manager) {
 *   manager.stop();
 * }
 * }</pre>
 *
 * <p>The node looks up the bean at startup. There can be at most one, and its scope must be
 * {@code @Dependent} or {@code @Singleton}, because client proxies are not supported. If a
 * {@code @Dependent} producer returns null, the node starts its own manager. A {@code @Dependent}
 * instance is destroyed after the node has stopped.
 *
 * <p>The node starts the manager if necessary, adds the cache
 * {@code supervised.children.<cluster name>} and a fork channel, and removes both at shutdown. It
 * does not stop the manager, its channel or other caches; the application must do that after the
 * node has stopped.
 *
 * <p>Requirements and limits:
 *
 * <ul>
 *   <li>Either no node of a cluster provides a manager, or all provide managers that have the same
 *       cluster name and discover each other. A node that differs is refused at startup.
 *   <li>Each node in a JVM needs its own manager.
 *   <li>The manager needs a JGroups channel that is not itself a fork. All its members must use the
 *       Infinispan minor version that Supervised was built with.
 *   <li>Failure detection in the data grid depends on the manager's JGroups stack. Failover of
 *       children is independent of it, but operations such as {@code startChild} may wait until the
 *       grid detects the failure.
 *   <li>That stack is also responsible for encrypting and authenticating data and calls. Membership
 *       and ownership still use the connections of {@code supervised.transport}.
 *   <li>If authorization is enabled, the node needs permission to start the manager and to define,
 *       use and remove a cache.
 * </ul>
 */
@Qualifier
@Documented
@Retention(RUNTIME)
@Target({TYPE, FIELD, METHOD, PARAMETER})
public @interface DataGrid {

  /** Supports inline instantiation of the qualifier. */
  final class Literal extends AnnotationLiteral<DataGrid> implements DataGrid {

    private static final long serialVersionUID = 1L;

    /** The shared instance. */
    public static final Literal INSTANCE = new Literal();

    private Literal() {}
  }
}
