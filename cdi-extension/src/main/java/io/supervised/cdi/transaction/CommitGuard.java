package io.supervised.cdi.transaction;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.thread.TaskLocal;
import io.supervised.engine.child.executor.InterruptibleWork;
import io.supervised.engine.feature.unit.UnitScope;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.Method;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps work that the node has interrupted from committing. JTA commits after a checked exception, such as an {@link
 * InterruptedException}, and after an early return. Thread-safe.
 *
 * <p>JTA has no hook for the start of a transaction, and no portable access to that of another thread. {@link
 * TransactionGuards} therefore reports the transactions on their own thread.
 */
public final class CommitGuard {

  private static final TaskLocal<Guarded> CURRENT = new TaskLocal<>();

  private final TransactionRegistry registry;

  /**
   * The code that runs.
   *
   * @param strict false for a call, which commits if its method completes despite the interrupt
   * @param entry null unless the code invokes a method that the node repeats after a failure
   */
  private record Guarded(
      TransactionRegistry registry,
      InterruptibleWork work,
      boolean strict,
      @Nullable EntryMethod entry) {}

  public CommitGuard(BeanManager container) {
    this.registry = new TransactionRegistry(container);
  }

  /** Runs a method or a task of a child. */
  public <V extends @Nullable Object> V aroundChild(Object child, Callable<V> code)
      throws Exception {
    InterruptibleWork work = InterruptibleWork.current();
    return work == null
        ? code.call()
        : CURRENT.<V, Exception, Exception>with(
            new Guarded(registry, work, work.isBackgroundOf(child), null), code::call);
  }

  /** Runs the code that invokes the handler of a library. */
  public <V extends @Nullable Object> V aroundHandler(Class<?> bean, Callable<V> code)
      throws Exception {
    InterruptibleWork work = requireNonNull(InterruptibleWork.current());
    return CURRENT.<V, Exception, Exception>with(
        new Guarded(registry, work, true, new EntryMethod.OfHandler(bean)), code::call);
  }

  /** Notifies observers on a thread of the node. */
  public void aroundObserver(Runnable notification) {
    aroundObserver(null, notification);
  }

  /** As {@link #aroundObserver(Runnable)}, for an event that is repeated unless the transaction of this bean's observer commits. */
  public void aroundDurableObserver(Class<?> bean, Runnable notification) {
    aroundObserver(new EntryMethod.OfObserver(bean), notification);
  }

  private void aroundObserver(@Nullable EntryMethod entry, Runnable notification) {
    InterruptibleWork work = requireNonNull(InterruptibleWork.current());
    CURRENT.<Runnable, RuntimeException, RuntimeException>with(
        new Guarded(registry, work, true, entry), () -> {
          notification.run();
          return notification;
        });
  }

  /** Called when a unit of work begins. The result runs before its commit, and throws to prevent it. */
  public static Runnable ofUnit() {
    Guarded code = current();
    if (code == null || !code.strict()) {
      return () -> {};
    }
    BooleanSupplier interrupted = code.work().watch();
    return () -> refuseIf(interrupted);
  }

  /**
   * The failure of a method that has returned to the node with a marked transaction. The container would roll that back and return
   * normally, so that the work counts as done.
   */
  static IllegalStateException markedForRollback(Method method) {
    return TransactionLog.LOG.markedForRollback(
        method.getDeclaringClass().getName(), method.getName());
  }

  private static void refuseIf(BooleanSupplier interrupted) {
    if (interrupted.getAsBoolean()) {
      throw TransactionLog.LOG.commitRefused();
    }
  }

  /** Searches the stack only where a wrong answer could refuse a complete transaction. */
  private static @Nullable Guarded current() {
    Guarded code = CURRENT.ofThread();
    return code != null && code.strict() ? CURRENT.get() : code;
  }

  /** Guards the transaction that has begun on this thread. */
  static void transactionBegan() {
    UnitScope.transactionBegan();

    var _ = watchOfThisThread();
  }

  /** Null without an active transaction, or on a thread that the node never interrupts. */
  private static @Nullable Watch watchOfThisThread() {
    Guarded code = current();
    TransactionSynchronizationRegistry active =
        code == null ? null : code.registry().ifActive();
    if (code == null || active == null) {
      return null;
    }
    if (active.getResource(Watch.class) instanceof Watch known) {
      return known;
    }
    Watch watch = new Watch(code, active, code.work().watch(), false);
    active.putResource(Watch.class, watch);
    if (code.strict()) {
      active.registerInterposedSynchronization(watch);
    }
    return watch;
  }

  /** Invokes a method inside the interceptor or the EJB container that may have begun a transaction for it. */
  static @Nullable Object intercept(InvocationContext invocation) throws Exception {
    UnitScope.transactionBegan();
    Watch watch = watchOfThisThread();

    return watch == null || watch.inMethod ? invocation.proceed() : watch.around(invocation);
  }

  /** Guards one transaction, on its thread. */
  private static final class Watch implements Synchronization {

    private final Guarded code;
    private final TransactionSynchronizationRegistry transaction;
    private final BooleanSupplier interrupted;
    private final boolean last;
    private boolean inMethod;

    Watch(
        Guarded code,
        TransactionSynchronizationRegistry transaction,
        BooleanSupplier interrupted,
        boolean last) {
      this.code = code;
      this.transaction = transaction;
      this.interrupted = interrupted;
      this.last = last;
    }

    /**
     * Only the outermost method marks the transaction, and always with an exception. The container would otherwise roll it
     * back and return normally, so that its caller takes the work for done.
     */
    @Nullable
    Object around(InvocationContext invocation) throws Exception {
      EntryMethod entry = code.entry();
      inMethod = true;
      try {
        Object result = invocation.proceed();
        if (code.strict()) {
          refuseIf(interrupted);
        }
        if (entry != null && code.registry().isDoomed() && entry.isInvokedBy(invocation)) {
          throw markedForRollback(invocation.getMethod());
        }
        return result;
      } catch (Exception | Error thrown) {
        if (interrupted.getAsBoolean() || (entry != null && entry.rollsBack(invocation, thrown))) {
          code.registry().setRollbackOnly();
        }
        throw thrown;
      } finally {
        inMethod = false;
      }
    }

    /** JPA flushes in a later synchronization, and may wait for locks there, so the check is repeated after all others. */
    @Override
    public void beforeCompletion() {
      if (interrupted.getAsBoolean()) {
        code.registry().setRollbackOnly();
        throw TransactionLog.LOG.commitRefused();
      } else if (!last) {
        try {
          transaction.registerInterposedSynchronization(
              new Watch(code, transaction, interrupted, true));
        } catch (RuntimeException tooLate) {
          TransactionLog.LOG.debug("The transaction takes no further synchronization", tooLate);
        }
      }
    }

    @Override
    public void afterCompletion(int status) {
      // The outcome reaches the application through its commit.
    }
  }
}
