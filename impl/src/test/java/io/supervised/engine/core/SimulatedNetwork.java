package io.supervised.engine.core;

import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Input.Connected;
import io.supervised.engine.core.message.Input.Event;
import io.supervised.engine.core.message.Input.Refused;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Time;
import io.supervised.engine.core.state.Acceptor;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The network between the simulated hosts: links that can be cut in one or both directions, and the database with the
 * tie-breaker's row.
 */
final class SimulatedNetwork {

  static final int WAYS_TO_CUT = 7;

  private final World world;
  private final boolean[][] cut;
  private final boolean[][] gridCut;
  private final TieBreaker tieBreaker = new TieBreaker();
  private Plan.NetworkConditions conditions;

  SimulatedNetwork(World world) {
    this.world = world;
    this.cut = new boolean[world.plan.hosts()][world.plan.hosts()];
    this.gridCut = new boolean[world.plan.hosts()][world.plan.hosts()];
    this.conditions = world.plan.conditions();
  }

  /** Selects the links to cut. */
  interface Link {
    boolean isCut(int from, int to);
  }

  void cut(Link link) {
    for (int from = 0; from < world.plan.hosts(); from++) {
      for (int to = 0; to < world.plan.hosts(); to++) {
        cut[from][to] = from != to && link.isCut(from, to);
        gridCut[from][to] = cut[from][to];
      }
    }
  }

  /** Also cuts any combination of the control connection there, the one back, and the data grid's connection. */
  void cutLink(int one, int other, int way) {
    int parts = way + 1;
    cut[one][other] |= (parts & 1) != 0;
    cut[other][one] |= (parts & 2) != 0;
    gridCut[one][other] |= (parts & 4) != 0;
  }

  boolean isCut(SimulatedProcess from, SimulatedProcess to) {
    return cut[from.host()][to.host()];
  }

  void loseTieBreaker(int duration) {
    tieBreaker.reachable = false;
    world.after(duration, () -> tieBreaker.reachable = true);
  }

  /** Ends all network faults: every message arrives promptly and once. */
  void heal() {
    cut((from, to) -> false);
    conditions = Plan.NetworkConditions.RELIABLE;
    tieBreaker.reachable = true;
  }

  void send(SimulatedProcess from, NodeId to, Message message) {
    if (to.equals(NodeId.TIE_BREAKER)) {
      askTieBreaker(from, message);
      return;
    }
    SimulatedProcess receiver = world.process(to);
    if (receiver == null || world.random.nextInt(100) < lossOf(message)) {
      return;
    }
    int copies = world.random.nextInt(100) < conditions.duplicated() ? 2 : 1;
    NodeId sender = from.id();
    for (int copy = 0; copy < copies; copy++) {
      int slow = world.random.nextInt(100) < conditions.slow() ? world.random.nextInt(400) : 0;
      world.after(1 + world.random.nextInt(4) + slow, () -> {
        if (!cut[from.host()][receiver.host()] && receiver.isAlive()) {
          receiver.deliverTo(to, sender, message);
        }
      });
    }
  }

  private int lossOf(Message message) {
    boolean starved = conditions.starvedLost() > 0
        && message.getClass().getSimpleName().equals(conditions.starved());
    return starved ? conditions.starvedLost() : conditions.lost();
  }

  private void askTieBreaker(SimulatedProcess from, Message message) {
    NodeId sender = from.id();
    world.after(1 + world.random.nextInt(10), () -> {
      Message answer = world.database.isReachable(from) ? tieBreaker.answer(message) : null;
      if (answer != null) {
        world.after(
            1 + world.random.nextInt(10), () -> from.deliverTo(sender, NodeId.TIE_BREAKER, answer));
      }
    });
  }

  /** An attempt to connect, as seen from {@code from}. */
  void dial(SimulatedProcess from, int host, int attempt) {
    Time begun = from.time();
    world.after(1 + world.random.nextInt(2), () -> {
      if (cut[from.host()][host] || world.hasVanished(host)) {
        return;
      }
      SimulatedProcess there = world.processes[host];
      if (there == null) {
        if (!world.plan.strict()) {
          int late = world.random.nextInt(100) < conditions.slow() ? world.random.nextInt(400) : 0;
          world.after(
              late,
              () -> back(from, host, () -> from.deliver(new Refused(World.address(host), begun))));
        }
        return;
      }
      if (!there.answers()) {
        return;
      }
      there.whenRunning(() -> {
        there.learn(List.of(World.address(from.host())));
        Event connected = new Connected(World.address(host), there.id());
        back(from, host, () -> {
          from.connected(there);
          from.dialled(host, attempt, connected);
        });
      });
    });
  }

  private void back(SimulatedProcess to, int from, Runnable arrives) {
    world.after(1 + world.random.nextInt(2), () -> {
      if (!cut[from][to.host()] && to.isAlive()) {
        arrives.run();
      }
    });
  }

  /** Whether both would be in one view of the data grid. */
  boolean areConnected(SimulatedProcess one, SimulatedProcess other) {
    return carriesProbes(one, other)
        && !areInSeparateGrids(one, other)
        && (one == other || !(one.isIsolated() || other.isIsolated()));
  }

  boolean carriesProbes(SimulatedProcess one, SimulatedProcess other) {
    return one.isAlive()
        && other.isAlive()
        && !one.isPaused()
        && !other.isPaused()
        && !gridCut[one.host()][other.host()]
        && !gridCut[other.host()][one.host()];
  }

  /** Restarted hosts do not know the unlisted nodes, so their data grid merges with the old one only later. */
  private boolean areInSeparateGrids(SimulatedProcess one, SimulatedProcess other) {
    return world.plan.family() == Plan.Family.SURVIVORS
        && !world.healed()
        && world.now() >= ElasticPlans.LISTED_HOSTS_DIE
        && (one.host() < world.plan.quorum()) != (other.host() < world.plan.quorum());
  }

  /** A row in a database, with a connection that can be lost. */
  private static final class TieBreaker {
    private Acceptor row = Acceptor.of(Epoch.NONE);
    private boolean reachable = true;

    @Nullable
    Message answer(Message request) {
      if (!reachable) {
        return null;
      }
      TieBreakerVote vote = TieBreakerVote.on(row, request);
      row = vote.row();
      return vote.answer();
    }
  }
}
