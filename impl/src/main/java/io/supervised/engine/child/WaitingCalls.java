package io.supervised.engine.child;

import io.supervised.engine.bean.SupervisedBean;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The calls to a child between two activations, in the order in which they came. A call has ended the one before; the others wait in line
 * for the next one, so that a caller who ends one after the other does not keep them out.
 *
 * <p>Thread-safe. It refuses nothing under its lock, since who is refused may hold one of its own.
 */
final class WaitingCalls implements Callee {

  private final SupervisedBean bean;
  private final int capacity;
  private final List<Delivery> waiting;
  private @Nullable LiveChild next;
  private boolean over;

  WaitingCalls(SupervisedBean bean, int capacity, List<Delivery> first) {
    this.bean = bean;
    this.capacity = capacity;
    this.waiting = new ArrayList<>(first);
  }

  @Override
  public SupervisedBean bean() {
    return bean;
  }

  @Override
  public void take(Delivery call) {
    LiveChild to;
    synchronized (this) {
      if (next == null && !over && call.suitsNextInstance() && waiting.size() < capacity) {
        waiting.add(call);
        return;
      }
      to = next;
    }
    if (to == null) {
      call.refuse(Refusal.NOT_HERE);
    } else {
      to.take(call);
    }
  }

  @Override
  public boolean performNow(Delivery call) {
    return false;
  }

  /** The next activation is there, and takes over what waits; false if it ends already. */
  boolean goOn(LiveChild live) {
    List<Delivery> beside;
    synchronized (this) {
      List<Delivery> inTurn =
          waiting.stream().filter(call -> !call.isConcurrent()).toList();
      if (!live.calls().inherit(inTurn)) {
        return false;
      }
      next = live;
      beside = waiting.stream().filter(Delivery::isConcurrent).toList();
      waiting.clear();
    }
    beside.forEach(live::take);
    live.calls().begin();
    return true;
  }

  /** There will be no next activation here, or not soon. */
  void end() {
    List<Delivery> refused;
    synchronized (this) {
      over = true;
      refused = List.copyOf(waiting);
      waiting.clear();
    }
    refused.forEach(call -> call.refuse(Refusal.NOT_HERE));
  }
}
