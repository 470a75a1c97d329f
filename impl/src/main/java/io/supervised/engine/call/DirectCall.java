package io.supervised.engine.call;

import io.supervised.Caller;
import io.supervised.ClusterNode;
import io.supervised.engine.call.BeanMethods.Target;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.mailbox.CallChains;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.mailbox.Refusal;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A call to a local child that runs on the caller's thread. Not thread-safe: it is confined to that thread. */
final class DirectCall implements Delivery {

  private final String child;
  private final CallPlan plan;
  private final Target target;
  private final @Nullable Object[] arguments;
  private final List<String> chain;
  private final Class<?> bean;
  private final List<String> context;
  private final LocalCallContext local;
  private @Nullable Outcome outcome;
  private boolean changesOthers;

  /** Captures the context of this thread, and copies the arguments. */
  DirectCall(
      OutgoingCall call, Class<?> bean, Target target, List<String> chain, LocalCallContext local) {
    this.child = call.child();
    this.plan = call.plan();
    this.bean = bean;
    this.target = target;
    this.chain = chain;
    this.local = local;
    this.context = local.propagation().capture(child, true);
    this.arguments = plan.localArguments(local.codec(), call.arguments());
  }

  @Override
  public Optional<Method> method() {
    return Optional.of(target.method());
  }

  @Override
  public boolean isDirect() {
    return true;
  }

  @Override
  public boolean isConcurrent() {
    return target.concurrent();
  }

  @Override
  public void perform(Instance instance) {
    CallChains.Link before =
        local.chains().enter(chain, child, isConcurrent() ? this : child, DirectCall::sameNode);
    try {
      Object result = invoke(instance);
      // copied now: the next call may change what the child has returned
      outcome = local.outcomes().returnedHere(child, plan, result);
    } catch (InvocationTargetException failed) {
      outcome = local.outcomes().threwHere(child, plan, failed.getTargetException());
    } catch (IllegalAccessException | RuntimeException | Error failed) {
      outcome = local.outcomes().threwHere(child, plan, failed);
    } finally {
      local.chains().leave(before);
    }
  }

  private @Nullable Object invoke(Instance instance)
      throws IllegalAccessException, InvocationTargetException {
    try (ContextPropagation.Scope scope =
        local.propagation().enter(bean, target.method(), context)) {
      return scope.run(() -> instance.invoke(target.method(), arguments));
    }
  }

  private static Caller sameNode(ClusterNode here) {
    return new Caller(here, Optional.empty());
  }

  @Override
  public void reportChangeOfOthers() {
    changesOthers = true;
  }

  @Override
  public void refuse(Refusal reason) {
    // the caller sees from the missing outcome that the call did not run
  }

  /** The outcome; null if the call has not run. */
  @Nullable
  Outcome outcome() {
    return changesOthers && outcome != null ? CallOutcomes.changingOthers(outcome) : outcome;
  }
}
