package io.supervised.job.core;

import io.supervised.job.rows.PagedRows;
import io.supervised.job.rows.SimulatedOwner;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/** The owner of a queue on simulated pages. A turn is durable before it returns, unless it is told to lose its commit. */
final class SimulatedQueue implements Surroundings {

  static final long SECOND = 1_000_000;
  static final long DAY = 86_400 * SECOND;

  final SimulatedOwner owner;
  final Set<String> members = new TreeSet<>();

  /** The callbacks of the committed turns. */
  final List<String> sent = new ArrayList<>();

  long now = 1_000 * DAY;
  boolean outboxIsFull;
  PagedRows rows;
  QueueMachine machine;

  private final List<String> sending = new ArrayList<>();
  private long epoch;

  SimulatedQueue(Random random) {
    owner = new SimulatedOwner(random, 16 << 10);
    rows = owner.open(now / 1_000);
    machine = new QueueMachine(rows, epoch, 4 << 10);
  }

  void failOver() {
    var _ = owner.crash();
    sending.clear();
    rows = owner.open(now / 1_000);
    machine = new QueueMachine(rows, ++epoch, 4 << 10);
  }

  void commit() {
    owner.store(rows.commit(now / 1_000), 0);
    owner.makeDurable();
    sent.addAll(sending);
    sending.clear();
  }

  Reply exchange(Exchange exchange) {
    Reply reply = machine.exchange(exchange, this);
    commit();
    return reply;
  }

  /** Lets the background work catch up if the queue is full. */
  Answer ask(Request request) {
    while (true) {
      List<Answer> answers =
          exchange(new Exchange("client", List.of(request), null)).answers();
      owner.runAll();
      if (!answers.isEmpty()) {
        return answers.getFirst();
      }
    }
  }

  /** Takes all turns that are due. */
  void catchUp() {
    do {
      machine.tick(this);
      commit();
      owner.runAll();
    } while (machine.nextTick() <= now);
  }

  @Override
  public long now() {
    return now;
  }

  @Override
  public Set<String> members() {
    return Set.copyOf(members);
  }

  @Override
  public long retention() {
    return DAY;
  }

  @Override
  public boolean send(Value callback) {
    return !outboxIsFull && sending.add(new String(callback.bytes(), StandardCharsets.UTF_8));
  }

  static Value text(String text) {
    return Value.inline(text.getBytes(StandardCharsets.UTF_8));
  }
}
