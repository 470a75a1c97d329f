package io.supervised.engine.segment.command;

import io.supervised.ChildContext;
import io.supervised.Run;
import io.supervised.Supervisor;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.bean.SupervisedBean;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A bean whose children terminate themselves or each other. */
class SelfTerminatingBean {

  /** The time that a slow child takes to stop. */
  static final Duration SLOW = Duration.ofMillis(5_300);

  /** The outcomes of self-terminations and stops. */
  static final List<String> EVENTS = new CopyOnWriteArrayList<>();

  final Supervisor node;
  final ChildContext self;

  SelfTerminatingBean(Supervisor node, ChildContext self) {
    this.node = node;
    this.self = self;
  }

  /** A bean without a work loop. */
  static SupervisedBean bean(Supplier<Supervisor> node) {
    return new SupervisedBean("hermit", SelfTerminatingBean.class, 1, false, false, self -> {
      SelfTerminatingBean made = new SelfTerminatingBean(node.get(), self);
      if (self.arguments().contains("end in the constructor")) {
        EVENTS.add(self.name() + " " + made.terminate());
      }
      return new BeanInstance(made);
    });
  }

  /** A bean whose children terminate themselves from the work loop. */
  static SupervisedBean withWorkLoop(Supplier<Supervisor> node) {
    return new SupervisedBean(
        "restless",
        WithWorkLoop.class,
        1,
        false,
        false,
        self -> new BeanInstance(new WithWorkLoop(node.get(), self)));
  }

  static class WithWorkLoop extends SelfTerminatingBean {

    WithWorkLoop(Supervisor node, ChildContext self) {
      super(node, self);
    }

    @Run
    void work() {
      EVENTS.add(self.name() + " " + terminate());
    }
  }

  boolean terminate() {
    return node.terminateChild(self.name());
  }

  boolean restart() {
    node.restartChild(self.name());
    return true;
  }

  boolean terminate(String other) {
    return node.terminateChild(other);
  }

  /** Asks another child to terminate this one, and waits for the result. */
  boolean terminateVia(String other) {
    return node.child(SelfTerminatingBean.class, other)
        .call(helper -> helper.terminate(self.name()));
  }

  long restarts() {
    return self.token().restart();
  }

  /** Stops slowly if the arguments request it. */
  void destroyed() {
    if (self.arguments().contains("slow")) {
      try {
        var _ = new CountDownLatch(1).await(SLOW.toMillis(), TimeUnit.MILLISECONDS);
      } catch (InterruptedException abandoned) {
        EVENTS.add(self.name() + " abandoned");
        Thread.currentThread().interrupt();
      }
    }
    EVENTS.add(self.name() + " destroyed");
  }

  private record BeanInstance(SelfTerminatingBean made) implements Instance {

    @Override
    public @Nullable Object invoke(Method method, @Nullable Object[] arguments)
        throws IllegalAccessException, InvocationTargetException {
      return method.invoke(made, arguments);
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public boolean is(Object candidate) {
      return candidate == made;
    }

    @Override
    public void destroy() {
      made.destroyed();
    }
  }
}
