package io.supervised.engine.child.mailbox;

import io.supervised.engine.child.bean.InstanceFactory.Instance;

/** Mailbox task that commits a call whose stage has completed. A mailbox accepts it even when it is full or closed. */
public record CallCompletion(Runnable commit, Runnable retry) implements Delivery {
  @Override
  public boolean endsCall() {
    return true;
  }

  @Override
  public void perform(Instance instance) {
    commit.run();
  }

  /** The mailbox was emptied, because it closed or the node has no thread for it. */
  @Override
  public void refuse(Refusal reason) {
    retry.run();
  }
}
