package io.supervised.engine.core;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The tables of database discovery. The statements of different heartbeats interleave, run late, and fail. */
final class SimulatedDatabase {

  static final int TOLERANCE = 900;

  private final World world;
  private final Map<NodeId, NodeRow> rows = new LinkedHashMap<>();
  private final long[] lostUntil;
  private Epoch generation = Epoch.NONE;

  SimulatedDatabase(World world) {
    this.world = world;
    this.lostUntil = new long[world.plan.hosts()];
  }

  /** An outage can outlast the other faults. */
  void lose(long hosts, int duration) {
    for (int host = 0; host < lostUntil.length; host++) {
      if (((hosts >> host) & 1) == 1) {
        lostUntil[host] = world.now() + duration;
      }
    }
  }

  boolean isReachable(SimulatedProcess from) {
    return world.now() >= lostUntil[from.host()];
  }

  void remove(SimulatedProcess stopped) {
    if (isReachable(stopped)) {
      rows.remove(stopped.id());
    }
  }

  void exchange(SimulatedProcess from, Effect.Heartbeat heartbeat) {
    later(from, () -> {
      NodeRow present = rows.get(heartbeat.row().node());
      if (present == null || present.beat() <= heartbeat.row().beat()) {
        rows.put(heartbeat.row().node(), heartbeat.row());
        later(from, () -> advance(from, heartbeat));
      }
    });
  }

  private void advance(SimulatedProcess from, Effect.Heartbeat heartbeat) {
    if (generation.round() < heartbeat.generation().round()) {
      generation = heartbeat.generation();
    }
    Epoch read = generation;
    later(from, () -> {
      heartbeat.expired().forEach(row -> rows.remove(row.node(), row));
      List<NodeRow> all = List.copyOf(rows.values());
      later(from, () -> {
        all.forEach(row -> from.learn(List.of(row.address())));
        from.take(new Input.TableRead(heartbeat, read, all));
      });
    });
  }

  private void later(SimulatedProcess from, Runnable statement) {
    boolean slow =
        !world.healed() && world.random.nextInt(200) < world.plan.weather().slow();
    world.after(world.random.nextInt(slow ? 800 : 4), () -> {
      if (isReachable(from)) {
        statement.run();
      }
    });
  }
}
