package io.supervised.engine.child.activation;

import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.executor.BackgroundSlots;
import io.supervised.engine.child.executor.BackgroundSlots.Lane;
import io.supervised.engine.child.executor.BackgroundSlots.Slot;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.mailbox.Mailbox;
import io.supervised.engine.child.mailbox.Refusal;
import java.util.function.Consumer;

/**
 * Waits for a slot for the background work that a mailbox has set aside. The requests of one mailbox are equal, so the
 * children of a bean take turns.
 */
record SlotRequest(Mailbox mailbox, Delivery.Background kind, BackgroundSlots slots, Lane lane)
    implements Consumer<Slot> {

  void submit() {
    slots.acquire(lane, this);
  }

  boolean isWaiting() {
    return slots.isWaiting(lane, this);
  }

  void withdraw() {
    slots.withdraw(lane, this);
  }

  @Override
  public void accept(Slot slot) {
    mailbox
        .takeAside(kind)
        .ifPresentOrElse(work -> mailbox.add(new Granted(work, slot, this)), slot::release);
  }

  /** Work that has its slot, and waits for its turn again. */
  record Granted(Delivery work, Slot slot, SlotRequest request) implements Delivery {

    @Override
    public void perform(Instance instance) {
      work.perform(instance);
    }

    @Override
    public void refuse(Refusal reason) {
      slot.release();
      request.submit();
      work.refuse(reason);
    }
  }
}
