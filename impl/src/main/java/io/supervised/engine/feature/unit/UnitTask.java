package io.supervised.engine.feature.unit;

import io.supervised.engine.child.HostedChild;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.mailbox.Refusal;
import io.supervised.engine.child.unit.Verdict;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** A step in the end of a unit of work that needs the turn of an entity. It runs even while a unit holds the entity. */
record UnitTask(
    HostedChild child,
    Supplier<CompletionStage<Verdict>> work,
    Verdict ifRefused,
    CompletableFuture<Verdict> result)
    implements Delivery {

  static CompletionStage<Verdict> submit(
      HostedChild child, Verdict ifRefused, Supplier<CompletionStage<Verdict>> work) {
    UnitTask task = new UnitTask(child, work, ifRefused, new CompletableFuture<>());
    child.enqueue(task);
    return task.result;
  }

  @Override
  public boolean settlesUnit() {
    return true;
  }

  @Override
  public boolean endsCall() {
    return true;
  }

  @Override
  public boolean countsAsUse() {
    return false;
  }

  @Override
  public void perform(InstanceFactory.Instance instance) {
    child.runInContext(this::run);
  }

  /** Called in the turn. */
  void run() {
    try {
      var _ = work.get()
          .whenComplete(
              (verdict, failed) -> result.complete(failed == null ? verdict : Verdict.UNDECIDED));
    } catch (RuntimeException | Error failed) {
      ChildLog.LOG.callBroken(child.plan().name(), failed);
      result.complete(Verdict.UNDECIDED);
    }
  }

  @Override
  public void refuse(Refusal reason) {
    result.complete(ifRefused);
  }
}
