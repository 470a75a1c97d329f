package io.supervised;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Specifies a child for {@link Supervisor#startChild}: its bean, name, arguments, restart policy
 * and placement.
 *
 * <pre>{@code
 * ChildSpec<Cart> spec = ChildSpec.of(Cart.class).named("cart-42").argument("EUR").build();
 * }</pre>
 *
 * <p>The name is fixed when the specification is built, so starting it twice starts one child.
 * Specifications are equal if all their properties are equal; arrays are compared by content.
 * Immutable, and thread-safe if the arguments are.
 *
 * @param <T> the type through which the child is called
 */
public final class ChildSpec<T> {

  private final Class<T> type;
  private final String name;
  private final List<Object> arguments;
  private final Optional<Restart> restart;
  private final Optional<RestartLimit> restartLimit;
  private final Optional<Duration> shutdownTimeout;
  private final Optional<Constraint> constraint;

  private ChildSpec(Builder<T> built) {
    this.type = built.type;
    this.name = built.name == null ? generated(built.type) : built.name;
    this.arguments = List.copyOf(built.arguments);
    this.restart = Optional.ofNullable(built.restart);
    this.restartLimit = Optional.ofNullable(built.restartLimit);
    this.shutdownTimeout = Optional.ofNullable(built.shutdownTimeout);
    this.constraint = Optional.ofNullable(built.constraint);
  }

  /**
   * Creates a builder.
   *
   * @param <T> the type through which the child is called
   * @param type the class of a supervised bean, or an interface that exactly one supervised bean
   *     implements, regardless of {@link Supervised#autoStart()}
   * @return a new builder
   * @throws IllegalArgumentException if the type is null
   */
  public static <T> Builder<T> of(Class<T> type) {
    return new Builder<>(SpecRules.given(type, "type of a child"));
  }

  private static String generated(Class<?> type) {
    String simple = type.getSimpleName();
    String prefix = simple.isEmpty()
        ? "child"
        : simple.substring(0, 1).toLowerCase(Locale.ROOT) + simple.substring(1);
    return prefix + "-" + UUID.randomUUID();
  }

  /** {@return the bean class or interface through which the child is called} */
  public Class<T> type() {
    return type;
  }

  /** {@return the specified or generated name of the child} */
  public String name() {
    return name;
  }

  /**
   * {@return the immutable list of arguments that the child reads from
   * {@link ChildContext#arguments()}}
   */
  public List<Object> arguments() {
    return arguments;
  }

  /** {@return the restart policy, or empty to use that of the bean} */
  public Optional<Restart> restart() {
    return restart;
  }

  /** {@return the restart limit, or empty to use that of the bean} */
  public Optional<RestartLimit> restartLimit() {
    return restartLimit;
  }

  /** {@return the shutdown timeout, or empty to use that of the bean} */
  public Optional<Duration> shutdownTimeout() {
    return shutdownTimeout;
  }

  /** {@return the placement constraint, or empty if the child may run on any node} */
  public Optional<Constraint> constraint() {
    return constraint;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ChildSpec<?> spec
        && type == spec.type
        && name.equals(spec.name)
        && Arrays.deepEquals(arguments.toArray(), spec.arguments.toArray())
        && restart.equals(spec.restart)
        && restartLimit.equals(spec.restartLimit)
        && shutdownTimeout.equals(spec.shutdownTimeout)
        && constraint.equals(spec.constraint);
  }

  @Override
  public int hashCode() {
    return Objects.hash(
        type,
        name,
        Arrays.deepHashCode(arguments.toArray()),
        restart,
        restartLimit,
        shutdownTimeout,
        constraint);
  }

  @Override
  public String toString() {
    return "child '" + name + "' of " + type.getName() + ", " + arguments.size() + " arguments"
        + restart.map(rule -> ", " + rule).orElse("")
        + restartLimit.map(limit -> ", " + limit).orElse("")
        + shutdownTimeout.map(limit -> ", stops within " + limit).orElse("")
        + constraint.map(where -> ", " + where).orElse("");
  }

  /**
   * Builds a {@link ChildSpec}. At most one kind of placement constraint can be set. Not
   * thread-safe.
   *
   * @param <T> the type through which the child is called
   */
  public static final class Builder<T> {

    private final Class<T> type;
    private final List<Object> arguments = new ArrayList<>();
    private @Nullable String name;
    private @Nullable Restart restart;
    private @Nullable RestartLimit restartLimit;
    private @Nullable Duration shutdownTimeout;
    private @Nullable Constraint constraint;

    private Builder(Class<T> type) {
      this.type = type;
    }

    /**
     * Sets the name of the child. Default: the simple name of the type with a lower-case first
     * letter, a hyphen and a random UUID.
     *
     * @param name unique within the supervisor; 1 to 500 characters, without control characters or
     *     unpaired surrogates
     * @return this builder
     * @throws IllegalArgumentException if the name is invalid
     */
    public Builder<T> named(String name) {
      this.name = SpecRules.childName(name);
      return this;
    }

    /**
     * Adds an argument, which the child reads from {@link ChildContext#arguments()}. It is
     * serialized like a call argument. Its class
     * must be a JDK value type, appear in a signature of a supervised bean, or match
     * {@code supervised.serialization.allow}.
     *
     * @param argument not null; use {@link Optional} for a value that may be absent
     * @return this builder
     * @throws IllegalArgumentException if the argument is null
     */
    public Builder<T> argument(Object argument) {
      arguments.add(SpecRules.argument(argument, arguments.size() + 1));
      return this;
    }

    /**
     * Sets the restart policy. Default: {@link Supervised#restart()} of the bean.
     *
     * @param restart the policy
     * @return this builder
     * @throws IllegalArgumentException if the policy is null
     */
    public Builder<T> restart(Restart restart) {
      this.restart = SpecRules.given(restart, "restart rule of a child");
      return this;
    }

    /**
     * Sets how many restarts are allowed before the child is given up. Default:
     * {@link Supervised#maxRestarts()} of the bean.
     *
     * @param maxRestarts 0 to 1000, or {@link Supervised#UNLIMITED}
     * @param window the period in which restarts are counted, 1 ms to 1 day
     * @return this builder
     * @throws IllegalArgumentException if the number or the window is out of range
     */
    public Builder<T> maxRestarts(int maxRestarts, Duration window) {
      this.restartLimit = new RestartLimit(maxRestarts, window);
      return this;
    }

    /**
     * Limits the total time for the running call, the work loop and {@code @PreDestroy} to finish
     * when a child stops. On timeout the supervisor interrupts its threads, abandons them 500 ms
     * later, invokes {@code @PreDestroy} if that has not run, and treats the child as stopped. Default: {@link Supervised#shutdownTimeout()} of the
     * bean.
     *
     * @param limit positive, at most 365 days
     * @return this builder
     * @throws IllegalArgumentException if the limit is null or out of range
     */
    public Builder<T> shutdownTimeout(Duration limit) {
      this.shutdownTimeout = SpecRules.stopTime(limit);
      return this;
    }

    /**
     * Sets a preferred node. The child runs there while that node is a member, fails over when it
     * leaves, and moves back when it rejoins.
     *
     * @param node the node name, which need not be a current member; 1 to 200 of the characters
     *     {@code A-Z a-z 0-9 . _ -}
     * @return this builder
     * @throws IllegalArgumentException if the name is invalid or another constraint is already set
     */
    public Builder<T> onNode(String node) {
      return constrained(new Constraint.OnNode(SpecRules.node(node)));
    }

    /**
     * Restricts the child to one node. While that node is not a member, the child does not run and
     * calls wait until their deadlines.
     *
     * @param node the node name, which need not be a current member; 1 to 200 of the characters
     *     {@code A-Z a-z 0-9 . _ -}
     * @return this builder
     * @throws IllegalArgumentException if the name is invalid or another constraint is already set
     */
    public Builder<T> onlyOn(String node) {
      return constrained(new Constraint.OnlyOn(SpecRules.node(node)));
    }

    /**
     * Restricts the child to nodes with a label. If called repeatedly, a node must have all the
     * labels.
     *
     * @param label a value of {@code supervised.node.labels}; 1 to 200 of the characters
     *     {@code A-Z a-z 0-9 . _ -}
     * @return this builder
     * @throws IllegalArgumentException if the label is invalid, there are more than 100 labels, or
     *     another constraint is already set
     */
    public Builder<T> withLabel(String label) {
      Set<String> labels = new HashSet<>();
      labels.add(SpecRules.label(label));
      if (constraint instanceof Constraint.WithLabels more) {
        labels.addAll(more.labels());
        constraint = null;
      }
      if (labels.size() > SpecRules.MOST_LABELS) {
        throw SpecRules.tooManyLabels();
      }
      return constrained(new Constraint.WithLabels(labels));
    }

    /**
     * Colocates the child with another child, whose placement constraint it inherits.
     *
     * @param child the name of a child that has already been started or is declared by a bean
     * @return this builder
     * @throws IllegalArgumentException if the name is invalid or another constraint is already set
     */
    public Builder<T> nearTo(String child) {
      return constrained(new Constraint.NearTo(SpecRules.childName(child)));
    }

    private Builder<T> constrained(Constraint given) {
      if (constraint != null) {
        throw SpecRules.secondConstraint(constraint, given);
      }
      constraint = given;
      return this;
    }

    /**
     * Builds the specification. If no name was set, each invocation generates a new one.
     *
     * @return the specification
     */
    public ChildSpec<T> build() {
      return new ChildSpec<>(this);
    }
  }
}
