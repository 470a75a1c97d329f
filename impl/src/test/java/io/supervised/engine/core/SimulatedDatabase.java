package io.supervised.engine.core;

import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.member.NodeRow;
import io.supervised.engine.core.message.Effect;
import io.supervised.engine.core.message.Input;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The tables of database discovery. The statements of different heartbeats interleave, run late, and fail. */
final class SimulatedDatabase {

  static final int TOLERANCE = 900;

  private static final int FLICKER = 80;

  private final World world;
  private final Map<NodeId, NodeRow> rows = new LinkedHashMap<>();
  private final long[] lostUntil;
  private long openUntil;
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
    return world.now() < openUntil || world.now() >= lostUntil[from.host()];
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
        world.after(flicker(heartbeat), () -> later(from, () -> advance(from, heartbeat)));
      }
    });
  }

  /** Sometimes all hosts reach the database for a moment just before a founder advances the generation; returns how long. */
  private int flicker(Effect.Heartbeat heartbeat) {
    if (world.healed()
        || generation.equals(Epoch.NONE)
        || heartbeat.generation().round() <= generation.round()
        || world.plan.seed() % 3 != 0) {
      return 0;
    }
    openUntil = world.now() + FLICKER;
    return FLICKER;
  }

  private void advance(SimulatedProcess from, Effect.Heartbeat heartbeat) {
    if (generation.round() < heartbeat.generation().round()) {
      generation = heartbeat.generation();
    }
    Epoch read = generation;
    later(from, () -> {
      heartbeat.expired().forEach(row -> rows.remove(row.node(), row));
      List<NodeRow> all = List.copyOf(rows.values());
      world.after(delay(), () -> answer(from, new Input.TableRead(heartbeat, read, all)));
    });
  }

  /** An answer that is in flight when an outage begins arrives much later. */
  private void answer(SimulatedProcess to, Input.TableRead read) {
    world.after(isReachable(to) ? 0 : TOLERANCE, () -> {
      read.rows().forEach(row -> to.learn(List.of(row.address())));
      to.deliver(read);
    });
  }

  private void later(SimulatedProcess from, Runnable statement) {
    world.after(delay(), () -> {
      if (isReachable(from)) {
        statement.run();
      }
    });
  }

  private int delay() {
    boolean slow =
        !world.healed() && world.random.nextInt(200) < world.plan.conditions().slow();
    return world.random.nextInt(slow ? 800 : 4);
  }
}
