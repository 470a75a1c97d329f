package io.supervised.engine.child;

import io.supervised.Caller;
import io.supervised.ClusterNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Which children wait for the code that runs on the current thread, itself the last, and what a call to another one has thrown in it last.
 */
public final class CallChains {

  private static final Link NONE = new Link(List.of(), List.of(), null, null);

  // not static: nodes in one JVM have children of the same names
  @SuppressWarnings("ThreadLocalUsage")
  private final ThreadLocal<@Nullable Link> current = new ThreadLocal<>();

  @SuppressWarnings("ThreadLocalUsage")
  private final ThreadLocal<@Nullable Throwable> passing = new ThreadLocal<>();

  /**
   * Code of a child on a thread.
   *
   * @param waiting the names of the children that wait for it, itself the last
   * @param runs what stands still on this thread while it waits, as given to {@link #enter}
   * @param caller who has made the call that runs, as the node of the child sees it; null if none does
   * @param outputGate waits until this code may call another child; null if it always may
   */
  public record Link(
      List<String> waiting,
      List<Object> runs,
      @Nullable Function<ClusterNode, Caller> caller,
      @Nullable Runnable outputGate) {}

  /** The names of these children, the first one first; empty if no code of a child runs. */
  public List<String> current() {
    return link().waiting();
  }

  /** What stands still while the code on this thread waits; empty if no code of a child runs. */
  public List<Object> runs() {
    return link().runs();
  }

  private Link link() {
    Link link = current.get();
    return link == null ? NONE : link;
  }

  /** Enters code of a child beside which no other of it runs. The caller gives what this returns to {@link #leave}. */
  public Link enter(List<String> waiting, String child) {
    return enter(waiting, child, child, null);
  }

  /**
   * The same for any code of a child.
   *
   * @param run the name of the child if the code runs alone, else something that stands for this run of it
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

  /** Who has made the call of this child that runs on the current thread; empty if none does. */
  Optional<Caller> caller(String child, ClusterNode here) {
    Link link = link();
    List<String> waiting = link.waiting();
    Function<ClusterNode, Caller> caller = link.caller();
    return caller != null && waiting.get(waiting.size() - 1).equals(child)
        ? Optional.of(caller.apply(here))
        : Optional.empty();
  }

  private static <T> List<T> with(List<? extends T> some, T last) {
    if (some.isEmpty()) {
      return List.of(last); // most calls are none of a child
    }
    List<T> longer = new ArrayList<>(some);
    longer.add(last);
    return List.copyOf(longer);
  }

  /** Sets the gate of the code that runs on this thread, until it is left. */
  void gateOutput(Runnable gate) {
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

  /** A call to another child throws this now, on a thread that runs code of a child. */
  public void passes(Throwable thrown) {
    if (!current().isEmpty()) {
      passing.set(thrown);
    }
  }

  /** Whether what the child's code throws is no more than what another one has thrown, to which it made a call. */
  boolean isPassing(Throwable thrown) {
    return passing.get() == thrown;
  }

  /** Leaves a child's code. */
  public void leave(Link before) {
    passing.remove();
    // null instead of NONE, which would keep our classes in a thread of the server; and not
    // removed, or each call would make the entry anew
    current.set(before.waiting().isEmpty() ? null : before);
  }
}
