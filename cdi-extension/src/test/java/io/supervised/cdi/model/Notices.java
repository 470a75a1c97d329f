package io.supervised.cdi.model;

import io.supervised.OverloadedException;
import io.supervised.event.ClusterWide;
import io.supervised.event.Durable;
import io.supervised.event.EventDelivery;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;

/** The cluster-wide events that a node has received, and the durable events that any node has. */
@ApplicationScoped
public class Notices {

  /** The item of the events that calls fire before they fail. */
  static final int UNDONE = -1;

  /** The item of the durable events whose observer waits while a test has {@link #HOLD}. */
  static final int SLOW = -2;

  static final ReentrantLock HOLD = new ReentrantLock();

  /** The durable events without their repetitions; runs do not overlap. */
  static final List<Notice> RECORDED = new CopyOnWriteArrayList<>();

  private static final Set<String> IDS = ConcurrentHashMap.newKeySet();

  public record Notice(String child, int item) {}

  private final List<Notice> received = new CopyOnWriteArrayList<>();

  void observe(@Observes @ClusterWide Notice notice) {
    received.add(notice);
  }

  void record(@Observes @Durable Notice notice, EventDelivery delivery) {
    if (Account.DELAY_DELIVERIES.get()) {
      throw new OverloadedException("busy");
    } else if (notice.item() == SLOW) {
      HOLD.lock();
      try {
        remember(notice, delivery);
      } finally {
        HOLD.unlock();
      }
    } else {
      remember(notice, delivery);
    }
  }

  private static void remember(Notice notice, EventDelivery delivery) {
    synchronized (IDS) {
      if (IDS.add(delivery.id())) {
        RECORDED.add(notice);
      }
    }
  }

  public List<Notice> received() {
    return received;
  }
}
