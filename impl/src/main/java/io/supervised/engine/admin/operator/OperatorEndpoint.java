package io.supervised.engine.admin.operator;

import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.mailbox.Callee;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.mailbox.Refusal;
import io.supervised.engine.operator.NodeOperator;
import io.supervised.engine.segment.Registrar;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Receives the calls to a registrar's name: it executes those of {@link NodeOperator}, and passes the others on.
 *
 * @param nonBlocking runs the requests that return a stage, so that blocked callbacks of the application cannot delay a report
 * @param leased whether this node may write; otherwise it refuses those requests, so that a backup cannot take its states for saved
 */
public record OperatorEndpoint(
    Callee registrar,
    LocalOperator operator,
    Executor blocking,
    Executor nonBlocking,
    BooleanSupplier leased)
    implements Callee, Instance {

  private interface CallableTypes extends Registrar, NodeOperator {}

  private static final SupervisedBean BEAN =
      SupervisedBean.of("registrar", CallableTypes.class, context -> {
        throw new IllegalStateException("a registrar is created with its segment");
      });

  @Override
  public SupervisedBean bean() {
    return BEAN;
  }

  @Override
  public void enqueue(Delivery call) {
    Method method = call.method().orElse(null);
    if (method == null || method.getDeclaringClass() != NodeOperator.class) {
      registrar.enqueue(call);
    } else if (method.getReturnType() != CompletionStage.class) {
      blocking.execute(() -> call.perform(this));
    } else if (leased.getAsBoolean()) {
      nonBlocking.execute(() -> call.perform(this));
    } else {
      call.refuse(Refusal.NO_LEASE);
    }
  }

  @Override
  public boolean performNow(Delivery call) {
    return false;
  }

  @Override
  public @Nullable Object invoke(Method method, @Nullable Object[] arguments)
      throws IllegalAccessException, InvocationTargetException {
    return method.invoke(operator, arguments);
  }

  @Override
  public void destroy() {
    throw new IllegalStateException("the operator ends with its node");
  }
}
