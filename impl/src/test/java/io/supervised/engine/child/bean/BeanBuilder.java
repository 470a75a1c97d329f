package io.supervised.engine.child.bean;

import io.supervised.engine.child.state.StateRules;
import java.util.List;
import java.util.Optional;

/** Derives the bean of a test from a simpler one. */
public final class BeanBuilder {

  private SupervisedBean base;
  private int instances;
  private BeanPolicy policy;
  private Optional<StateRules> state;

  private BeanBuilder(SupervisedBean base) {
    this.base = base;
    this.instances = base.instances();
    this.policy = base.policy();
    this.state = base.state();
  }

  public static BeanBuilder from(SupervisedBean base) {
    return new BeanBuilder(base);
  }

  public BeanBuilder withInstances(int count) {
    instances = count;
    return this;
  }

  public BeanBuilder withPolicy(BeanPolicy other) {
    policy = other;
    return this;
  }

  public BeanBuilder withState(StateRules rules) {
    state = Optional.of(rules);
    return this;
  }

  public BeanBuilder withCrons(List<CronMethod> crons) {
    return withSchedules(base.timers(), crons);
  }

  public BeanBuilder withSchedules(List<TimedMethod> timers, List<CronMethod> crons) {
    base = base.withSchedules(timers, crons, base.timeLimits());
    return this;
  }

  public BeanBuilder withTimeLimits(TimeLimits limits) {
    base = base.withSchedules(base.timers(), base.crons(), limits);
    return this;
  }

  public SupervisedBean build() {
    return new SupervisedBean(
        base.name(),
        base.type(),
        instances,
        base.everyNode(),
        base.autoStart(),
        base.factory(),
        policy,
        base.timers(),
        base.crons(),
        state,
        base.timeLimits());
  }
}
