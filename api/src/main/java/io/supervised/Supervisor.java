package io.supervised;

import io.supervised.spi.ChildActivation;
import io.supervised.spi.Failures;
import io.supervised.spi.LibraryNode;
import io.supervised.spi.Outbox;
import io.supervised.spi.ValueCodec;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts, stops and locates children, and reports the state of the cluster. Inject it into any bean.
 * Thread-safe.
 *
 * <pre>{@code
 * @Inject Supervisor supervisor;
 *
 * supervisor.startChild(ChildSpec.of(Importer.class).named("import-7").build());
 * Optional<ClusterNode> host = supervisor.whereIs("import-7");
 * supervisor.terminateChild("import-7");
 * }</pre>
 *
 * <h2>Methods by task</h2>
 *
 * <dl>
 *   <dt>Call children
 *   <dd>{@link #child}, {@link #entities}
 *   <dt>Start, stop and move children
 *   <dd>{@link #startChild}, {@link #startChildAsync}, {@link #startChildren},
 *       {@link #terminateChild}, {@link #restartChild}, {@link #move}
 *   <dt>Look up one child
 *   <dd>{@link #exists}, {@link #isPassivated}, {@link #find}, {@link #specOf}, {@link #whois}
 *   <dt>List children
 *   <dd>{@link #children()}, {@link #children(String, int)}, {@link #streamChildren},
 *       {@link #countChildren}, {@link #localChildren}, {@link #passivatedChildren},
 *       {@link #countPassivatedChildren}
 *   <dt>Locate a child
 *   <dd>{@link #whereIs}, {@link #nodeFor}, {@link #responsibleFor}, {@link #isMine},
 *       {@link #explain}
 *   <dt>Query the membership
 *   <dd>{@link #nodes}, {@link #localNode}, {@link #hasQuorum}, {@link #departureOf}
 *   <dt>Drain and rebalance nodes
 *   <dd>{@link #drain}, {@link #resume}, {@link #planRebalance}, {@link #rebalance}
 *   <dt>Support libraries
 *   <dd>{@link #currentActivation}, {@link #codec}, {@link #outbox}, {@link #entityTypes}, {@link #failures}, {@link #isInUnitOfWork},
 *       {@link #checkRoles}
 * </dl>
 *
 * <h2>Consistency</h2>
 *
 * <p>Operations can be invoked on any node, and are replicated before they are acknowledged. With
 * the default registry, an acknowledged operation survives the failure of all members but one. An
 * operation that throws {@link OutcomeUnknownException} may have taken effect and can be retried:
 * repeated starts create one child.
 *
 * <p>Queries read this node's memory and can lag by the replication delay. With
 * {@code supervised.registry=distributed}, {@link #whereIs} and the lists of children may query
 * other nodes. Without {@linkplain #hasQuorum quorum}, queries return the last known information.
 * Before the node has joined and after it has left, they return empty results. If a database store
 * is the only place that has the passivated children, queries about them read it, and throw
 * {@link StateUnavailableException} while it is unreachable.
 *
 * <p>Only Supervised implements this interface, and a release can add methods to it.
 */
public interface Supervisor {

  // Call children

  /**
   * Returns a reference to a child, without any remote call and without checking that the child
   * exists.
   *
   * @param <T> the type through which the child is called
   * @param type the bean class or one of its interfaces
   * @param name the child's name
   * @return the reference
   * @throws IllegalArgumentException if the name is null, empty or longer than 500 characters, or
   *     contains control characters or unpaired surrogates
   * @throws SupervisedException if no stub can be created for the type; the message states why
   */
  <T> Child<T> child(Class<T> type, String name);

  /**
   * Returns the entities of a type in this supervisor, without any remote call.
   *
   * @param <T> the type through which the entities are called
   * @param type a {@link SupervisedEntity} class, or an interface that one such bean and no other supervised bean implements
   * @return the entities
   * @throws IllegalArgumentException if the type does not identify one entity type
   */
  <T> Entities<T> entities(Class<T> type);

  // Start, stop and move children

  /**
   * Starts a child unless it already exists with an equal specification. A passivated child counts
   * as existing, and is activated with its state. Arguments are compared with {@code equals},
   * arrays by content, and objects that do not override {@code equals} by their serialized form.
   *
   * <p>This method returns once the child's registration is replicated. It does not wait for the
   * instance to start; calls do. A failed start is retried like any crash; see also
   * {@link Supervised#onDemand()}.
   *
   * @param <T> the type through which the child is called
   * @param spec the specification
   * @return a reference to the child
   * @throws ChildConflictException if the name is used with a different specification
   * @throws NotExecutedException if the child certainly was not started; subclasses identify the
   *     reason
   * @throws OutcomeUnknownException if the start is not confirmed within
   *     {@code supervised.call.deadline}
   * @throws SerializationException if an argument cannot be serialized
   * @throws IllegalArgumentException if the name is invalid, or the type does not match exactly one
   *     supervised bean
   */
  <T> Child<T> startChild(ChildSpec<T> spec);

  /**
   * Starts a child asynchronously. The stage completes on a supervisor thread, and dependent
   * actions may block on other calls and operations.
   *
   * @param <T> the type through which the child is called
   * @param spec the specification
   * @return a stage that completes with the result or exception of {@link #startChild}
   * @throws NullPointerException if the specification is null; all other failures are reported
   *     through the stage
   */
  <T> CompletionStage<Child<T>> startChildAsync(ChildSpec<T> spec);

  /**
   * Starts several children in no particular order, and waits for all outcomes. The operation is
   * not atomic. Each start is limited to {@code supervised.call.deadline} from the time it is sent.
   *
   * @param specs the specifications
   * @return one result per specification, in the same order
   */
  List<StartResult> startChildren(Collection<? extends ChildSpec<?>> specs);

  /**
   * Terminates a child and deletes its state, even if the child was started automatically. Queued
   * calls are not executed by it. The name can be reused.
   *
   * <p>This method returns once the termination is replicated and the child has stopped or exceeded
   * its shutdown timeout. If invoked in a call for which the child is waiting, it returns after
   * replication, and the child stops when its current call returns. If the child has undelivered
   * reliable messages or {@link io.supervised.event.Durable} events, it runs no further call, but its instance remains and its name
   * stays in use until they are delivered, as when it terminates itself; this method waits for that for at most a second. An
   * {@link Undeliverable} method that changes the state cancels the termination.
   *
   * <p>If a child terminates itself, this method returns true at once, and the termination is
   * committed or rolled back with the running call. It survives failover and restart, and takes
   * effect once the child's outbox is empty. Until then the child runs only its {@link Undeliverable}
   * methods. Calls and messages wait for the termination, or fail with {@link NoSuchChildException}
   * while a delivery of the child is failing.
   *
   * @param name the child's name
   * @return false if the child did not exist, or its termination was already committed
   * @throws IllegalStateException if the child has undelivered messages or events, but cannot start; it is not terminated
   * @throws NotExecutedException if the child certainly was not terminated; subclasses identify the
   *     reason
   * @throws OutcomeUnknownException if there is no confirmation within
   *     {@code supervised.call.deadline} plus the child's shutdown timeout
   * @throws IllegalArgumentException if the name is invalid
   */
  boolean terminateChild(String name);

  /**
   * Restarts a child on the same node, with the same specification and state and a greater fencing
   * token, and resets the count towards its restart limit. This also works for a child that is
   * waiting for a restart or was given up.
   *
   * <p>This method returns once the old instance has stopped; later calls wait for the new one. If
   * invoked by the child itself, or in a call for which the child is waiting, it returns
   * immediately, and the child restarts when its current call returns.
   *
   * @param name the child's name
   * @throws NoSuchChildException if the child does not exist
   * @throws NotExecutedException if the child certainly was not restarted, for example because its
   *     state cannot be saved
   * @throws OutcomeUnknownException if there is no confirmation within
   *     {@code supervised.call.deadline} plus the child's shutdown timeout
   * @throws IllegalArgumentException if the name is invalid
   */
  void restartChild(String name);

  /**
   * Moves a child with its state to a node, which becomes its preferred node as with
   * {@link ChildSpec.Builder#onNode}. Does nothing if it already is. Calls wait during the move,
   * within their deadlines. If nodes fail meanwhile, the child continues in either the old or the
   * new placement with its acknowledged state. Concurrent moves of one child run in sequence.
   *
   * <p>This method returns once the old instance has stopped and the new placement is replicated.
   * {@link #whereIs} then returns the new node (on other nodes after the replication delay), unless
   * the start fails or exceeds the call deadline. If invoked by the child itself, or in a call for
   * which the child is waiting, it returns after replication, and the child moves when its current
   * call returns.
   *
   * <p>Afterwards the child's specification has the constraint {@code onNode}; a start under the
   * same name without a constraint finds the child there.
   *
   * @param name the child's name
   * @param node the name of a member
   * @throws NoSuchChildException if the child does not exist
   * @throws NotExecutedException if the child certainly was not moved, for example because its
   *     state cannot be saved
   * @throws OutcomeUnknownException if there is no confirmation within
   *     {@code supervised.call.deadline} plus the child's shutdown timeout
   * @throws IllegalArgumentException if the name is invalid; if the node is not a member, is
   *     drained, leaving or not eligible, or lacks the bean or its required labels; or if the child is an
   *     {@code everyNode} child, has an {@code onlyOn}, {@code withLabel} or {@code nearTo}
   *     constraint, was placed by the labels of its bean, is the target of a {@code nearTo}
   *     constraint, or was given up
   */
  void move(String name, String node);

  // Look up one child

  /**
   * Checks whether a child exists, passivated or not. This neither creates nor activates a child.
   *
   * @param name a child's name
   * @return true if {@link #find} finds the child or it is passivated
   */
  boolean exists(String name);

  /**
   * Checks whether a child is passivated. This does not activate it.
   *
   * @param name a child's name
   * @return false if it has an instance, is about to get one, or does not exist
   */
  boolean isPassivated(String name);

  /**
   * Returns the last published status of a child.
   *
   * @param name the child's name
   * @return the status; empty if the child does not exist, is passivated, or is declared by a bean
   *     but has never started
   */
  Optional<ChildInfo> find(String name);

  /**
   * Returns the specification of a child.
   *
   * @param name the child's name
   * @return the specification, typed by the bean class; empty if the child does not exist or this
   *     node lacks its bean
   * @throws SerializationException if an argument cannot be deserialized on this node
   */
  Optional<ChildSpec<?>> specOf(String name);

  /**
   * Returns the status of the child that an object represents.
   *
   * @param instance a stub or proxy of this supervisor, a {@link Child}, or a local instance such
   *     as {@code this} inside a child
   * @return the status; empty for any other object, or if the child has ended
   */
  Optional<ChildInfo> whois(Object instance);

  // List children

  /**
   * Lists the children of the whole cluster, except passivated ones. The list is complete even on a
   * node that has just joined. An explicitly started child is listed immediately, and a child
   * declared by a bean after its first start. For many children use {@link #children(String, int)}.
   *
   * @return an immutable snapshot, sorted by name
   */
  List<ChildInfo> children();

  /**
   * Returns one page of {@link #children()}. A child that is listed throughout the iteration
   * appears on exactly one page; a child that starts or stops meanwhile may be omitted.
   *
   * @param from {@link ChildPage#next} of the previous page; null for the first page
   * @param limit the maximum page size, at least 1
   * @return the page
   * @throws IllegalArgumentException if the limit is less than 1, or {@code from} is not a cursor
   */
  ChildPage children(@Nullable String from, int limit);

  /** {@return an unordered stream of {@link #children()}, read one page at a time} */
  Stream<ChildInfo> streamChildren();

  /**
   * {@return the number of children that {@link #children()} lists} The cost grows with the number
   * of children.
   */
  long countChildren();

  /** {@return an immutable snapshot of the names of the children that run on this node} */
  Set<String> localChildren();

  /**
   * Returns one page of the passivated children of the cluster, which {@link #children()} and {@link #find} omit. A child that stays passivated from the
   * first page to the last is on exactly one page.
   *
   * @param from {@link PassivatedPage#next} of the previous page; null for the first page
   * @param limit the maximum size of the page, at least 1
   * @return a page
   * @throws IllegalArgumentException if the limit is less than 1, or {@code from} is not a cursor
   */
  PassivatedPage passivatedChildren(@Nullable String from, int limit);

  /**
   * Returns the number of passivated children in the cluster.
   *
   * @return the number; the cost grows with the number of all children
   */
  long countPassivatedChildren();

  // Locate a child

  /**
   * Returns the node that runs a child, as last published by that node.
   *
   * @param name the child's name
   * @return the node; empty if no current member runs the child
   */
  Optional<ClusterNode> whereIs(String name);

  /**
   * Returns the node that is responsible for a name, whether or not the child exists. This is the
   * holder of the segment selected by the name's hash or {@link Constraint}. For an
   * {@link Supervised#everyNode() everyNode} child, {@code bean@node}, it is that node.
   *
   * @param name the child's name
   * @return the node; empty during a handoff or failover
   */
  Optional<ClusterNode> nodeFor(String name);

  /**
   * Returns the result of {@link #nodeFor} together with whether it is authoritative.
   *
   * @param name the child's name
   * @return the responsibility; empty during a handoff or failover
   */
  Optional<Responsibility> responsibleFor(String name);

  /**
   * Checks whether this node is responsible for a name, which is equivalent to comparing
   * {@link #nodeFor} with {@link #localNode}.
   *
   * @param name the child's name
   * @return true if this node owns the name's segment
   */
  boolean isMine(String name);

  /**
   * Explains the placement of a child.
   *
   * @param name the child's name; the child need not exist
   * @return the explanation
   * @throws IllegalStateException if the node has not joined yet
   */
  Explanation explain(String name);

  // Query the membership

  /** {@return an immutable list of the cluster members, including this node, oldest first} */
  List<ClusterNode> nodes();

  /**
   * {@return the local node}
   *
   * @throws IllegalStateException if the node has not joined yet
   */
  ClusterNode localNode();

  /**
   * Tells whether a former member has left or failed. It is meant for observers of {@link io.supervised.event.NodeDown}, reads local memory,
   * and covers the last 1,000 departures since this node joined.
   *
   * <pre>{@code
   * void down(@Observes @NodeDown ClusterNode node) {
   *   if (supervisor.departureOf(node) == Departure.FAILED) {
   *     alarms.raise(node.name() + " has failed");
   *   }
   * }
   * }</pre>
   *
   * @param node an incarnation of a node, as in the event
   * @return {@link Departure#UNKNOWN} unless this node is running and has learned how that one departed
   */
  Departure departureOf(ClusterNode node);

  /**
   * Checks whether this node holds a lease from a quorum of the cluster. Only then may it run
   * children, and only then is its view current apart from the replication delay.
   *
   * @return true if this node has quorum; false also before it has joined and after it has left
   */
  boolean hasQuorum();

  // Drain and rebalance nodes

  /**
   * Moves all movable children off this node, for all supervisors on it.
   * {@code supervised.rebalance.max-concurrent} and {@code supervised.rebalance.pause} throttle the
   * moves, and calls wait for them. A graceful shutdown drains the node first, for at most
   * {@code supervised.shutdown.drain-timeout}. Suspending the application server does not, so call
   * this method before suspending it.
   *
   * <p>The node remains a voting member and can still call all children, but accepts no children
   * until {@link #resume} or a restart. Children that no other node may run, such as {@code onlyOn}
   * and {@code everyNode} children, keep running here. If all other nodes leave or are drained too,
   * this node runs children again.
   *
   * <p>The stage fails with {@link NotExecutedException} if:
   *
   * <ul>
   *   <li>no other member can accept children, initially or later; the node then continues
   *       undrained;
   *   <li>the state of a child cannot be saved;
   *   <li>{@link #resume} is called during the drain;
   *   <li>the node has not joined or is leaving.
   * </ul>
   *
   * <p>If all other members are drained, this method waits for up to a second, because one of them may have just resumed.
   *
   * @return a stage that completes on a supervisor thread once all movable children have moved; a
   *     repeated drain shares the outcome of the first
   */
  CompletionStage<Void> drain();

  /**
   * Cancels a running or completed {@link #drain}. This node receives its share of the children
   * again, without waiting for {@code supervised.rebalance.delay}. Does nothing if the node is not
   * drained.
   *
   * @throws IllegalStateException if the node has not joined yet
   */
  void resume();

  /**
   * Returns the pending moves and their reasons, as a dry run of {@link #rebalance}. They happen
   * once the rate limits allow and the children are idle. Children whose segment is already being
   * handed off, or whose bean disables {@link Supervised#rebalance()}, are omitted. The plan
   * reflects this node's view, which can lag behind the leader's.
   *
   * @return an immutable list, sorted by child name; empty if no move is pending or the node has
   *     not joined
   */
  List<PlannedMove> planRebalance();

  /**
   * Starts rebalancing for the current members without waiting for
   * {@code supervised.rebalance.delay}. The other limits still apply. This method does not wait for
   * the moves. The request is sent once, so it may have to be repeated if the leader fails at that
   * moment.
   *
   * @return the result of {@link #planRebalance} at the time of the request
   */
  List<PlannedMove> rebalance();

  // Support libraries

  /**
   * Returns the activation whose method, timer, work loop or life-cycle callback runs on the calling thread. It is meant for libraries;
   * a child injects {@link ChildContext}.
   *
   * @return the activation; empty on other threads, including those that a child hands work to
   */
  Optional<ChildActivation> currentActivation();

  /** {@return the local node, for a library} This method requires no running node. */
  LibraryNode libraryNode();

  /**
   * Returns the codec for the values that a library stores for a bean. Using it requires a running node.
   *
   * @param bean a supervised class, among whose types the codec looks for a moved or renamed class
   * @return the codec
   */
  ValueCodec codec(Class<?> bean);

  /**
   * Returns the outbox through which a library joins JTA transactions, without any remote call.
   *
   * @param receiver the name of the library's {@link io.supervised.spi.OutboxReceiver}
   * @return the outbox
   */
  Outbox outbox(String receiver);

  /** {@return the entity classes of this node by the names of their types, for a library} It covers all modules of an EAR. */
  Map<String, Class<?>> entityTypes();

  /** {@return whether this thread runs a {@link UnitOfWork}, which its blocking calls to entities join} */
  boolean isInUnitOfWork();

  /** {@return the node's classification of exceptions, for a library} Using it requires no running node. */
  Failures failures();

  /**
   * Checks the user of this thread as a call would, for a library that answers without one. It uses the annotations on
   * this node.
   *
   * @param bean a supervised class
   * @param method one of its methods
   * @throws CallDeniedException if the user may not call that method
   */
  void checkRoles(Class<?> bean, Method method);
}
