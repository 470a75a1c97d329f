package io.supervised.cdi;

import io.supervised.cdi.log.ExtensionLog;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.base.stub.StubHandler;
import io.supervised.engine.call.CallRouter;
import io.supervised.engine.call.ChildReference;
import io.supervised.engine.child.bean.SupervisedBean;
import java.io.NotSerializableException;
import java.lang.reflect.Method;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Routes the calls of an injected stub to the bean's child, or to the local child of an {@code everyNode} bean. */
record BeanStub(SupervisedBean bean, Supplier<ClusterSupervisor> supervisor)
    implements StubHandler {

  @Override
  public @Nullable Object invoke(Method method, @Nullable Object[] arguments) throws Throwable {
    if (bean.entity().isPresent()) {
      throw ExtensionLog.LOG.whichEntity(bean.type().getSimpleName());
    } else if (bean.instances() > 1) {
      throw ExtensionLog.LOG.whichOne(bean.name(), bean.instances(), bean.type().getSimpleName());
    }
    ClusterSupervisor node = supervisor.get();
    CallRouter calls = node.calls(bean.name(), bean.type(), method);
    String child = bean.everyNode() ? bean.name() + "@" + node.localNode().name() : bean.name();
    return calls.invoke(child, bean.type(), method, arguments, null);
  }

  @Override
  public @Nullable String child() {
    return bean.instances() == 1 && !bean.everyNode() && bean.entity().isEmpty()
        ? bean.name()
        : null;
  }

  @Override
  public Object serialForm(Class<?> type) throws NotSerializableException {
    String child = child();
    if (child == null) {
      throw new NotSerializableException(ExtensionLog.LOG.notSerializable(bean.name()));
    }
    return ChildReference.serialForm(child, type);
  }

  @Override
  public String describe() {
    return bean.name();
  }
}
