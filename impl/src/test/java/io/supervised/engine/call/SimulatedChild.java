package io.supervised.engine.call;

import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.mailbox.Callee;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.mailbox.Refusal;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** A child that takes a random time for each call, and stops after the running one. */
final class SimulatedChild implements Callee {

  private final CallSimulation simulation;
  private final Deque<Delivery> waiting = new ArrayDeque<>();
  private boolean busy;
  private boolean dead;
  private @Nullable Runnable stopped;

  SimulatedChild(CallSimulation simulation) {
    this.simulation = simulation;
  }

  boolean isRunning() {
    return stopped == null && !dead;
  }

  @Override
  public SupervisedBean bean() {
    return SupervisedBean.of(
        CallSimulation.CHILD, CallSimulation.Diary.class, InstanceFactory.of(Object::new));
  }

  @Override
  public boolean performNow(Delivery call) {
    return false;
  }

  @Override
  public void enqueue(Delivery call) {
    waiting.add(call);
    if (!busy) {
      busy = true;
      next();
    }
  }

  private void next() {
    simulation.after(simulation.upTo(0.5), this::step);
  }

  private void step() {
    if (dead) {
      return;
    }
    Delivery call = waiting.poll();
    if (call != null && isRunning()) {
      if (simulation.random.nextInt(100) == 0) {
        call.refuse(Refusal.NO_LEASE); // the lease is valid again for the next call
      } else {
        call.perform(new Writing());
      }
      next();
    } else {
      busy = false;
      end(call);
    }
  }

  private void end(@Nullable Delivery first) {
    if (first != null) {
      first.refuse(Refusal.NOT_HERE);
    }
    waiting.forEach(call -> call.refuse(Refusal.NOT_HERE));
    waiting.clear();
    if (stopped != null) {
      stopped.run();
    }
  }

  void stop(Runnable then) {
    stopped = then;
    if (!busy) {
      end(null);
    }
  }

  void die() {
    dead = true;
  }

  private final class Writing implements Instance {

    @Override
    public @Nullable Object invoke(Method method, @Nullable Object[] arguments) {
      String call = String.valueOf(arguments[0]);
      simulation.ran(call);
      return call;
    }

    @Override
    public void destroy() {
      // nothing to do
    }
  }
}
