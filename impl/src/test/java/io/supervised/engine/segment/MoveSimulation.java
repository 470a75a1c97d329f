package io.supervised.engine.segment;

import static java.util.Objects.requireNonNull;

import io.supervised.ChildState;
import io.supervised.Restart;
import io.supervised.RestartLimit;
import io.supervised.Supervised;
import io.supervised.Token;
import io.supervised.engine.child.activation.ExitReason;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.Registrar.StartOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Simulates one child that counts its calls and moves between segments, whose holders change, die and lose their leases, while commands are
 * lost, delayed or duplicated. The next event is drawn from a seed.
 */
final class MoveSimulation {

  static final String CHILD = "x";
  static final int HOME = 0;
  private static final int SEGMENTS = 4;
  private static final RestartLimit LIMIT =
      new RestartLimit(Supervised.UNLIMITED, Duration.ofSeconds(5));

  final Random random;
  final List<String> trace = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();
  private final Map<Integer, ChildEntry> entries = new HashMap<>();
  private final Map<Integer, ChildEntry> states = new HashMap<>();
  private final List<SimulatedSegmentHolder> holders = new ArrayList<>();
  private final List<Runnable> inFlight = new ArrayList<>();
  private @Nullable SimulatedSegmentHolder runner;
  private Token activation = new Token(0, "", 0, 0);
  private int count;
  private int acknowledged;
  private int operations;
  private long grants;
  private int place = HOME;
  private @Nullable SimulatedMoveRequest pendingMove;
  private boolean faultFree = true;

  MoveSimulation(Random random) {
    this.random = random;
    for (int segment = 0; segment < SEGMENTS; segment++) {
      holders.add(new SimulatedSegmentHolder(segment, ++grants, this));
    }
    holders.forEach(SimulatedSegmentHolder::open);
    runUntilQuiescent(1000);
    StoredSpec spec = new StoredSpec(
        CHILD, Restart.PERMANENT, LIMIT, StoredSpec.DEFAULT_STOP, StoredSpec.ANYWHERE, new byte[0]);
    var _ = holders
        .get(HOME)
        .registrar()
        .start(List.of(new StartOrder(CHILD, operation(), spec.encoded())));
    runUntilQuiescent(1000);
    faultFree = false;
  }

  private UUID operation() {
    return new UUID(0, ++operations);
  }

  // ---- events

  /** Runs a random pending event; false if there is none. */
  boolean runNextEvent() {
    if (inFlight.isEmpty()) {
      return false;
    }
    inFlight.remove(random.nextInt(inFlight.size())).run();
    return true;
  }

  /** Runs without further faults; false if events are still pending after this many steps. */
  boolean runUntilQuiescent(int steps) {
    faultFree = true;
    int left = steps;
    while (left > 0 && runNextEvent()) {
      left--;
    }
    return inFlight.isEmpty();
  }

  /** A user moves the child, unless the last move is incomplete. */
  void move() {
    if (pendingMove == null) {
      pendingMove = new SimulatedMoveRequest(this, operation(), 1 + random.nextInt(SEGMENTS - 1));
      trace.add("move to " + pendingMove.to());
      pendingMove.begin();
    }
  }

  /** Called when the move has been acknowledged. */
  void accepted(int to) {
    place = to;
  }

  /** Called when the move is complete. */
  void arrived() {
    pendingMove = null;
  }

  void call() {
    if (runner != null) {
      count++;
      int counted = count;
      var _ = runner.saveCount(activation, counted).thenAccept(kept -> {
        if (kept) {
          acknowledged = Math.max(acknowledged, counted);
        }
      });
    }
  }

  void crash() {
    if (runner != null) {
      trace.add("crash");
      SimulatedSegmentHolder on = runner;
      runner = null;
      on.ended(activation, ExitReason.CRASHED);
    }
  }

  /** Hands off a segment gracefully. */
  void handOff() {
    SimulatedSegmentHolder holder = any();
    trace.add("hand off " + holder.segment());
    holder.release();
  }

  void expireLease() {
    SimulatedSegmentHolder holder = any();
    trace.add("lapse " + holder.segment());
    holder.expireLease();
  }

  void kill() {
    SimulatedSegmentHolder holder = any();
    trace.add("kill " + holder.segment());
    if (runner == holder) {
      runner = null;
    }
    holder.die();
    replaceHolder(holder);
  }

  private SimulatedSegmentHolder any() {
    return holders.get(random.nextInt(SEGMENTS));
  }

