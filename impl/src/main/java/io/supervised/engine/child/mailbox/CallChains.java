package io.supervised.engine.child.mailbox;

import io.supervised.Caller;
import io.supervised.ClusterNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tracks, for each thread, the chain of children that wait for the running code, ending with the running child, and the last exception that
 * a call to another child has thrown in that code.
 */
public final class CallChains {

  private static final Link NONE = new Link(List.of(), List.of(), null, null);

  // not static: nodes in one JVM have children of the same names
  @SuppressWarnings("ThreadLocalUsage")
  private final ThreadLocal<@Nullable Link> current = new ThreadLocal<>();

  @SuppressWarnings("ThreadLocalUsage")
  private final ThreadLocal<@Nullable Throwable> propagating = new ThreadLocal<>();

  /**
   * The code of a child that runs on a thread.
   *
   * @param waiting the names of the children that wait for it, ending with its own child
   * @param runs the executions that are blocked while this thread waits, as given to {@link #enter}
   * @param caller the caller of the running call, as the child's node sees it; null outside a call
   * @param outputGate waits until this code may call another child; null if it always may
   */
  public record Link(
      List<String> waiting,
      List<Object> runs,
      @Nullable Function<ClusterNode, Caller> caller,
      @Nullable Runnable outputGate) {}

  /** The names of the children in the chain, outermost first; empty if no code of a child runs. */
  public List<String> current() {
    return link().waiting();
  }

  /** The executions that are blocked while this thread waits; empty if no code of a child runs. */
  public List<Object> runs() {
    return link().runs();
  }

  private Link link() {
    Link link = current.get();
    return link == null ? NONE : link;
  }

  /** Enters code of a child that runs exclusively. The caller passes the result to {@link #leave}. */
  public Link enter(List<String> waiting, String child) {
    return enter(waiting, child, child, null);
  }

  /**
   * Enters any code of a child, exclusive or concurrent.
   *
   * @param run the name of the child if the code runs exclusively, otherwise an object that identifies this execution
   * @param caller as in {@link Link}
   */
  public Link enter(
      List<String> waiting,
      String child,
      Object run,
      @Nullable Function<ClusterNode, Caller> caller) {
    Link before = link();
    current.set(new Link(with(waiting, child), with(before.runs(), run), caller, null));
    return before;
  }

  /** The caller of this child's call that runs on the current thread; empty if none runs. */
  public Optional<Caller> caller(String child, ClusterNode here) {
    Link link = link();
    List<String> waiting = link.waiting();
    Function<ClusterNode, Caller> caller = link.caller();
    return caller != null && waiting.get(waiting.size() - 1).equals(child)
        ? Optional.of(caller.apply(here))
        : Optional.empty();
  }

  private static <T> List<T> with(List<? extends T> head, T last) {
    if (head.isEmpty()) {
      return List.of(last); // most callers are not children
    }
    List<T> longer = new ArrayList<>(head);
    longer.add(last);
    return List.copyOf(longer);
  }

  /** Sets the gate of the code that runs on this thread, until it is left. */
  public void gateOutput(Runnable gate) {
    Link link = current.get();
    if (link != null) {
      current.set(new Link(link.waiting(), link.runs(), link.caller(), gate));
    }
  }

  /** Blocks until the code on this thread may call another child. */
  public void awaitOutputGate() {
    Runnable gate = link().outputGate();
    if (gate != null) {
      gate.run();
    }
  }

  /** Records the exception that a call to another child is about to throw, if this thread runs code of a child. */
  public void markPropagating(Throwable thrown) {
    if (!current().isEmpty()) {
      propagating.set(thrown);
    }
  }

  /** Whether the child's code only propagates the exception of its call to another child. */
  @SuppressWarnings("ReferenceEquality")
  public boolean isPropagating(Throwable thrown) {
    return propagating.get() == thrown;
  }

  /** Leaves a child's code. */
  public void leave(Link before) {
    propagating.remove();
    // null instead of NONE, which would keep our classes in a thread of the server; and not
    // removed, or each call would recreate the entry
    current.set(before.waiting().isEmpty() ? null : before);
  }
}
