package io.supervised.engine.call.broadcast;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.problem.LossReport;
import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.base.wire.FrameChannel;
import io.supervised.engine.call.broadcast.EventQueue.Entry;
import io.supervised.engine.call.broadcast.Subscriptions.Observer;
import io.supervised.engine.call.log.CallLog;
import io.supervised.engine.child.commit.HeldEvents;
import io.supervised.engine.child.executor.InterruptibleWork;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.problem.Problem;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends and receives the cluster-wide events of a node. Each peer and each group of observers has its own bounded queue and, while that is
 * not empty, its own thread, so that none delays another or a sender. Thread-safe.
 */
public final class Broadcaster implements FrameChannel.Receiver, AutoCloseable {

  private static final Duration PROBLEM_RETENTION = Duration.ofMinutes(5);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);
  /** A frame that has not arrived after this time was lost with its connection. */
  private static final Duration LONGEST_TRANSIT = Duration.ofSeconds(10);
  /** Qualifiers with members can make the number of distinct tags unbounded. */
  private static final int MAX_CACHED_ROUTES = 1_000;

  private final Subscriptions subscriptions;
  private final EventCodec codec;
  private final FrameChannel channel;
  private final Supplier<State> state;
  private final ExecutorService threads;
  private final Map<String, EventQueue> inboxes = new ConcurrentHashMap<>();
  private final Map<UUID, PeerStream> outboxes = new ConcurrentHashMap<>();
  private final Map<String, Map<String, List<Observer>>> observersByKeys =
      new ConcurrentHashMap<>();
  private final Map<UUID, Position> positions = new ConcurrentHashMap<>();
  private final Map<Set<String>, Route> routes = new HashMap<>();
  private List<Member> members = List.of();
  private final LongAdder sent = new LongAdder();
  private final LongAdder delivered = new LongAdder();
  private final LongAdder dropped = new LongAdder();
  private final LossReport drops =
      LossReport.of("events-dropped", CallLog.LOG::eventsDropped, PROBLEM_RETENTION, CallLog.LOG);
  private final LossReport unreadable = LossReport.of(
      "events-unreadable", CallLog.LOG::eventsUnreadable, PROBLEM_RETENTION, CallLog.LOG);

  /** The receivers of the events with certain tags, and the records that they share with this node. */
  private record Route(List<Consumer<byte[]>> receivers, Set<Class<?>> records) {}

  /** The number of the next event that is expected in a stream. */
  private record Position(long stream, long next) {}

  /**
   * The events of a node since its start.
   *
   * @param sent those that it has fired and, in a child, committed
   * @param delivered one for each event and group of observers
   * @param dropped one for each event and node or group that has missed it
   */
  public record Counts(long sent, long delivered, long dropped) {}

  /** The loader is the context class loader of observers. */
  public Broadcaster(
      Subscriptions subscriptions,
      Codec codec,
      FrameChannel channel,
      Supplier<State> state,
      String threadName,
      ClassLoader loader) {
    this.subscriptions = subscriptions;
    this.codec = new EventCodec(codec, subscriptions.types());
    this.channel = channel;
    this.state = state;
    this.threads = Executors.newCachedThreadPool(DaemonThreads.factory(threadName, loader));
  }

  /**
   * Copies an event that no child fires, and has it sent, without blocking.
   *
   * @param sender runs the sending at once, later or never
   * @throws io.supervised.SerializationException if the event violates the rules for values
   */
  public void fire(Object event, Set<String> tags, Executor sender) {
    byte[] payload = codec.encode(event, currentRoute(tags).records());
    sender.execute(() -> send(tags, payload));
  }

  /**
   * The same for an event of a child, which holds it until its commit.
   *
   * @param ownThread as in {@link HeldEvents#add}
   */
  public void fire(Object event, Set<String> tags, HeldEvents held, boolean ownThread) {
    byte[] payload = codec.encode(event, currentRoute(tags).records());
    if (!held.add(payload.length, () -> send(tags, payload), ownThread)) {
      drop(1, "child '" + held.childName() + "' has stopped or has too many uncommitted events");
    }
  }

  private synchronized void send(Set<String> tags, byte[] payload) {
    sent.increment();
    currentRoute(tags).receivers().forEach(to -> to.accept(payload));
  }

  private synchronized Route currentRoute(Set<String> tags) {
    State now = state.get();
    if (!now.members().equals(members) || routes.size() > MAX_CACHED_ROUTES) {
      members = now.members();
      routes.clear();
      outboxes.keySet().retainAll(members.stream().map(Member::data).toList());
    }
    return routes.computeIfAbsent(tags, key -> route(key, now.self()));
  }

  private Route route(Set<String> tags, Member self) {
    List<Member> peers = new ArrayList<>();
    List<Consumer<byte[]>> receivers = new ArrayList<>();
    for (Member member : members) {
      String keys = Subscriptions.matching(member, tags);
      if (!keys.isEmpty() && !member.data().equals(self.data())) {
        peers.add(member);
        EventQueue outbox =
            outboxes.computeIfAbsent(member.data(), address -> new PeerStream(member)).queue;
        receivers.add(payload -> {
          if (!outbox.offer(new Entry(keys, payload))) {
            drop(1, "the queue to node '" + member.name() + "' is full");
          }
        });
      }
    }
    String own = Subscriptions.matching(self, tags);
    receivers.add(payload -> dispatch(new Entry(own, payload)));
    return new Route(receivers, codec.sharedWith(peers));
  }

  /** The numbered events for one peer. */
  private final class PeerStream {
    final long id = ThreadLocalRandom.current().nextLong();
    final EventQueue queue = new EventQueue(threads, this::send);
    final AtomicLong number = new AtomicLong();
    final Member peer;
    volatile long lastSentNanos;

    PeerStream(Member peer) {
      this.peer = peer;
    }

    private void send(List<Entry> batch) {
      if (channel.send(peer.data(), new EventFrame(id, number.get(), batch).encode())) {
        lastSentNanos = System.nanoTime();
        number.addAndGet(batch.size());
      } else {
        drop(batch.size(), "node '" + peer.name() + "' is unreachable");
      }
    }
  }

  /** A channel that was reset can repeat or skip frames. */
  @Override
  public void receive(UUID from, byte[] bytes, int offset, int length) {
    EventFrame frame;
    try {
      frame = EventFrame.decode(ByteBuffer.wrap(bytes, offset, length));
    } catch (BufferUnderflowException truncated) {
      dropUnreadable(truncated);
      return;
    }
    Position last = positions.get(from);
    long missed =
        last == null || last.stream() != frame.stream() ? 0 : frame.number() - last.next();
    if (missed > 0) {
      drop(missed, "a connection to this node was reset");
    } else if (missed < 0) {
      return;
    }
    if (last == null && positions.size() > MAX_CACHED_ROUTES) {
      positions
          .keySet()
          .retainAll(state.get().members().stream().map(Member::data).toList());
    }
    frame.events().forEach(this::dispatch); // first, so that traffic() never misses them
    positions.put(
        from, new Position(frame.stream(), frame.number() + frame.events().size()));
  }

  private void dispatch(Entry event) {
    for (String group : observers(event).keySet()) {
      EventQueue inbox = inboxes.computeIfAbsent(
          group, name -> new EventQueue(threads, batch -> batch.forEach(e -> deliver(name, e))));
      if (!inbox.offer(event)) {
        drop(1, "the queue of the observers in " + group + " is full");
      }
    }
  }

  private Map<String, List<Observer>> observers(Entry event) {
    Map<String, List<Observer>> known = observersByKeys.get(event.keys());
    return known != null
        ? known
        : observersByKeys.computeIfAbsent(
            event.keys(),
            keys -> subscriptions.observers().stream()
                .filter(observer -> keys.lines().anyMatch(observer.key()::equals))
                .collect(Collectors.groupingBy(Observer::group)));
  }

  private void deliver(String group, Entry entry) {
    Object event;
    try {
      event = codec.decode(entry.payload());
    } catch (ReflectiveOperationException | RuntimeException | LinkageError failed) {
      dropUnreadable(failed);
      return;
    }
    for (Observer observer : requireNonNull(observers(entry).get(group))) {
      if (threads.isShutdown()) {
        drop(1, "the node has stopped");
        return;
      }
      Thread.interrupted(); // an observer must not pass its interrupt on to the next
      InterruptibleWork.ofObserver(threads::isShutdown)
          .run(() -> observer.action().accept(event));
    }
    delivered.increment();
  }

  private void drop(long count, String reason) {
    dropped.add(count);
    drops.add(reason, count);
  }

  private void dropUnreadable(Throwable cause) {
    dropped.increment();
    unreadable.add(cause.toString(), 1);
  }

  public Counts counts() {
    return new Counts(sent.sum(), delivered.sum(), dropped.sum());
  }

  /** Reads each step of an event's way before the next one, so that an event which moves on meanwhile is seen. */
  public EventTraffic traffic() {
    Set<String> busy = new TreeSet<>();
    Map<Long, Long> sending = new HashMap<>();
    for (Member member : state.get().members()) {
      PeerStream stream = outboxes.get(member.data());
      if (stream != null && stream.queue.isBusy()) {
        busy.add("the queue to " + member.name());
      } else if (stream != null
          && System.nanoTime() - stream.lastSentNanos < LONGEST_TRANSIT.toNanos()) {
        sending.put(stream.id, stream.number.get());
      }
    }
    Map<Long, Long> received = new HashMap<>();
    positions.values().forEach(position -> received.put(position.stream(), position.next()));
    inboxes.keySet().stream()
        .filter(group -> requireNonNull(inboxes.get(group)).isBusy())
        .forEach(busy::add);
    return new EventTraffic(busy, sending, received, counts());
  }

  public List<Problem> problems() {
    return Stream.concat(drops.problem().stream(), unreadable.problem().stream())
        .toList();
  }

  /** Waits up to a second for the queued events to be sent. */
  public void flush() {
    finish(outboxes.values().stream().map(stream -> stream.queue));
  }

  /** Waits up to a second for the observers, and then interrupts them. */
  @Override
  public void close() {
    finish(inboxes.values().stream());
    threads.shutdownNow();
  }

  private void finish(Stream<EventQueue> queues) {
    long deadline = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
    int remaining = queues.mapToInt(queue -> queue.finish(deadline)).sum();
    if (remaining > 0) {
      drop(remaining, "the node has stopped");
    }
  }
}
