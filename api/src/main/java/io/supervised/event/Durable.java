package io.supervised.event;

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
 * Makes a CDI event part of the commit of the child that fires it, and delivers it afterwards on one node, at least once.
 *
 * <pre>{@code
 * @Inject @Durable Event<Shipped> shipped;                    // in an entity: shipped.fire(new Shipped(id))
 *
 * void record(@Observes @Durable Shipped event, EventDelivery delivery) { }   // in a bean that is not supervised
 * }</pre>
 *
 * <ul>
 *   <li>{@code fire} stores a copy of the event with the child's state, so both commit or roll back together. It waits for no observer.
 *   <li>The node that runs the child delivers its events one at a time, in the order in which they were fired, to all matching observers in the
 *       order of their priorities. Observers run in a request context, outside the child's turn, and without the caller's user or transaction.
 *   <li>Events survive whatever the state survives, and also the deletion of their child. After a failover or an exception, observers can receive
 *       events again. {@link EventDelivery#id()} identifies a repetition. Later events wait for a running observer, also after a restart, a move
 *       or a deletion. Only on a node that has left the cluster can it finish after them, which {@link EventDelivery#number()} reveals.
 *   <li>If an observer throws, the event is repeated for all its observers and finally parked, according to the child's
 *       {@link io.supervised.DeliveryPolicy}. The child's later events wait behind it.
 *   <li>An observer without this qualifier is notified by the container during {@code fire}, as for any event, and so before the commit.
 * </ul>
 *
 * <p>An ordinary bean can fire the event in its {@link io.supervised.UnitOfWork}. An entity that the unit has called then
 * stores and delivers it; the unit fails if there is none.
 *
 * <p>The events of different children arrive concurrently, and a repetition can include several events, in the same
 * order. Calls to the child do not wait for an observer, and an {@link io.supervised.Undeliverable} method does not
 * receive its events. An observer that runs for more than a minute is reported as a problem. A node that shuts down
 * waits for its observers for up to {@code supervised.node.child-stop-timeout}. Observers are selected as for
 * {@link ClusterWide} events.
 *
 * <p>{@code fire} throws {@link IllegalStateException} outside a child or a unit, or if this node has no matching observer,
 * {@link io.supervised.SerializationException} if the event violates the rules for values, and {@link io.supervised.OutboxFullException} if the
 * child has too many undelivered events. {@code fireAsync} fails.
 *
 * <p>The deployment fails if an observer is asynchronous, transactional ({@code during}), conditional or {@link ClusterWide}, has an
 * {@code EventMetadata} parameter or a type variable, or belongs to a bean with a passivating scope.
 */
@Qualifier
@Documented
@Retention(RUNTIME)
@Target({TYPE, FIELD, PARAMETER, METHOD})
public @interface Durable {

  /** Supports inline instantiation of the qualifier. */
  final class Literal extends AnnotationLiteral<Durable> implements Durable {

    private static final long serialVersionUID = 1L;

    /** The shared instance. */
    public static final Literal INSTANCE = new Literal();

    private Literal() {}
  }
}
