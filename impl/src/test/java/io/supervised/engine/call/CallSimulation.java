package io.supervised.engine.call;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Simulates nodes that call one child, which moves between them, crashes, and is located with a delay. Runs in one thread on a virtual clock, and is determined by a seed. Only the channel, the clock and the child are simulated.
 */
final class CallSimulation {

  static final String CHILD = "diary";
  private static final int NODES = 3;
  private static final long END_OF_FAULTS = MILLISECONDS.toNanos(400);
  private static final long END = MILLISECONDS.toNanos(1_500);
  private static final Method WRITE = method();

  final SplittableRandom random;
  final List<SimulatedNode> nodes = new ArrayList<>();
  private final Scenario scenario;
  private final double maxLatencyMillis;
  private final PriorityQueue<Event> eventQueue =
      new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::number));
  private final Map<String, TrackedCall> calls = new LinkedHashMap<>();
  private final List<String> written = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();
  private long now;
  private long events;
  private long moves;

  private record Event(long at, long number, Runnable action) {}

  /** A call and its outcome. */
  private static final class TrackedCall {
    private final SimulatedNode caller;
    private final long callerDeadline; // by the caller's clock
    private final long deadline;
    private final CompletableFuture<?> outcome;
    private int runs;

    TrackedCall(
        SimulatedNode caller, long callerDeadline, long deadline, CompletableFuture<?> outcome) {
      this.caller = caller;
      this.callerDeadline = callerDeadline;
      this.deadline = deadline;
      this.outcome = outcome;
    }
  }

  /** The child, which records each call. */
  interface Diary {
    String write(String call);
  }

  /** Whether a node leaves or dies during the run. */
  enum Scenario {
    ALL_STAY,
    ONE_LEAVES,
    ONE_DIES
  }

  CallSimulation(long seed, Scenario scenario) {
    this.random = new SplittableRandom(seed);
    this.scenario = scenario;
    this.maxLatencyMillis = random.nextInt(3) == 0 ? 0.05 : 3;
    for (int i = 0; i < NODES; i++) {
      nodes.add(new SimulatedNode(this, i));
    }
    nodes.forEach(node -> nodes.forEach(node::addMember));
  }

  /** Runs the simulation to its end. */
  CallSimulation run() {
    placeChild(nodes.get(0));
    nodes.forEach(this::call);
    after(MILLISECONDS.toNanos(20), this::injectFault);
    while (!eventQueue.isEmpty() && eventQueue.element().at() <= END) {
      Event next = eventQueue.remove();
      now = next.at();
      next.action().run();
    }
    check();
    return this;
  }

  // ---- time

  long now() {
    return now;
  }

  void after(long nanos, Runnable action) {
    eventQueue.add(new Event(now + nanos, events++, action));
  }

  long upTo(double millis) {
    return random.nextLong((long) (millis * 1_000_000)) + 1;
  }

  long latency() {
    return upTo(maxLatencyMillis);
  }

  // ---- calls and faults

  private void call(SimulatedNode caller) {
    int burst = 1 + random.nextInt(4);
    for (int i = 0; i < burst; i++) {
      makeCall(caller);
    }
    if (now < END_OF_FAULTS + MILLISECONDS.toNanos(100)) {
      after(upTo(6), () -> {
        if (caller.isAlive()) {
          call(caller);
        }
      });
    }
  }

  private void makeCall(SimulatedNode caller) {
    String name = caller + "-" + String.format("%05d", calls.size());
    Duration within =
        Duration.ofNanos(MILLISECONDS.toNanos(5) + upTo(random.nextInt(4) == 0 ? 20 : 300));
    CompletableFuture<?> outcome =
        caller.calls().router().callAsync(CHILD, Diary.class, WRITE, new Object[] {name}, within);
    calls.put(
        name,
        new TrackedCall(
            caller, caller.clock() + within.toNanos(), now + within.toNanos(), outcome));
  }

  /** Records that the child has run a call. */
  void ran(String call) {
    TrackedCall known = calls.get(call);
    if (known == null) {
      problems.add(call + " was never made");
      return;
    }
    known.runs++;
    long late = known.caller.clock() - known.callerDeadline;
    if (late > 0) {
      problems.add(call + " ran " + late + " ns after its deadline");
    }
    written.add(call);
  }

  private void injectFault() {
    if (now > END_OF_FAULTS) {
      return;
    }
    SimulatedNode holder = holder();
    if (holder == null) {
      after(upTo(10), this::injectFault); // the child is already moving
      return;
    }
    boolean ends =
        scenario != Scenario.ALL_STAY && random.nextInt(3) == 0 && liveNodes().size() == NODES;
    if (!ends) {
      holder.stopChild(() -> after(upTo(10), this::placeAnywhere));
    } else if (scenario == Scenario.ONE_DIES) {
      holder.die();
      after(upTo(10), () -> announceRemovalAndFailOver(holder));
    } else {
      holder.stopChild(() -> {
        holder.leave(() -> {
          holder.die();
          announceRemovalAndFailOver(holder);
        });
      });
    }
  }

  private void announceRemovalAndFailOver(SimulatedNode gone) {
    nodes.forEach(node -> after(upTo(5), () -> node.onNodeRemoved(gone)));
    after(upTo(20), this::placeAnywhere);
  }

  private void placeAnywhere() {
    List<SimulatedNode> liveNodes = liveNodes();
    placeChild(liveNodes.get(random.nextInt(liveNodes.size())));
    after(MILLISECONDS.toNanos(5) + upTo(60), this::injectFault);
  }

  private void placeChild(SimulatedNode at) {
    long version = ++moves;
    nodes.forEach(node -> after(upTo(15), () -> node.updateLocation(at, version)));
    after(upTo(10), at::startChild);
  }

  private @Nullable SimulatedNode holder() {
    return nodes.stream().filter(SimulatedNode::hasChild).findAny().orElse(null);
  }

  List<SimulatedNode> liveNodes() {
    return nodes.stream().filter(SimulatedNode::isAlive).toList();
  }

  // ---- invariants

  private void check() {
    calls.forEach((call, tracked) -> {
      if (tracked.runs > 1) {
        problems.add(call + " ran " + tracked.runs + " times");
      }
      if (tracked.caller.isAlive()) {
        checkOutcome(call, tracked);
      }
    });
    nodes.forEach(this::checkOrder);
    if (holder() == null) {
      problems.add("the child is gone");
    }
    calls.forEach((call, tracked) -> {
      if (tracked.caller.isAlive()
          && tracked.runs == 0
          && tracked.deadline > END_OF_FAULTS + MILLISECONDS.toNanos(300)) {
        problems.add(call + " did not run although all was well: " + tracked.outcome);
      }
    });
  }

  private void checkOrder(SimulatedNode node) {
    String last = "";
    for (String call : written) {
      if (call.startsWith(node + "-")) {
        expect(call.compareTo(last) > 0, call + " ran after " + last);
        last = call;
      }
    }
  }

  private void checkOutcome(String call, TrackedCall tracked) {
    if (!tracked.outcome.isDone()) {
      problems.add(call + " never ended");
      return;
    }
    Throwable failure = tracked.outcome.handle((value, failed) -> failed).join();
    if (failure == null) {
      expect(
          tracked.runs == 1 && call.equals(tracked.outcome.join()), call + " has returned without");
    } else if (failure instanceof NotExecutedException) {
      expect(tracked.runs == 0, call + " ran and said that it did not: " + failure.getMessage());
    } else {
      expect(failure instanceof OutcomeUnknownException, call + " ended with " + failure);
      boolean late = String.valueOf(failure.getMessage()).startsWith("SUPV00176");
      expect(late || scenario == Scenario.ONE_DIES, "nobody died, but " + failure.getMessage());
    }
  }

  private void expect(boolean condition, String otherwise) {
    if (!condition) {
      problems.add(otherwise);
    }
  }

  List<String> problems() {
    return problems;
  }

  /** The number of calls that ran, and the total. */
  String summary() {
    return written.size() + " of " + calls.size();
  }

  int runs() {
    return written.size();
  }

  private static Method method() {
    try {
      return Diary.class.getMethod("write", String.class);
    } catch (NoSuchMethodException impossible) {
      throw new AssertionError(impossible);
    }
  }
}
