package io.supervised.engine.child;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.mailbox.Refusal;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/** Work of the node or an operator that takes its turn among a child's calls. The requester can withdraw it until its turn begins. Thread-safe. */
public final class MailboxTask<T> implements Delivery {

  private final Function<Instance, T> work;
  private final boolean use;
  private final boolean onHold;
  private final AtomicBoolean taken = new AtomicBoolean();
  private final CompletableFuture<Optional<T>> result = new CompletableFuture<>();

  /**
   * Creates a task that has yet to be enqueued.
   *
   * @param use whether it postpones the child's passivation
   * @param onHold whether it also runs while the mailbox is on hold
   */
  public MailboxTask(boolean use, boolean onHold, Function<Instance, T> work) {
    this.use = use;
    this.onHold = onHold;
    this.work = work;
  }

  /** Submits work that does not postpone the child's passivation. */
  public static <T> MailboxTask<T> submit(HostedChild child, Supplier<T> work) {
    return submit(child, false, work);
  }

  /** Submits work on the state. Completes with the result of its stage, or with false if the work is refused or throws. */
  public static CompletableFuture<Boolean> submitSave(
      HostedChild child, boolean onHold, Supplier<CompletionStage<Boolean>> work) {
    return submit(child, onHold, work)
        .result()
        .exceptionally(failed -> {
          ChildLog.LOG.saveFailed(
              child.plan().name(), child.node(), child.token(), Thrown.printable(failed));
          return Optional.empty();
        })
        .thenCompose(stage -> stage.orElseGet(() -> CompletableFuture.completedStage(false)));
  }

  private static <T> MailboxTask<T> submit(HostedChild child, boolean onHold, Supplier<T> work) {
    MailboxTask<T> task = new MailboxTask<>(false, onHold, instance -> {
      AtomicReference<T> value = new AtomicReference<>();
      child.runInContext(() -> value.set(work.get()));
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
  public boolean endsCall() {
    return onHold;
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
