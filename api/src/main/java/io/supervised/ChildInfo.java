package io.supervised;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The status of a child, as last published by its node. It may already be stale when it is read.
 * Immutable. Equality ignores {@link #spec()}.
 *
 * <p>Applications get instances from {@link Supervisor#find} and {@link Supervisor#children()}. The
 * constructor and the methods that are marked as internal are public only so that the implementation
 * can build them.
 */
public final class ChildInfo {

  private final String name;
  private final String bean;
  private final ChildState state;
  private final ClusterNode node;
  private final Token token;
  private final long restarts;
  private final Instant since;
  private final String reason;
  private final Supplier<Optional<ChildSpec<?>>> spec;

  /**
   * <b>Internal:</b> creates a status without a specification or failure reason.
   *
   * @param name the child's name
   * @param bean the name of its bean
   * @param state its lifecycle state
   * @param node the node that runs it
   * @param token the fencing token of the activation
   * @param restarts the number of automatic restarts
   * @param since when it entered this state
   */
  public ChildInfo(
      String name,
      String bean,
      ChildState state,
      ClusterNode node,
      Token token,
      long restarts,
      Instant since) {
    this(name, bean, state, node, token, restarts, since, "", Optional::empty);
  }

  private ChildInfo(
      String name,
      String bean,
      ChildState state,
      ClusterNode node,
      Token token,
      long restarts,
      Instant since,
      String reason,
      Supplier<Optional<ChildSpec<?>>> spec) {
    this.name = name;
    this.bean = bean;
    this.state = state;
    this.node = node;
    this.token = token;
    this.restarts = restarts;
    this.since = since;
    this.reason = reason;
    this.spec = spec;
  }

  /** {@return the name of the child} */
  public String name() {
    return name;
  }

  /** {@return the name of the child's bean} */
  public String bean() {
    return bean;
  }

  /** {@return the lifecycle state} */
  public ChildState state() {
    return state;
  }

  /**
   * {@return the node that runs the child} For a {@link ChildState#MOVING} child, this is the node
   * where it last ran or is waiting to start.
   */
  public ClusterNode node() {
    return node;
  }

  /**
   * {@return the fencing token of the current activation} If the child is not running, this is the
   * token of its last activation, or of its pending first one.
   */
  public Token token() {
    return token;
  }

  /** {@return the number of automatic restarts, counted across all nodes} */
  public long restarts() {
    return restarts;
  }

  /** {@return when the child entered this state, by the wall clock of its node} */
  public Instant since() {
    return since;
  }

  /**
   * Returns why the child last crashed or was given up since it was last started explicitly, or why
   * it cannot be placed.
   *
   * @return the class and message of the exception (at most 500 characters), or a note such as that
   *     the work loop returned; empty if there is none
   */
  public Optional<String> reason() {
    return reason.isEmpty() ? Optional.empty() : Optional.of(reason);
  }

  /**
   * Returns the specification, like {@link Supervisor#specOf}. Each invocation deserializes new
   * copies of the arguments.
   *
   * @return the specification, typed by the bean class; empty if this node lacks the bean
   * @throws SerializationException if an argument cannot be deserialized on this node
   */
  public Optional<ChildSpec<?>> spec() {
    return spec.get();
  }

  /**
   * <b>Internal:</b> returns a copy with a different state.
   *
   * @param other the state
   * @return the copy
   */
  public ChildInfo in(ChildState other) {
    return new ChildInfo(name, bean, other, node, token, restarts, since, reason, spec);
  }

  /**
   * <b>Internal:</b> returns a copy with a different {@link #reason()}.
   *
   * @param text the reason, or the empty string for none
   * @return the copy
   */
  public ChildInfo because(String text) {
    return new ChildInfo(name, bean, state, node, token, restarts, since, text, spec);
  }

  /**
   * <b>Internal:</b> returns a copy with a different name.
   *
   * @param other the name
   * @return the copy
   */
  public ChildInfo named(String other) {
    return new ChildInfo(other, bean, state, node, token, restarts, since, reason, spec);
  }

  /**
   * <b>Internal:</b> returns a copy with a specification.
   *
   * @param from invoked each time {@link #spec()} is called
   * @return the copy
   */
  public ChildInfo startedFrom(Supplier<Optional<ChildSpec<?>>> from) {
    return new ChildInfo(name, bean, state, node, token, restarts, since, reason, from);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ChildInfo info
        && name.equals(info.name)
        && bean.equals(info.bean)
        && state == info.state
        && node.equals(info.node)
        && token.equals(info.token)
        && restarts == info.restarts
        && since.equals(info.since)
        && reason.equals(info.reason);
  }

  @Override
  public int hashCode() {
    return Objects.hash(name, bean, state, node, token, restarts, since, reason);
  }

  @Override
  public String toString() {
    return "child '" + name + "' of bean '" + bean + "', " + state + " on " + node + " with "
        + token + " since " + since + ", " + restarts + " restarts"
        + (reason.isEmpty() ? "" : ": " + reason);
  }
}
