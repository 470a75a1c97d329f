package io.supervised.engine.call;

import io.supervised.engine.base.stub.StubMessages;
import io.supervised.engine.child.ChildPlan;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.OwnInstance;
import io.supervised.engine.codec.References.Reference;
import io.supervised.engine.codec.reflect.WeakIdentityMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Knows the child of each instance that this node has created. It does so for as long as the instance is reachable, because a result or a
 * continuation can pass it on after the child has stopped. Thread-safe.
 */
final class ChildInstances {

  private final Set<Class<?>> beans;
  private final WeakIdentityMap<Reference> children = new WeakIdentityMap<>();

  // not static: nodes in one JVM have children of the same names
  private final ScopedValue<Creation> creation = ScopedValue.newInstance();

  /**
   * A running factory. A {@code @PostConstruct} method can pass {@code this} before the container has returned it.
   *
   * @param passed the unknown objects of the bean's class that were taken for the new instance; checked when that is known
   */
  private record Creation(Class<?> bean, Reference child, List<Object> passed) {}

  ChildInstances(Collection<Class<?>> beans) {
    this.beans = Set.copyOf(beans);
  }

  SupervisedBean track(SupervisedBean bean) {
    InstanceFactory factory = bean.factory();
    // the host has no other kind of context
    return bean.withFactory(context -> create(factory, (LiveChild) context));
  }

  private Instance create(InstanceFactory factory, LiveChild child) throws Exception {
    ChildPlan plan = child.plan();
    Class<?> bean = plan.bean().type();
    Creation running = new Creation(
        bean, new Reference(plan.name(), bean.getName(), true, null), new ArrayList<>());
    Instance created = ScopedValue.where(creation, running).call(() -> factory.create(child));
    if (!running.passed().isEmpty() && !running.passed().stream().allMatch(created::is)) {
      created.destroy();
      throw StubMessages.MESSAGES.otherInstancePassed(plan.name(), bean.getName());
    }
    register(created, running.child());
    return created;
  }

  private void register(Instance created, Reference child) {
    try {
      children.put(created.target(), child);
    } catch (UnsupportedOperationException noObject) {
      // the factory handles the calls itself, so there is no object that could be passed
    }
  }

  /** The serial form of the stub that stands for an instance; null for any other object. */
  @Nullable
  Reference of(Object object) {
    if (!isOfBeanClass(object)) {
      return null;
    }
    Reference child = children.get(object);
    OwnInstance own = OwnInstance.current();
    if (own == null) {
      return child == null ? ofNewInstance(object) : child;
    } else if (child == null || own.isSnapshot(object)) {
      return null;
    }
    return own.isMarked(object) ? new Reference(OwnInstance.NAME, child.type(), true, null) : child;
  }

  private @Nullable Reference ofNewInstance(Object object) {
    Creation running = creation.isBound() ? creation.get() : null;
    if (running == null || !running.bean().isInstance(object)) {
      return null;
    }
    running.passed().add(object);
    return running.child();
  }

  private boolean isOfBeanClass(Object object) {
    for (Class<?> at = object.getClass(); at != null; at = at.getSuperclass()) {
      if (beans.contains(at)) {
        return true;
      }
    }
    return false;
  }
}
