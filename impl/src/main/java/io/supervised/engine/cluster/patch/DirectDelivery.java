package io.supervised.engine.cluster.patch;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.protocols.FORK;
import org.jgroups.util.MaxOneThreadPerSender;

/**
 * Delivers the messages of chosen forks on the thread that has read them from the connection, which saves a thread switch. UNICAST3 keeps their
 * order with the messages that go through the thread pool. Public for JGroups, which creates it.
 *
 * <p>Can be removed once JGroups can choose the delivering thread for each fork.
 */
public final class DirectDelivery extends MaxOneThreadPerSender {

  private static final long STALLED_NANOS = Duration.ofSeconds(3).toNanos();

  private final Set<String> forks = ConcurrentHashMap.newKeySet();
  private final Map<Thread, Delivery> running = new ConcurrentHashMap<>();

  private record Delivery(Address sender, long begunNanos) {}

  void add(String fork) {
    forks.add(fork);
  }

  @Override
  public boolean process(Message message, boolean oob) {
    if (oob
        || message.getDest() == null
        || !(message.getHeader(FORK.ID) instanceof FORK.ForkHeader fork)
        || !forks.contains(fork.getForkStackId())) {
      return super.process(message, oob);
    }
    running.put(Thread.currentThread(), new Delivery(message.getSrc(), System.nanoTime()));
    try {
      tp.passMessageUp(message, true, false, true);
    } finally {
      running.remove(Thread.currentThread());
    }
    return true;
  }

  /**
   * Reports each sender once whose connection is not being read because a delivery blocks. After a retransmission, UNICAST3 delivers all waiting
   * messages on the same thread, and their receivers may wait for the sender's next message.
   */
  void forEachStalled(Consumer<Address> action) {
    long now = System.nanoTime();
    running.forEach((thread, delivery) -> {
      if (now - delivery.begunNanos() > STALLED_NANOS && running.remove(thread, delivery)) {
        action.accept(delivery.sender());
      }
    });
  }
}
