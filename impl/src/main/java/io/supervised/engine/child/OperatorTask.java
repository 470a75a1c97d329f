package io.supervised.engine.child;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.child.bean.InstanceFactory.Instance;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/** Mailbox task for an operator's request. The requester can withdraw it until its turn begins. Thread-safe. */
public final class OperatorTask<T> implements Delivery {

  private final Function<Instance, T> work;
  private final boolean use;
  private final AtomicBoolean taken = new AtomicBoolean();
  private final CompletableFuture<Optional<T>> result = new CompletableFuture<>();

  OperatorTask(boolean use, Function<Instance, T> work) {
    this.use = use;
    this.work = work;
  }

  /** Submits work that does not postpone the child's passivation. */
  public static <T> OperatorTask<T> submit(LiveChild child, Supplier<T> work) {
    OperatorTask<T> task = new OperatorTask<>(false, instance -> {
      AtomicReference<T> value = new AtomicReference<>();
      child.lifecycle().run(() -> value.set(work.get()));
      return requireNonNull(value.get());
    });
    child.enqueue(task);
    return task;
  }

  /** Completes with the result or the exception of the work, or empty if the mailbox refused the task. */
  public CompletableFuture<Optional<T>> result() {
    return result;
  }

  /** Returns true if the work has not begun, and now never will. */
  public boolean withdraw() {
    return taken.compareAndSet(false, true);
  }

  @Override
  public boolean countsAsUse() {
    return use;
  }

  @Override
  public void perform(Instance instance) {
    if (taken.compareAndSet(false, true)) {
      try {
        result.complete(Optional.of(work.apply(instance)));
      } catch (RuntimeException | Error failed) {
        result.completeExceptionally(failed);
      }
    }
  }

  @Override
  public void refuse(Refusal reason) {
    result.complete(Optional.empty());
  }
}
