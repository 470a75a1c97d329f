package io.supervised.engine.admin.operator;

import io.supervised.engine.child.Callee;
import io.supervised.engine.child.Delivery;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.operator.NodeOperator;
import io.supervised.engine.segment.Registrar;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** Receives the calls to a registrar's name: it executes those of {@link NodeOperator}, which may block, and passes the others on. */
public record OperatorEndpoint(Callee registrar, LocalOperator operator)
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
    if (call.method()
        .filter(method -> method.getDeclaringClass() == NodeOperator.class)
        .isPresent()) {
      operator.executor().execute(() -> call.perform(this));
    } else {
      registrar.enqueue(call);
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
