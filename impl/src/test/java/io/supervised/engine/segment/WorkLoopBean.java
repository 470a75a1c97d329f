package io.supervised.engine.segment;

import io.supervised.ChildContext;
import io.supervised.Run;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** A bean whose work loop returns or fails according to the first argument, as many times as the second argument specifies. */
class WorkLoopBean {

  /** The number of starts, by child name. */
  static final Map<String, AtomicInteger> STARTS = new ConcurrentHashMap<>();

  static final String RETURNS = "returns";
  static final String FAILS = "fails";

  static final SupervisedBean BEAN = new SupervisedBean(
      "errand",
      WorkLoopBean.class,
      1,
      false,
      false,
      self -> InstanceFactory.of(() -> new WorkLoopBean(self)).create(self));

  private final ChildContext self;

  WorkLoopBean(ChildContext self) {
    this.self = self;
  }

  static int starts(String name) {
    return STARTS.computeIfAbsent(name, none -> new AtomicInteger()).get();
  }

  @Run
  void work() throws InterruptedException {
    int times = STARTS.computeIfAbsent(self.name(), none -> new AtomicInteger()).incrementAndGet();
    List<Object> arguments = self.arguments();
    boolean ends = times <= (Integer) arguments.get(1);
    if (ends && arguments.get(0).equals(FAILS)) {
      throw new IllegalStateException("as was asked");
    } else if (!ends) {
      new CountDownLatch(1).await();
    }
  }

  String token() {
    return self.token().toString();
  }
}
