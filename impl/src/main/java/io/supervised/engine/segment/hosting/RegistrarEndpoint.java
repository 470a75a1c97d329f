package io.supervised.engine.segment.hosting;

import static io.supervised.engine.segment.Registrar.BRIEF;

import io.supervised.engine.base.thread.Batch;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.mailbox.Callee;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.mailbox.Refusal;
import io.supervised.engine.segment.Registrar;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Receives the commands for a segment as calls. They run as tasks of the segment thread, which sends only brief
 * replies itself.
 *
 * @param limit bounds the number of queued commands
 * @param registrar supplies null while the segment is not open here
 */
record RegistrarEndpoint(
    SegmentThreads threads,
    Semaphore limit,
    Supplier<@Nullable Registrar> registrar,
    BooleanSupplier permission,
    BooleanSupplier storeRefusing,
    PendingOperations pending)
    implements Callee {

  private static final SupervisedBean BEAN =
      SupervisedBean.of("registrar", Registrar.class, context -> {
        throw new IllegalStateException("a registrar comes with its segment");
      });

  /** The requests that begin an operation. Later steps are not refused, since their operation has run in part. */
  private static final Set<String> NEED_STORE =
      Set.of("start", "terminate", "delete", "terminateAgain", "restart", "place", "group", "move");

  @Override
  public SupervisedBean bean() {
    return BEAN;
  }

  @Override
  public void enqueue(Delivery command) {
    if (!limit.tryAcquire()) {
      command.refuse(Refusal.OVERLOADED);
    } else if (!isOneOf(BRIEF, command)
        || !Batch.runAtEnd(() -> submit(threads.decisions()::dispatch, command))) {
      submit(threads::execute, command);
    }
  }

  private static boolean isOneOf(Set<String> methods, Delivery command) {
    return methods.contains(command.method().map(Method::getName).orElse(""));
  }

  private void submit(Predicate<Runnable> executor, Delivery command) {
    if (!executor.test(() -> dispatch(command))) {
      limit.release();
      command.refuse(Refusal.NOT_HERE);
    }
  }

  private void dispatch(Delivery command) {
    limit.release();
    Registrar present = registrar.get();
    if (present == null) {
      command.refuse(Refusal.NOT_HERE);
    } else if (!permission.getAsBoolean()) {
      command.refuse(Refusal.NO_LEASE);
    } else if (storeRefusing.getAsBoolean() && isOneOf(NEED_STORE, command)) {
      command.refuse(Refusal.NO_STORE);
    } else {
      command.perform(new RegistrarInstance(
          present, pending, isOneOf(BRIEF, command) ? this::replyAtEnd : this::replyAfterDispatch));
    }
  }

  /**
   * Replies only after the current command has been dispatched, so that its sender has registered the handling of the
   * reply.
   */
  private void replyAfterDispatch(Runnable reply) {
    Executor replying = threads.replying();
    if (!threads.execute(() -> replying.execute(reply))) {
      replying.execute(reply);
    }
  }

  private void replyAtEnd(Runnable reply) {
    if (!Batch.runAtEnd(reply)) {
      replyAfterDispatch(reply);
    }
  }

  @Override
  public boolean performNow(Delivery command) {
    return false; // commands never run on the caller's thread
  }

  private record RegistrarInstance(
      Registrar registrar, PendingOperations pending, Executor replying) implements Instance {

    @Override
    public @Nullable Object invoke(Method method, @Nullable Object[] arguments)
        throws IllegalAccessException, InvocationTargetException {
      return pending.track((CompletionStage<?>) method.invoke(registrar, arguments), replying);
    }

    @Override
    public void destroy() {
      throw new IllegalStateException("a registrar goes with its segment");
    }
  }
}
