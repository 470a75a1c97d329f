package io.supervised.engine.call;

import io.supervised.engine.child.commit.CallCommit.Body;
import io.supervised.engine.core.member.Member;
import io.supervised.spi.HandlerCall;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries the context of a call, such as its trace or its user, from the calling thread to the thread that runs it.
 * Thread-safe.
 */
public interface ContextPropagation {

  /** Carries nothing. */
  ContextPropagation NONE = new ContextPropagation() {
    @Override
    public List<String> capture(String child, boolean direct) {
      return List.of();
    }

    @Override
    public Scope enter(Class<?> bean, Method method, List<String> context) {
      return () -> {};
    }
  };

  /**
   * Returns the context of the current thread as alternating names and values. An exception fails the call.
   *
   * @param direct whether the call will run on this thread
   */
  List<String> capture(String child, boolean direct);

  /**
   * Applies a context to the current thread until the scope is closed. An exception fails the call, but does not crash
   * the child.
   */
  Scope enter(Class<?> bean, Method method, List<String> context);

  /** Throws if {@link #enter} would deny a call of the current thread. */
  default void checkRoles(Class<?> bean, Method method) {}

  /**
   * Throws if the user of the current thread may not use the children of a bean in this way.
   *
   * @param bean gives the name of the bean, or nothing if the use needs no check. It is asked only if some bean is restricted.
   */
  default void checkAccess(Access access, Supplier<Optional<String>> bean) {}

  /** The labels with which the node tells the other members what their calls must carry. */
  default Set<String> labels() {
    return Set.of();
  }

  /**
   * Called when the node has become a member.
   *
   * @param members returns the same list until the members change
   * @throws io.supervised.StartupException if the node cannot serve beside these members
   */
  default void joined(Supplier<List<Member>> members) {}

  /** Runs code of a child in a context that was captured earlier, without a check of roles. */
  default void resume(List<String> context, Runnable code) {
    code.run();
  }

  /** Runs the code of {@link io.supervised.spi.ChildActivation#runHandler} in the module, request, span and context of its call. */
  default <V extends @Nullable Object> V runHandler(HandlerCall call, Callable<V> code)
      throws Exception {
    return code.call();
  }

  /**
   * Whether the current thread runs its blocking local calls itself even if they have to queue, which saves a thread
   * and a request for each. The child can still decline.
   */
  default boolean needsCallerThread() {
    return false;
  }

  /** Returns an executor that runs each task on its caller's thread, in the module of an EAR that the current thread is in. */
  default Executor currentModule() {
    return Runnable::run;
  }

  /**
   * Releases what a callback of the application has left bound to the current thread, before that runs another task.
   * Must not throw.
   */
  default void afterCallback() {}

  /** A use of children that calls none of their methods. */
  enum Access {
    /** Learns whether an entity exists. */
    LOOKUP,
    /** Reads, lists, counts or deletes them. */
    DATA
  }

  /** An applied context. */
  interface Scope extends AutoCloseable {
    /** Runs the call, with those values of the context that are bound to a block rather than to the thread. */
    default @Nullable Object run(Body call)
        throws IllegalAccessException, InvocationTargetException {
      return call.invoke();
    }

    @Override
    void close();
  }
}
