package io.supervised.engine.segment.passivation;

import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.SupervisedBean;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Limits, for each bean, the children that were woken for due work and have not done it yet. The limit rises while their work runs and the heap
 * has room. For the thread of the segments, except for {@link #includes}.
 */
final class WakeLimit {

  /** Fewer would leave the node idle between two checks. */
  private static final int MIN = 32;

  /** More would only lengthen the queues in which calls wait too. */
  private static final int MAX = 256;

  /** After this long without a wake-up, one more child is woken, because those that hold the places may wait for it. */
  private static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final List<SupervisedBean> beans;
  private final ChildHost host;
  private final Map<String, Places> byBean = new HashMap<>();
  private final Map<String, Places> woken = new ConcurrentHashMap<>();

  /** The woken children whose entries are still being read or written, so that they have no activation yet. */
  private final Set<String> waking = new HashSet<>();

  /** Whether the woken children could double without exhausting the heap, whatever their size. */
  private boolean halfOfHeapFree;

  private static final class Places {
    final int limit;
    int taken;

    /** The woken children whose work is running. */
    int working;

    long lastWake = System.nanoTime();

    /** Whether a woken child has yet to start, or waits for a slot. */
    boolean hasQueue;

    Places(int limit) {
      this.limit = limit;
    }
  }

  WakeLimit(List<SupervisedBean> beans, ChildHost host) {
    this.beans = beans;
    this.host = host;
  }

  boolean includes(String child) {
    return woken.containsKey(child);
  }

  /** Frees the places of the children that have done their work, or have ended. */
  void update() {
    Runtime heap = Runtime.getRuntime();
    halfOfHeapFree = heap.totalMemory() - heap.freeMemory() < heap.maxMemory() / 2;
    for (Places places : byBean.values()) {
      places.hasQueue = false;
      places.working = 0;
    }
    woken.forEach((name, places) -> {
      LiveChild child = host.activationOf(name).orElse(null);
      if (waking.contains(name)
          || (child != null && (!child.isRunning() || child.timers().hasQueuedRun()))) {
        places.hasQueue = true;
      } else if (child != null && child.idleness().hasDueDelivery()) {
        boolean waits = child.idleness().idleOrWaitingSince().isPresent();
        places.hasQueue |= waits;
        places.working += waits ? 0 : 1;
      } else {
        woken.remove(name);
        places.taken--;
      }
    });
  }

  boolean hasPlace(String bean, boolean lacksMemory) {
    Places places = placesOf(bean);
    int limit = Math.max(places.limit, halfOfHeapFree ? 2 * places.working : 0);
    return places.taken < (lacksMemory ? 1 : limit)
        || (!lacksMemory
            && !places.hasQueue
            && System.nanoTime() - places.lastWake > STALLED_NANOS);
  }

  void begin(String child, String bean) {
    Places places = placesOf(bean);
    places.lastWake = System.nanoTime();
    waking.add(child);
    if (woken.putIfAbsent(child, places) == null) {
      places.taken++;
    }
  }

  /** The holder has decided on a child, which has an activation if it was woken. */
  void decided(String child) {
    waking.remove(child);
  }

  private Places placesOf(String name) {
    return byBean.computeIfAbsent(
        name,
        first -> new Places(beans.stream()
            .filter(bean -> BeanNames.all(bean).contains(name))
            .findFirst()
            .map(this::limitOf)
            .orElse(MAX)));
  }

  /** As many children may wait for a slot as have one, so that no slot stays free. */
  private int limitOf(SupervisedBean bean) {
    long concurrent = 2L * host.deliveries().laneOf(bean).limit();
    int active = bean.policy().onDemand().map(OnDemand::maxActive).orElse(MAX);
    return (int) Math.max(MIN, Math.min(MAX, Math.min(concurrent, active)));
  }
}
