package io.supervised.engine.child;

import io.supervised.ChildContext;
import io.supervised.Run;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.NodeLabels;
import io.supervised.engine.child.bean.RebalanceRule;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.testing.TestNodes;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/** A bean whose children exit or fail on request. */
class FailingBean {

  static final SupervisedBean BEAN = BeanBuilder.from(new SupervisedBean(
          "patient",
          FailingBean.class,
          1,
          false,
          false,
          self -> InstanceFactory.of(() -> new FailingBean(self)).create(self)))
      .withPolicy(new BeanPolicy(
          BeanPolicy.DEFAULT.restart(),
          TestNodes.THREE_RESTARTS.limit(),
          Optional.empty(),
          Set.of(IllegalArgumentException.class),
          Optional.empty(),
          RebalanceRule.WHEN_IDLE,
          Optional.empty(),
          NodeLabels.NONE))
      .build();

  /** Names of children whose next construction fails. */
  private static final Set<String> FAILING_STARTS = ConcurrentHashMap.newKeySet();

  private final CountDownLatch end = new CountDownLatch(1);
  private volatile boolean returns;

  private final ChildContext self;

  FailingBean(ChildContext self) {
    this.self = self;
    if (FAILING_STARTS.remove(self.name())) {
      throw new IllegalStateException("doomed");
    }
  }

  /** Makes the next construction of the child fail. */
  static void failNextStart(String child) {
    FAILING_STARTS.add(child);
  }

  @Run
  void loop() throws InterruptedException {
    end.await();
    if (!returns) {
      throw new IllegalStateException("the loop is sick");
    }
  }

  void endLoop(boolean normally) {
    returns = normally;
    end.countDown();
  }

  String token() {
    return self.token().toString();
  }

  void crash() {
    throw new IllegalStateException("sick");
  }

  void throwApplicationException() {
    throw new IllegalArgumentException("an answer");
  }
}
