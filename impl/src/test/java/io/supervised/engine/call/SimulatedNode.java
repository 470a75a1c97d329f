package io.supervised.engine.call;

import io.supervised.engine.base.wire.FrameChannel;
import io.supervised.engine.call.location.PlainChildren;
import io.supervised.engine.call.location.PlainLocations;
import io.supervised.engine.child.mailbox.CallChains;
import io.supervised.engine.child.mailbox.Callee;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.core.member.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The call layer of a node. Its clock has a random offset and drift. */
final class SimulatedNode implements PlainLocations, FrameChannel {

  private static final double MAX_DRIFT = 0.004;
  private static final CallOptions OPTIONS =
      new CallOptions(Duration.ofSeconds(5), 10_000, 10_000, List.of());

  private final CallSimulation simulation;
  private final int index;
  private final NodeId id;
  private final long offset;
  private final double rate;
  private final CallExchange calls;
  private final Map<SimulatedNode, Long> lastArrivals = new HashMap<>();
  private final Set<NodeId> known = new HashSet<>();
  private @Nullable SimulatedNode knownHolder;
  private long locationVersion;
  private @Nullable SimulatedChild child;
  private boolean alive = true;

  SimulatedNode(CallSimulation simulation, int index) {
    this.simulation = simulation;
    this.index = index;
    this.id = new NodeId(new UUID((index + 1L) << 32, index));
    this.offset = simulation.random.nextLong(1L << 40);
    this.rate = 1 + (simulation.random.nextDouble() * 2 - 1) * MAX_DRIFT;
    this.calls = new CallExchange(
        OPTIONS,
        this,
        new PlainChildren() {
          @Override
          public @Nullable Callee find(String name) {
            return running();
          }

          @Override
          public boolean isAboutToStart(String name) {
            return id.equals(hostOf(name));
          }
        },
        List.of(CallSimulation.Diary.class),
        new CallChains(),
        new Codec(
            AllowList.of(List.of(CallSimulation.Diary.class), List.of()),
            List.of(),
            CallSimulation.class.getClassLoader(),
            OPTIONS.maxBytes(),
            NoReferences.INSTANCE),
        this,
        (millis, task) -> simulation.after(millis * 1_000_000L, () -> whenAlive(task)),
        Runnable::run,
        Runnable::run,
        this::clock);
  }

  void addMember(SimulatedNode other) {
    known.add(other.id);
  }

  long clock() {
    return offset + (long) (simulation.now() * rate);
  }

  private void whenAlive(Runnable task) {
    if (alive) {
      task.run();
    }
  }

  CallExchange calls() {
    return calls;
  }

  boolean isAlive() {
    return alive;
  }

  // ---- the child

  private @Nullable Callee running() {
    SimulatedChild here = child;
    return here != null && here.isRunning() ? here : null;
  }

  boolean hasChild() {
    return child != null;
  }

  void startChild() {
    if (!alive) {
      return;
    }
    child = new SimulatedChild(simulation);
    simulation.after(
        simulation.upTo(1), () -> whenAlive(() -> calls.onStartOutcome(CallSimulation.CHILD)));
  }

  /** Stops the child, and then runs the callback. */
  void stopChild(Runnable then) {
    SimulatedChild stopping = child;
    if (stopping != null) {
      stopping.stop(() -> {
        child = null;
        then.run();
      });
    }
  }

  /** Records the location of the child, unless a newer one is known. */
  void updateLocation(SimulatedNode holder, long version) {
    if (version > locationVersion) {
      locationVersion = version;
      knownHolder = holder;
    }
  }

  // ---- death and departure

  void die() {
    alive = false;
    if (child != null) {
      child.die();
    }
    child = null;
  }

  /** Leaves, and runs the callback when all other nodes have acknowledged it. */
  void leave(Runnable then) {
    var _ = calls.leave().thenRun(then);
  }

  void onNodeRemoved(SimulatedNode gone) {
    if (alive) {
      known.remove(gone.id);
      calls.onNodesRemoved(Set.of(gone.id));
    }
  }

  // ---- the view of the cluster

  @Override
  public NodeId self() {
    return id;
  }

  @Override
  public Set<NodeId> members() {
    return known;
  }

  @Override
  public @Nullable NodeId hostOf(String name) {
    return knownHolder == null ? null : knownHolder.id;
  }

  @Override
  public boolean isKnownAbsent(String name) {
    return !name.equals(CallSimulation.CHILD) && id.equals(hostOf(name));
  }

  @Override
  public Optional<String> givenUpReason(String name) {
    return Optional.empty();
  }

  @Override
  public Optional<String> remoteLocation(String name) {
    return Optional.empty();
  }

  @Override
  public void recordLocation(String name, String where) {
    throw new AssertionError("nothing is elsewhere");
  }

  @Override
  public void forgetLocation(String name) {
    // nothing is elsewhere
  }

  @Override
  public boolean hasLostQuorum() {
    return false;
  }

  @Override
  public @Nullable UUID addressOf(NodeId node) {
    return known.contains(node) ? node.incarnation() : null;
  }

  @Override
  public String nameOf(NodeId node) {
    return node.toString();
  }

  // ---- the channel: ordered between two nodes, with occasional duplicates

  @Override
  public boolean send(UUID to, byte[] frame) {
    for (SimulatedNode other : simulation.nodes) {
      if (other.id.incarnation().equals(to)) {
        long arrival = Math.max(
            other.lastArrivals.getOrDefault(this, 0L) + 1, simulation.now() + simulation.latency());
        other.lastArrivals.put(this, arrival);
        deliver(other, frame, arrival);
        if (simulation.random.nextInt(20) == 0) {
          long again = arrival + simulation.upTo(30);
          deliver(other, frame, again);
        }
        return true;
      }
    }
    return false;
  }

  private void deliver(SimulatedNode other, byte[] frame, long arrival) {
    simulation.after(
        arrival - simulation.now(),
        () -> other.whenAlive(() -> other.calls.receive(id.incarnation(), frame, 0, frame.length)));
  }

  @Override
  public String toString() {
    return "n" + index;
  }
}
