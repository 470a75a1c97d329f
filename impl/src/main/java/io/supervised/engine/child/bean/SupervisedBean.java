package io.supervised.engine.child.bean;

import io.supervised.Run;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.child.state.StateRules;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A bean whose instances the supervisor runs.
 *
 * @param name unique in the cluster
 * @param instances how many children it has, at least 1
 * @param everyNode whether each node has one of its own instead
 * @param autoStart whether they start with the cluster
 * @param policy how they are supervised
 * @param timers their methods with a fixed delay
 * @param crons their methods with a cron schedule
 * @param state the rules for the state that outlives their instances, if they have any
 * @param timeLimits those of their background work
 */
public record SupervisedBean(
    String name,
    Class<?> type,
    int instances,
    boolean everyNode,
    boolean autoStart,
    InstanceFactory factory,
    BeanPolicy policy,
    List<TimedMethod> timers,
    List<CronMethod> crons,
    Optional<StateRules> state,
    TimeLimits timeLimits) {

  public SupervisedBean {
    timers = List.copyOf(timers);
    crons = List.copyOf(crons);
  }

  /** Creates a bean with the default policy. */
  public SupervisedBean(
      String name,
      Class<?> type,
      int instances,
      boolean everyNode,
      boolean autoStart,
      InstanceFactory factory) {
    this(
        name,
        type,
        instances,
        everyNode,
        autoStart,
        factory,
        BeanPolicy.DEFAULT,
        TimedMethod.of(type),
        List.of(),
        Optional.empty(),
        TimeLimits.NONE);
  }

  /** A bean with one child that starts with the cluster. */
  public static SupervisedBean of(String name, Class<?> type, InstanceFactory factory) {
    return new SupervisedBean(name, type, 1, false, true, factory);
  }

  /** The same bean with other schedules, and their time limits. */
  public SupervisedBean withSchedules(
      List<TimedMethod> timers, List<CronMethod> crons, TimeLimits limits) {
    return new SupervisedBean(
        name, type, instances, everyNode, autoStart, factory, policy, timers, crons, state, limits);
  }

  public boolean isScheduled(Method method) {
    return Stream.concat(
            timers.stream().map(TimedMethod::method), crons.stream().map(CronMethod::method))
        .anyMatch(method::equals);
  }

  /** The same bean with another instance factory. */
  public SupervisedBean withFactory(InstanceFactory other) {
    return new SupervisedBean(
        name,
        type,
        instances,
        everyNode,
        autoStart,
        other,
        policy,
        timers,
        crons,
        state,
        timeLimits);
  }

  /**
   * The names of its children, by index: the bean name, or {@code name-0 … name-(n-1)}. Does not apply to an
   * {@code everyNode} bean.
   */
  public List<String> childNames() {
    return instances == 1
        ? List.of(name)
        : IntStream.range(0, instances).mapToObj(index -> name + "-" + index).toList();
  }

  /** The method that is the bean's work loop, if it has one; accessible, whatever its visibility. */
  public Optional<Method> workLoop() {
    Optional<Method> loop = Declarations.typesOf(type).stream()
        .flatMap(declaring -> Stream.of(declaring.getDeclaredMethods()))
        .filter(method -> method.isAnnotationPresent(Run.class))
        .findFirst();
    loop.ifPresent(method -> method.setAccessible(true));
    return loop;
  }

  /** Whether its children work without being called. */
  public boolean hasOwnWork() {
    return workLoop().isPresent() || !crons.isEmpty() || !timers.isEmpty();
  }

  public boolean passivates() {
    return policy.onDemand().filter(OnDemand::passivates).isPresent();
  }

  /** Whether a call starts an absent child with this name, as it is known within its supervisor. */
  public boolean startsOnDemand(String child) {
    OnDemand demand = policy.onDemand().orElse(null);
    return (entity().isPresent() && entity().get().hasPlainName(child))
        || (demand != null && demand.names().matcher(child).matches());
  }

  public boolean hasTransactionalState() {
    return state.isPresent() && state.get().isTransactional();
  }

  /** The type whose entities its children are, if any. */
  public Optional<EntityType> entity() {
    return policy.onDemand().flatMap(OnDemand::entity);
  }

  /** How long its entities may be idle before they are deleted; empty for no limit. */
  public Optional<Duration> expiry() {
    return policy.onDemand().flatMap(OnDemand::expiry);
  }
}
