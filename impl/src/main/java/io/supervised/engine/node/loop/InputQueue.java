package io.supervised.engine.node.loop;

import io.supervised.engine.core.message.GrantId;
import io.supervised.engine.core.message.Input.Event;
import io.supervised.engine.core.message.Input.Received;
import io.supervised.engine.core.message.Input.RetryDue;
import io.supervised.engine.core.message.Input.SegmentClosed;
import io.supervised.engine.core.message.Input.SegmentIdle;
import io.supervised.engine.core.message.Input.SegmentOpened;
import io.supervised.engine.core.message.Input.Tick;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Message.Held;
import io.supervised.engine.core.message.Message.Release;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The input queue of the event loop. Inputs about single segments have the lowest priority, so that the lease is renewed in time however many
 * segments open. Other messages are dropped when the queue is full, because senders repeat the essential ones.
 *
 * <p>A tick or a message replaces a queued one that it repeats, and a member's reports about its segments are combined. Otherwise they would accumulate
 * on a node that is short of CPU, and delay each renewal until it is useless.
 */
final class InputQueue {

  static final int MAX_MESSAGES = 10_000;

  /**
   * While inputs about segments wait, a tick is dropped unless so many inputs have followed the previous one. Ticks could otherwise take all the time
   * of a slow node, and the segments that it has closed with its last lease would not open again.
   */
  static final int INPUTS_PER_TICK = 16;

  private final Map<Object, Event> urgent = new LinkedHashMap<>();
  private final Map<Object, Event> aboutSegments = new LinkedHashMap<>();

  /** The inputs taken since the last tick, up to {@link #INPUTS_PER_TICK}. */
  private int sinceTick = INPUTS_PER_TICK;

  /** Whether a tick is being processed. Another one is dropped meanwhile. */
  private boolean ticking;

  synchronized void add(Event event) {
    Object subject = subjectOf(event);
    if (isAboutSegments(event)) {
      aboutSegments.merge(subject, event, InputQueue::combine);
    } else if (event instanceof Received
        ? urgent.size() < MAX_MESSAGES
        : !(event instanceof Tick) || acceptsTick()) {
      urgent.put(subject, event);
    }
    notifyAll();
  }

  private boolean acceptsTick() {
    return !ticking && (aboutSegments.isEmpty() || sinceTick == INPUTS_PER_TICK);
  }

  private static boolean isAboutSegments(Event event) {
    return event instanceof Received received
        ? received.message() instanceof Held || received.message() instanceof Release
        : event instanceof SegmentOpened
            || event instanceof SegmentClosed
            || event instanceof SegmentIdle
            || event instanceof RetryDue;
  }

  /** Equal for the inputs that one can stand for. */
  private static Object subjectOf(Event event) {
    if (!(event instanceof Received received)) {
      return event instanceof Tick ? Tick.class : new Object();
    }
    Message message = received.message();
    if (message instanceof Held held) {
      return List.of(received.from(), Held.class, held.epoch());
    } else if (message instanceof Release release) {
      return List.of(received.from(), Release.class, release.epoch());
    }
    return List.of(
        received.from(),
        message instanceof Message.Renew || message instanceof Message.Links
            ? message.getClass()
            : message);
  }

  /** Combines two reports with the same subject. */
  private static Event combine(Event queued, Event next) {
    Received earlier = (Received) queued;
    SortedMap<Integer, GrantId> all = new TreeMap<>(grantsIn(earlier));
    all.putAll(grantsIn((Received) next));
    return new Received(
        earlier.from(),
        earlier.message() instanceof Held held
            ? new Held(held.epoch(), all)
            : new Release(((Release) earlier.message()).epoch(), all));
  }

  private static SortedMap<Integer, GrantId> grantsIn(Received report) {
    return report.message() instanceof Held held
        ? held.segments()
        : ((Release) report.message()).segments();
  }

  /** Waits for the next input. The caller must have processed the previous one. */
  synchronized Event take() throws InterruptedException {
    if (Thread.interrupted()) { // a busy loop never waits
      throw new InterruptedException();
    }
    ticking = false;
    while (urgent.isEmpty() && aboutSegments.isEmpty()) {
      wait();
    }
    Iterator<Event> oldest =
        (urgent.isEmpty() ? aboutSegments : urgent).values().iterator();
    Event next = oldest.next();
    oldest.remove();
    ticking = next instanceof Tick;
    sinceTick = ticking ? 0 : Math.min(sinceTick + 1, INPUTS_PER_TICK);
    return next;
  }
}
