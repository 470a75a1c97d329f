package io.supervised.engine.child.activation;

import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.mailbox.Callee;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.mailbox.Mailbox;
import io.supervised.engine.child.mailbox.Refusal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Queues the calls to a child between two activations, in arrival order. After a call has crashed one activation, the others keep their
 * place for the next, so that a caller that crashes the child repeatedly cannot starve them.
 *
 * <p>Thread-safe. It refuses no call under its lock, because the refused caller may hold a lock of its own.
 */
final class WaitingCalls implements Callee {

  private final SupervisedBean bean;
  private final int capacity;
  private final List<Delivery> waiting;
  private @Nullable Mailbox next;
  private boolean closed;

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
  public void enqueue(Delivery call) {
    Mailbox to;
    synchronized (this) {
      if (next == null && !closed && call.canRunOnNextInstance() && waiting.size() < capacity) {
        waiting.add(call);
        return;
      }
      to = next;
    }
    if (to == null) {
      call.refuse(Refusal.NOT_HERE);
    } else {
      to.add(call);
    }
  }

  @Override
  public boolean performNow(Delivery call) {
    return false;
  }

  /** Passes the queued calls to the mailbox of the next activation; false if that is already stopping. */
  boolean transferTo(Mailbox mailbox) {
    List<Delivery> concurrent;
    synchronized (this) {
      List<Delivery> exclusive =
          waiting.stream().filter(call -> !call.isConcurrent()).toList();
      if (!mailbox.acceptFromPredecessor(exclusive)) {
        return false;
      }
      next = mailbox;
      concurrent = waiting.stream().filter(Delivery::isConcurrent).toList();
      waiting.clear();
    }
    concurrent.forEach(mailbox::add);
    if (mailbox.enter()) { // leaving starts the accepted calls
      mailbox.leave();
    }
    return true;
  }

  /** Refuses the queued calls, because no activation will follow here soon. */
  void end() {
    List<Delivery> refused;
    synchronized (this) {
      closed = true;
      refused = List.copyOf(waiting);
      waiting.clear();
    }
    refused.forEach(call -> call.refuse(Refusal.NOT_HERE));
  }
}
