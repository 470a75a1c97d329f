package io.supervised.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.base.version.BuildVersion;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.tree.CarriedFields;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.Configuration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node that stops makes the loaders of its application unusable for another, so a loader that outlives it must not be among them. */
class NodePlanTest {

  private final ClassLoader shared = NodePlan.class.getClassLoader();
  private final ClassLoader ofThreads = new ClassLoader(shared) {};

  static class Cart {}

  @Test
  void the_loader_of_a_bean_of_the_product_is_not_that_of_the_application() {
    assertThat(planWith(BuildVersion.class).applicationLoaders()).containsOnly(ofThreads);
  }

  @Test
  void the_loader_of_any_other_bean_is() {
    assertThat(planWith(Cart.class).applicationLoaders()).containsOnly(ofThreads, shared);
  }

  private NodePlan planWith(Class<?> bean) {
    return new NodePlan(
        Configuration.defaults(),
        List.of(SupervisedBean.of("bean", bean, InstanceFactory.of(Object::new))),
        SupervisorListener.NONE,
        ofThreads,
        NoReferences.INSTANCE,
        Subscriptions.NONE,
        new CarriedFields());
  }
}
