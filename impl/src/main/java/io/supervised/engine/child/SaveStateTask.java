package io.supervised.engine.child;

import io.supervised.engine.child.bean.InstanceFactory.Instance;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Mailbox task that works on the state between calls. It does not count as use of the child.
 *
 * @param result completed with that of the work, or with false if the mailbox refuses the task
 * @param endsCall whether it runs also while the mailbox is on hold
 */
record SaveStateTask(
    LiveChild child,
    Supplier<CompletionStage<Boolean>> work,
    CompletableFuture<Boolean> result,
    boolean endsCall)
    implements Delivery {
  static CompletableFuture<Boolean> submit(
      LiveChild child, boolean onHold, Supplier<CompletionStage<Boolean>> work) {
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    child.enqueue(new SaveStateTask(child, work, result, onHold));
    return result;
  }

  @Override
  public boolean countsAsUse() {
    return false;
  }

  @Override
  public void perform(Instance instance) {
    try {
      child.lifecycle().run(() -> {
        var unused = work.get().thenAccept(result::complete);
      });
    } catch (RuntimeException | Error failed) {
      result.complete(false);
      throw failed;
    }
  }

  @Override
  public void refuse(Refusal reason) {
    result.complete(false);
  }
}
