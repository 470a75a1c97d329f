package io.supervised;

import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import jakarta.enterprise.inject.Stereotype;
import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Declares a bean whose instances, called children, each run on one node of the cluster. The
 * supervisor creates each child, restarts it after a crash, and fails it over when its node leaves
 * or fails. With the default attributes, the bean is a cluster singleton.
 *
 * <pre>{@code
 * @Supervised
 * public class ReportMailer {
 *   public void mail(String address) { ... }
 * }
 *
 * @Inject ReportMailer mailer;   // in any bean, on any node
 * }</pre>
 *
 * <p>On every node, the container injects a stub that routes calls to the child with the guarantees
 * described at {@link Child}. The constructor, injection and lifecycle callbacks of the real
 * instance run only on the child's node.
 *
 * <p>The class must be concrete and extensible. The following are definition errors, which are
 * reported together at deployment:
 *
 * <ul>
 *   <li>an interface, record, enum, or an abstract, sealed, final or inner class;
 *   <li>a non-private final instance method, or a public instance field;
 *   <li>a producer, a disposer, an explicit scope or an annotation that makes the class an EJB;
 *   <li>an observer method, unless it is a synchronous observer of a
 *       {@linkplain io.supervised.event cluster event} and has no other parameter.
 * </ul>
 *
 * <p>The bean is no EJB, so only {@code @Transactional} gives its methods a container-managed
 * transaction. The deployment fails for each EJB annotation that has no effect and can give a wrong
 * result, and names its replacement.
 *
 * <p>Durations are written with a unit ({@code 5s}) or in ISO-8601 ({@code PT5S}). The annotation
 * can also be applied through a stereotype. Subclasses do not inherit it.
 *
 * <p>An enabled {@code @Alternative} replaces the bean, which then has no children. A supervised alternative has its
 * own {@link #name()}, unless it is given that of the original.
 */
@Stereotype
@Documented
@Retention(RUNTIME)
@Target(TYPE)
public @interface Supervised {

  /** Value of {@link #maxRestarts()} that allows any number of restarts. */
  int UNLIMITED = -1;

  /**
   * Value of {@link #maxRestarts()} that defers to {@code supervised.defaults.max-restarts}. If
   * that key is not set, the limit is 3 for a bean with a non-default {@link #restartWindow()}, and
   * {@link #UNLIMITED} otherwise.
   */
  int AS_CONFIGURED = -2;

  /**
   * The name of the bean, unique in the cluster. Default: the simple class name with a lower-case
   * first letter.
   *
   * @return 1 to 200 of the characters {@code A-Z a-z 0-9 . _ -}, or the empty string for the
   *     default
   */
  String name() default "";

  /**
   * The number of children. A single child has the bean's name; several are named {@code name-0} to
   * {@code name-(n-1)} and are distributed over the nodes. Cannot be combined with
   * {@link #everyNode()}.
   *
   * <p>Default: 1. Configuration key: {@code supervised.bean.<name>.instances}.
   *
   * @return at least 1
   */
  int instances() default 1;

  /**
   * Whether each member runs its own child, named {@code name@node}. Such a child never moves or
   * fails over. If it ends by itself without being restarted, it runs again at the next start of its node.
   *
   * <p>Other nodes can call the child by its name. If another caller terminates it, it stays terminated.
   *
   * <p>Default: false. Configuration key: {@code supervised.bean.<name>.every-node}.
   *
   * @return true for one child per node
   */
  boolean everyNode() default false;

  /**
   * Whether the children start automatically with the cluster. If false, start them with
   * {@link Supervisor#startChild}.
   *
   * <p>Default: true. Configuration key: {@code supervised.bean.<name>.auto-start}.
   *
   * @return true to start with the cluster
   */
  boolean autoStart() default true;

  /**
   * Whether the first call to a name starts a child, without {@link Supervisor#startChild}.
   * Concurrent first calls from any nodes start one child and wait for it. No child starts with the
   * cluster, and after {@link Supervisor#terminateChild} the next call starts a new one. Cannot be
   * combined with {@link #everyNode()} or {@link #instances()}.
   *
   * <p>If a start fails, the waiting calls get {@link ActivationFailedException}, and only the next
   * call retries. A new child is then removed, and any other is passivated with its state.
   * The restart policy applies instead if there is a {@link #maxRestarts() limit}, or
   * if the child has a work loop or timers and was not started by a call.
   *
   * <p>Default: false.
   *
   * @return true to start children on their first call
   */
  boolean onDemand() default false;

  /**
   * The names that an {@link #onDemand()} child may have. A call to any other name throws
   * {@link NoSuchChildException} and starts nothing. Default: any name.
   *
   * @return a regular expression that must match the whole name, without the supervisor prefix
   */
  String names() default ".*";

  /**
   * The idle time after which an {@link #onDemand()} child is terminated and its state is deleted,
   * as by {@link Supervisor#terminateChild}. Calls, tasks and cron ticks reset the idle time, but {@link Every} does not. A call
   * that arrives during expiry starts a new child. A child does not expire while it retains an idempotency key, so it
   * stays active for at least {@link DeliveryPolicy#keyRetention()} after a keyed call.
   *
   * <p>Default: never. If set here, {@code supervised.bean.<name>.expire-after} overrides it.
   *
   * @return 1 second to 365 days, or the empty string for never
   */
  String expireAfter() default "";

  /**
   * The idle time after which an {@link #onDemand()} child is passivated. A scheduled task
   * postpones that. Its instance is destroyed, and the next call or due timer activates it with the same bean, specification
   * and state. With a store, a passivated child leaves the heap. It is listed only by
   * {@link Supervisor#passivatedChildren}. Requires {@link Keep} or {@link Stateful}, and cannot be
   * combined with {@link #expireAfter()}.
   *
   * <p>No call is lost in a passivation. A node stops an idle instance up to half a second late for each 10,000 active
   * children.
   *
   * <p>Default: never. If set here, {@code supervised.bean.<name>.passivate-after} overrides it.
   *
   * @return 1 second to 365 days, or the empty string for never
   */
  String passivateAfter() default "";

  /**
   * The maximum number of active {@link #onDemand()} children of this bean per node. Above it, the
   * node passivates the least recently used ones; see {@link #passivateAfter()}. This is a soft
   * limit: it is checked twice per second, and children that are busy or have a task stay active. Requires {@link Keep} or
   * {@link Stateful}, and cannot be combined with {@link #expireAfter()}.
   *
   * <p>A child whose reminder waits for a slot of {@link DeliveryPolicy#maxConcurrent()} counts as idle.
   *
   * <p>Default: no limit. If the bean uses passivation, {@code supervised.bean.<name>.max-active}
   * overrides it.
   *
   * @return at least 1
   */
  int maxActive() default Integer.MAX_VALUE;

  /**
   * Whether a child is restarted after a crash or a normal exit.
   *
   * <p>Default: {@link Restart#PERMANENT}. Configuration key:
   * {@code supervised.bean.<name>.restart}. {@link ChildSpec.Builder#restart} overrides both.
   *
   * @return the restart policy
   */
  Restart restart() default Restart.PERMANENT;

  /**
   * The maximum number of restarts of a child within {@link #restartWindow()}, counted across all
   * nodes. Crashes caused by calls count; node failures do not.
   *
   * <p>A child that exceeds the limit is given up: it stops running, {@link Supervisor#children}
   * shows the reason, calls fail immediately with {@link GivenUpException}, and
   * {@code @ChildGivenUp} is fired. It starts again on {@link Supervisor#restartChild} or when a
   * node joins. Children outside its {@link #group()} are not affected.
   *
   * <p>A start does not count if the node could not attempt it for lack of a lease, bean or thread. Nor does a failure
   * while the node shuts down, and a failure of {@code @PreDestroy} is only logged.
   *
   * <p>Default: {@link #AS_CONFIGURED}, which is unlimited unless configured otherwise.
   * Configuration key: {@code supervised.bean.<name>.max-restarts}.
   * {@link ChildSpec.Builder#maxRestarts} overrides both.
   *
   * @return 0 to 1000, {@link #UNLIMITED} or {@link #AS_CONFIGURED}
   */
  int maxRestarts() default AS_CONFIGURED;

  /**
   * The period in which {@link #maxRestarts()} is counted, by the wall clocks of the child's nodes.
   * A child that fails too slowly to reach the limit is never given up; it is restarted with
   * exponential backoff, up to {@code supervised.restart.backoff-max}. The node warns if the backoff
   * alone keeps failing starts from reaching the limit.
   *
   * <p>Default: 5 seconds. Configuration key: {@code supervised.bean.<name>.restart-window}.
   *
   * @return 1 ms to 1 day
   */
  String restartWindow() default "PT5S";

  /**
   * Limits the total time for the running call, the work loop and {@code @PreDestroy} to finish
   * when a child stops. On timeout the supervisor interrupts its threads, abandons them 500 ms
   * later, invokes {@code @PreDestroy} if that has not run, and treats the child as stopped. A work
   * loop is interrupted at once unless it is {@link Run#graceful()}, and so is all background work
   * when the node loses its quorum.
   *
   * <p>A call that runs on the thread of a local caller is not interrupted. The {@link Token} of an abandoned thread is
   * stale. If {@code @PreDestroy} runs after the timeout, it runs on another thread, possibly beside the abandoned one,
   * and delays the next instance by at most one second.
   *
   * <p>Default: {@code supervised.node.child-stop-timeout} (10 seconds). Configuration key:
   * {@code supervised.bean.<name>.shutdown-timeout}. {@link ChildSpec.Builder#shutdownTimeout}
   * overrides both.
   *
   * @return a positive duration of at most 365 days, or the empty string for the default
   */
  String shutdownTimeout() default "";

  /**
   * When a child may be moved for rebalancing, which follows a join, {@link Supervisor#resume()} or
   * {@link Supervisor#rebalance()}.
   *
   * <ul>
   *   <li>{@code when-idle} waits, without a time limit, until no call, asynchronous result or
   *       scheduled run is in progress.
   *   <li>A duration waits at most that long, then stops the child within
   *       {@link #shutdownTimeout()}. {@code PT0S} does not wait.
   *   <li>{@code never} excludes the child from rebalancing.
   * </ul>
   *
   * <p>A {@link Run} method does not delay a move; it is interrupted as on any stop. A node that
   * leaves or is drained hands off its children regardless of this setting.
   *
   * <p>Default: {@code when-idle}. Configuration key: {@code supervised.bean.<name>.rebalance}.
   *
   * @return {@code when-idle}, {@code never}, or a duration from zero to 365 days
   */
  String rebalance() default "when-idle";

  /**
   * The labels ({@code supervised.node.labels}) that a node must all have to run this bean's
   * children. While no member has them, the children keep their state and wait, calls wait until
   * their deadlines, and the cluster lists the problem {@code labels-unmatched}.
   *
   * <pre>{@code
   * @Supervised(requiredLabels = "gpu")
   * public class Renderer { ... }
   * }</pre>
   *
   * <p>Each element is a label, a comma-separated list of labels, or {@code off} for none. It may
   * contain the placeholders <code>${key}</code> and <code>${key:default}</code>. A later release
   * may add, change or remove labels, and the children then move with their state. Cannot be
   * combined with {@link #everyNode()} or {@link #onDemand()}.
   *
   * <p>The children of the bean spread over at most eight nodes, and together count as one of the 128
   * {@linkplain Constraint placements}. The constraint of a {@link ChildSpec} replaces the preferred labels, but never
   * the required ones. If the last node with the required labels is drained, it keeps the children.
   *
   * <p>Default: none. Configuration key: {@code supervised.bean.<name>.required-labels}.
   *
   * @return at most 100 labels, each of 1 to 200 of the characters {@code A-Z a-z 0-9 . _ -}
   */
  String[] requiredLabels() default {};

  /**
   * The labels of the nodes on which this bean's children should run. Among the nodes with the
   * {@link #requiredLabels()}, they run on those that have the most of these labels, even if that
   * is none. When a better node joins, they move to it as {@link #rebalance()} allows. The form and
   * the restrictions are those of {@link #requiredLabels()}.
   *
   * <p>Default: none. Configuration key: {@code supervised.bean.<name>.preferred-labels}.
   *
   * @return at most 100 labels
   */
  String[] preferredLabels() default {};

  /**
   * The supervision group of this bean's children, which can span nodes. Its children start in
   * {@link #order()}, each once its predecessors are active, and restart according to
   * {@link #strategy()}.
   *
   * <p>All restarts in the group within a child's {@link #restartWindow()} count towards that
   * child's {@link #maxRestarts()}. If the limit is exceeded, the whole group is given up;
   * {@link Supervisor#restartChild} on any of its children restarts it.
   *
   * <p>A group has at most 100 children, and cannot be combined with {@link #everyNode()} or
   * {@code autoStart = false}. Default: no group.
   *
   * <p>These further limits apply:
   *
   * <ul>
   *   <li>Children from {@link Supervisor#startChild} are not members.
   *   <li>A child without an eligible node keeps its successors from starting, but a terminated child does not.
   *   <li>A {@link Restart#TEMPORARY} child that the strategy affects is terminated.
   *   <li>Concurrent failures can cause a second restart, or exceed the limit by one.
   * </ul>
   *
   * @return 1 to 200 of the characters {@code A-Z a-z 0-9 . _ -}, or the empty string for no group
   */
  String group() default "";

  /**
   * Which children of the {@link #group()} restart when one fails. All beans of a group must use
   * the same strategy. Default: {@link Strategy#ONE_FOR_ONE}.
   *
   * @return the strategy
   */
  Strategy strategy() default Strategy.ONE_FOR_ONE;

  /**
   * The start order within the {@link #group()}. Lower values start first; ties are ordered by bean
   * name, then by child index. Default: 0.
   *
   * @return any integer
   */
  int order() default 0;

  /**
   * When the state of a bean with {@link Keep} or {@link Stateful} is replicated.
   *
   * <p>Default: {@link Durability#EACH_CALL}, unless {@code supervised.defaults.durability} names another. Configuration key:
   * {@code supervised.bean.<name>.durability}.
   *
   * @return the durability
   */
  Durability durability() default Durability.AS_CONFIGURED;

  /**
   * The replication interval for {@link Durability#EVERY}.
   *
   * <p>Default: 1 second. Configuration key: {@code supervised.bean.<name>.save-every}.
   *
   * @return 10 ms to 1 day
   */
  String saveEvery() default "PT1S";

  /**
   * The version of the state format. Increase it on an incompatible change;
   * a {@link Migration}, or else {@link Stateful#restore(Object, int)}, receives the version that
   * wrote a state. A state keeps its version until it changes. A bean never
   * receives a state of a higher version: the child waits for a node that supports it. Also
   * increase it when switching between {@link Keep} and {@link Stateful}, whose formats differ.
   * Default: 0.
   *
   * @return 0 or more
   */
  int stateVersion() default 0;

  /**
   * Unchecked exceptions, including their subclasses, that a called method may throw without
   * crashing the child. Callers on all nodes receive them with their original type, as if the
   * method declared them. Default: none.
   *
   * <p>Any other unchecked exception or {@code Error} is passed to the caller and crashes the
   * child; see {@link #restart()}. The following never crash it:
   *
   * <ul>
   *   <li>checked exceptions, {@link SupervisedException}, Jakarta Validation's
   *       {@code ConstraintViolationException} and MicroProfile's {@code FaultToleranceException};
   *   <li>exceptions propagated from a call to another child;
   *   <li>the failure of a returned {@code CompletionStage};
   *   <li>any {@code Exception} of an {@link Atomic} method.
   * </ul>
   *
   * @return classes of unchecked exceptions or errors
   */
  Class<? extends Throwable>[] keepOn() default {};
}
