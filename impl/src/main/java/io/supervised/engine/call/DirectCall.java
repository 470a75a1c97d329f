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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A call to a local child that runs on the caller's thread. Not thread-safe: it is confined to that thread. */
final class DirectCall implements Delivery {

  private final String child;
  private final CallPlan plan;
  private final Target target;
  private final @Nullable Object[] arguments;
  private final List<String> chain;
  private final Supplier<ContextPropagation.Scope> context;
  private final CallChains chains;
  private final CallOutcomes outcomes;
  private @Nullable Outcome outcome;

  DirectCall(
      String child,
      CallPlan plan,
      Target target,
      @Nullable Object[] arguments,
      List<String> chain,
      Supplier<ContextPropagation.Scope> context,
      CallChains chains,
      CallOutcomes outcomes) {
    this.child = child;
    this.plan = plan;
    this.target = target;
    this.arguments = arguments;
    this.chain = chain;
    this.context = context;
    this.chains = chains;
    this.outcomes = outcomes;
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
        chains.enter(chain, child, isConcurrent() ? this : child, DirectCall::sameNode);
    try {
      Object result = invoke(instance);
      // copied now: the next call may change what the child has returned
      outcome = plan.byReference() ? outcomes.shared(result) : outcomes.copied(child, result);
    } catch (InvocationTargetException failed) {
      outcome = thrown(failed.getTargetException());
    } catch (IllegalAccessException | RuntimeException | Error failed) {
      outcome = thrown(failed);
    } finally {
      chains.leave(before);
    }
  }

  private @Nullable Object invoke(Instance instance)
      throws IllegalAccessException, InvocationTargetException {
    try (ContextPropagation.Scope scope = context.get()) {
      return scope.run(() -> instance.invoke(target.method(), arguments));
    }
  }

  private static Caller sameNode(ClusterNode here) {
    return new Caller(here, Optional.empty());
  }

  private Outcome thrown(Throwable thrown) {
    return plan.byReference() ? CallOutcomes.thrown(thrown) : outcomes.copied(child, thrown);
  }

  @Override
  public void refuse(Refusal reason) {
    // the caller sees from the missing outcome that the call did not run
  }

  /** The outcome; null if the call has not run. */
  @Nullable
  Outcome outcome() {
    return outcome;
  }
}
