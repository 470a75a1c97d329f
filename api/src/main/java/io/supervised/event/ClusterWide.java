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
 * Makes a CDI event reach the observers of all nodes.
 *
 * <h2>Events of the application</h2>
 *
 * <pre>{@code
 * public record OrderPaid(String id) {}
 *
 * @Inject @ClusterWide Event<OrderPaid> paid;            // in any bean: paid.fire(new OrderPaid(id))
 *
 * void push(@Observes @ClusterWide OrderPaid event) { }  // in a bean that is not supervised
 * }</pre>
 *
 * <ul>
 *   <li>Each matching observer on each member, including the sender's node, receives a copy at
 *       most once, and in order for each sender. Events are not stored or repeated.
 *   <li>{@code fire} copies the event and waits for no observer. It throws
 *       {@link io.supervised.SerializationException} if the event violates the rules for values,
 *       and {@link io.supervised.NotExecutedException} if the node is not running.
 *   <li>An event that a child fires leaves after the state of its call is replicated, and never
 *       after a rollback, a crash or a failed write.
 *   <li>Each other node and each observing bean class has a queue of 100,000 events and 32 MiB. A
 *       full queue drops further events, which the node counts and reports as a problem.
 *   <li>{@code fireAsync} fails. An observer must not be asynchronous or transactional, or have an
 *       {@code EventMetadata} parameter, a type variable, or a bounded or nested wildcard. If the type of such an
 *       observer also covers child events, as {@code Object} does, it deploys, but receives only those.
 * </ul>
 *
 * <p>A sender is a node, or one activation of a child. The observers of one bean class share a queue and a copy of each
 * event, and run one at a time in the order of their priorities. An observer's exception is logged, and affects no
 * other observer. A raw type matches all its parameterizations, an array type matches arrays of its subtypes, and
 * {@code @Default} matches only events that were fired with it.
 *
 * <p>A call that fires an event is replicated before it is answered, whatever the durability, unless the bean has no
 * state. The event of an asynchronous method leaves after its stage has completed, and later events of the child wait
 * behind it. One from another thread leaves with the child's next commit if it is fired through a field of the child,
 * and otherwise at once. One from a work loop or {@code @PostConstruct} leaves after the next save, and one from
 * {@code @PreDestroy} after the last. Each child can hold as many uncommitted events as a queue. Outside a child, an
 * event leaves at once, or after the commit of the thread's active JTA transaction.
 *
 * <p>An event has the size limit of a call. The types of observers and of injected events are on the allow-list, so a
 * subclass must be observed, injected, permitted by a sealed type, or listed in {@code supervised.serialization.allow}.
 * A node that cannot read an event drops it, and reports a problem. A record of primitives, strings and enums is the
 * fastest event.
 *
 * <p>A node receives events from the time that the sender sees it as a member. At a shutdown, it waits up to a second
 * for its queues to other nodes, and another second for its observers. Events in transit to or from a node that dies or
 * is evicted are lost without being counted. Events use the connections of calls, and therefore their TLS.
 *
 * <h2>Child events</h2>
 *
 * <p>The qualifier also subscribes an observer to the child events of all nodes, as in
 * {@code @Observes @ClusterWide @ChildStarted ChildEvent}. It applies to {@link ChildStarted},
 * {@link ChildStopped}, {@link ChildCrashed}, {@link ChildGivenUp} and {@link ChildMoved}. Without
 * it, an observer receives only the events of local children.
 *
 * <ul>
 *   <li>Events are fired when the change reaches this node, in order for each child and at most
 *       once per activation.
 *   <li>Events can be missed during rapid restarts or while this node is partitioned.
 *   <li>If a crash terminates a child, only the stop is reported.
 *   <li>Children that were already running when this node joined are not reported as started.
 *   <li>The children of a failed node are reported as stopped when it is evicted, at the latest
 *       when they become active elsewhere.
 * </ul>
 *
 * <p>A node without such an observer does not listen for these changes.
 */
@Qualifier
@Documented
@Retention(RUNTIME)
@Target({TYPE, FIELD, PARAMETER, METHOD})
public @interface ClusterWide {

  /** Supports inline instantiation of the qualifier. */
  final class Literal extends AnnotationLiteral<ClusterWide> implements ClusterWide {

    private static final long serialVersionUID = 1L;

    /** The shared instance. */
    public static final Literal INSTANCE = new Literal();

    private Literal() {}
  }
}
