package io.supervised.job.core;

import static java.util.Objects.requireNonNull;

import io.supervised.job.core.Exchange.Event;
import io.supervised.job.core.Exchange.Notice;
import io.supervised.job.core.Reply.Grant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** One node of a simulation, with its requests and its worker. */
final class SimulatedNode {

  final String id;
  final List<Request> requests = new ArrayList<>();
  final List<Grant> running = new ArrayList<>();

  /** Whether it has news, or has been woken. */
  boolean due = true;

  Traits traits = Traits.NONE;

  private final Limits limits;
  private final Deque<Grant> reserve = new ArrayDeque<>();
  private final List<Notice> notices = new ArrayList<>();
  private long sequence;
  private long received;
  private int slots;

  SimulatedNode(String id, Limits limits) {
    this.id = id;
    this.limits = limits;
  }

  boolean hasNews() {
    return due || !requests.isEmpty() || !notices.isEmpty();
  }

  Exchange exchange(int ahead) {
    due = false;
    slots = Math.min(slots, running.size());
    return new Exchange(
        id,
        List.copyOf(requests),
        new Exchange.Report(
            id, ++sequence, limits, traits, received, running.size(), ahead, List.copyOf(notices)));
  }

  void replied(Reply reply, Consumer<Grant> started) {
    requests.subList(0, reply.answers().size()).clear();
    Reply.Work work = requireNonNull(reply.work());
    notices.subList(0, work.notices()).clear();
    due |= work.more();
    slots = work.slots();
    work.grants().forEach(grant -> received = grant.fence());
    reserve.addAll(work.grants());
    startReserve(started);
  }

  void end(Grant grant, Event event, long delay, Consumer<Grant> started) {
    running.remove(grant);
    String kind = "kind" + grant.fence() % 3;
    boolean failed = List.of(Event.RETRIED, Event.EXHAUSTED, Event.REJECTED).contains(event);
    Failure failure = failed ? Failure.of("attempt " + grant.attempt(), kind, "at " + kind) : null;
    notices.add(new Notice(grant.fence(), event, null, failure, delay));
    startReserve(started);
  }

  void survived(Grant grant) {
    notices.add(Notice.of(grant, Event.SURVIVED));
  }

  private void startReserve(Consumer<Grant> started) {
    while (!reserve.isEmpty() && running.size() < slots) {
      Grant grant = reserve.remove();
      running.add(grant);
      if (grant.announced() || grant.probation() > 0) {
        notices.add(Notice.of(grant, Event.BEGUN));
      }
      started.accept(grant);
    }
    while (running.isEmpty() && !reserve.isEmpty()) {
      notices.add(Notice.of(reserve.remove(), Event.RETURNED));
    }
  }
}
