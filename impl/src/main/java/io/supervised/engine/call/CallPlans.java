package io.supervised.engine.call;

import io.supervised.engine.base.stub.BeanAnnotations;
import io.supervised.engine.call.contract.MethodContract;
import io.supervised.engine.call.log.CallLog;
import io.supervised.engine.child.commit.CallMode;
import io.supervised.engine.child.ledger.CallIdentity;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Knows what the annotations of each called method mean for its callers. Thread-safe. */
public final class CallPlans {

  private final List<Class<?>> beans;
  private final Duration deadline;
  private final Map<Called, CallPlan> plans = new ConcurrentHashMap<>();
  private final Map<Called, CallMode> modes = new ConcurrentHashMap<>();
  private final Map<CallPlan, String> contracts = new ConcurrentHashMap<>();

  /** A method, and the type through which it is called. */
  private record Called(Class<?> type, Method method) {}

  CallPlans(List<Class<?>> beans, Duration deadline) {
    this.beans = beans;
    this.deadline = deadline;
  }

  /** The plan of a method that is called through the given type; its annotations are read once. */
  CallPlan of(Class<?> type, Method method) {
    Called called = new Called(type, method);
    CallPlan known = plans.get(called); // takes no lock
    return known != null
        ? known
        : plans.computeIfAbsent(
            called, first -> CallPlan.of(type, CallPlan.beanOf(beans, type), method));
  }

  /** The text of a {@link MethodContract}; empty if the plan has no method, as that of a message. */
  String contractOf(CallPlan plan) {
    return contracts.computeIfAbsent(
        plan,
        first -> plans.entrySet().stream()
            .filter(each -> each.getValue().copying().equals(plan.copying()))
            .findAny()
            .map(each -> MethodContract.expectedOf(beans, each.getKey().type(), plan.key()))
            .orElse(""));
  }

  /** The mode of a method that is called through the given type. */
  public CallMode modeOf(Class<?> type, Method method) {
    return modes.computeIfAbsent(
        new Called(type, method), first -> CallMode.of(CallPlan.beanOf(beans, type), method));
  }

  Duration timeoutOf(CallPlan plan, @Nullable Duration within) {
    if (within != null) {
      return within;
    }
    Duration declared = plan.deadline();
    return declared == null ? deadline : declared;
  }

  /** The key of the reference, or else the one among the arguments, which must not be null. */
  @Nullable
  CallIdentity keyOf(OutgoingCall call) {
    CallIdentity key = call.headers().identity();
    CallPlan plan = call.plan();
    if (key != null || plan.keyParameter() == KeyParameters.NONE) {
      return key;
    }
    Object given = call.arguments()[plan.keyParameter()];
    if (given == null) {
      throw CallLog.LOG.nullKey(plan.name());
    }
    return CallIdentity.Keyed.of(given.toString());
  }

  /** Whether a class is annotated as a supervised bean, but is not deployed as one. */
  boolean isUndiscovered(Class<?> type) {
    return BeanAnnotations.definition(type).isPresent()
        && beans.stream().noneMatch(type::isAssignableFrom);
  }

  /** The declared deadline of a method, or else the configured one. */
  public long deadlineNanos(Class<?> type, Method method) {
    return CallOptions.nanos(timeoutOf(of(type, method), null));
  }
}