  /** The next holder is granted the segment; grants are numbered in the order in which they are made, across all segments. */
  void replaceHolder(SimulatedSegmentHolder before) {
    SimulatedSegmentHolder next = new SimulatedSegmentHolder(before.segment(), ++grants, this);
    holders.set(before.segment(), next);
    next.open();
  }

  // ---- from the holders

  void later(Runnable event) {
    inFlight.add(event);
  }

  /** Draws whether a fault occurs, such as a lost message or a view change. */
  boolean drawFault() {
    return !faultFree && random.nextInt(6) == 0;
  }

  void written(int segment, ChildEntry entry) {
    entries.merge(segment, entry, MoveSimulation::later);
  }

  void stateWritten(int segment, ChildEntry state) {
    states.merge(segment, state, MoveSimulation::later);
  }

  private static ChildEntry later(ChildEntry one, ChildEntry other) {
    return other.isNewerThan(one) ? other : one;
  }

  Map<String, ChildEntry> known(int segment) {
    ChildEntry entry = entries.get(segment);
    return entry == null ? Map.of() : Map.of(CHILD, entry);
  }

  @Nullable
  ChildEntry state(int segment) {
    return states.get(segment);
  }

  void begins(SimulatedSegmentHolder on, Token token, int restored) {
    trace.add("begin in " + on.segment() + " " + token + " from " + restored);
    checkInvariant(runner == null, "runs twice");
    checkInvariant(token.compareTo(activation) > 0, "goes back to an earlier token");
    checkInvariant(restored >= acknowledged, "has lost acknowledged calls: " + acknowledged);
    runner = on;
    activation = token;
    count = restored;
  }

  /** Stops the child on request, after it has saved its state. */
  void stopped(SimulatedSegmentHolder on, Token token) {
    if (runner == on && token.equals(activation)) {
      trace.add("end");
      var _ = on.saveCount(token, count);
      runner = null;
      on.ended(token, ExitReason.ASKED);
    }
  }

  /** Sends a command to the node that holds the segment on delivery. */
  CompletableFuture<Reply> send(int segment, Function<Registrar, CompletionStage<Reply>> command) {
    CompletableFuture<Reply> answer = new CompletableFuture<>();
    boolean lost = drawFault();
    for (int copy = drawFault() ? 2 : lost ? 0 : 1; copy > 0; copy--) {
      later(() ->
          holders.get(segment).execute(command, reply -> later(() -> answer.complete(reply))));
    }
    if (lost) {
      later(() -> answer.complete(Reply.of(Kind.UNSETTLED))); // the command or its reply is lost
    }
    return answer;
  }

  void sendHandoff(Handover handover, SegmentHint to, Consumer<Boolean> arrived) {
    CompletableFuture<Reply> received =
        send(to.segment(), registrar -> registrar.receive(handover));
    CompletableFuture<Reply> referred = handover.from() == HOME
        ? received
        : received.thenCompose(reply -> reply.kind() == Kind.DONE
            ? send(HOME, registrar -> registrar.refer(CHILD, to.segment(), to.moves()))
            : received);
    var _ = referred.thenAccept(reply -> arrived.accept(reply.kind() == Kind.DONE));
  }

  // ---- invariants

  private void checkInvariant(boolean holds, String otherwise) {
    if (!holds) {
      trace.add("the child " + otherwise);
      violations.add(otherwise);
    }
  }

  /** The violated invariants, once no event is pending. */
  List<String> findViolations() {
    List<String> found = new ArrayList<>(violations);
    if (pendingMove != null) {
      found.add("the move to " + pendingMove.to() + " is not through");
    }
    if (runner == null || runner.segment() != place) {
      found.add("does not run in " + place);
    }
    for (int segment = 0; segment < SEGMENTS; segment++) {
      ChildEntry entry = entries.get(segment);
      if (entry != null && entry.shouldRun() != (segment == place)) {
        found.add(segment + " says " + entry);
      }
    }
    if (!isActiveAt(place)) {
      found.add("nobody is told that it runs in " + place);
    }
    DesiredState home = requireNonNull(entries.get(HOME)).desired();
    if (place != HOME && !home.equals(new DesiredState.Placed(place))) {
      found.add("its first segment says " + home);
    }
    if (count < acknowledged) {
      found.add("has lost acknowledged calls");
    }
    return found;
  }

  private boolean isActiveAt(int segment) {
    ChildEntry entry = entries.get(segment);
    return entry != null
        && entry.report() != null
        && entry.report().state() == ChildState.ACTIVE
        && entry.report().token().equals(activation);
  }
}
