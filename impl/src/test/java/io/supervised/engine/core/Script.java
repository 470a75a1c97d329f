package io.supervised.engine.core;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Message.Accept;
import io.supervised.engine.core.message.Message.Commit;
import io.supervised.engine.core.message.Message.Renew;
import io.supervised.engine.core.message.Message.Seek;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Watches the messages, and injects a fault between two rounds at a moment that random schedules rarely hit. */
interface Script {

  Script NONE = (world, sender, message) -> false;

  /** Called before a message is sent; returns true to drop it. */
  boolean onSend(World world, SimulatedProcess sender, Message message);

  /**
   * A survivor has promised another node's ballot, and does not learn that an epoch with three newcomers was decided. The other
   * old members then die at once, and it cannot reach the newcomers. They have a quorum, so it must not continue alone.
   */
  final class SwayedSurvivor implements Script {

    private static final int SURVIVOR = 0;
    private static final int FIRST_NEWCOMER = 3;

    private @Nullable EpochRecord next;
    private final Set<NodeId> installed = new TreeSet<>();
    private boolean begun;
    private boolean done;

    @Override
    public boolean onSend(World world, SimulatedProcess sender, Message message) {
      if (!begun) {
        begun = true;
        world.network.cut(
            (from, to) -> Math.min(from, to) == SURVIVOR && Math.max(from, to) >= FIRST_NEWCOMER);
      }
      if (next == null) {
        if (message instanceof Accept accept && isTargetProposal(world, sender, accept.epoch())) {
          next = accept.epoch();
          world.network.cut((from, to) -> to == SURVIVOR);
        }
      } else if (!done && message instanceof Renew renew && renew.epoch().equals(next.epoch())) {
        installed.add(sender.id());
        if (installed.stream().filter(id -> world.host(id) >= FIRST_NEWCOMER).count() == 3) {
          done = true;
          world.after(0, () -> end(world));
        }
      }
      return false;
    }

    /** One of three leaves and three join, in one ballot of another node than the survivor. */
    private static boolean isTargetProposal(
        World world, SimulatedProcess proposer, EpochRecord proposed) {
      EpochRecord base = proposer.state().epoch();
      return base != null
          && base.ids().size() == 3
          && proposed.ids().size() == 5
          && proposer.host() != SURVIVOR
          && proposed.ids().stream().anyMatch(id -> world.host(id) == SURVIVOR);
    }

    private static void end(World world) {
      world.network.cut((from, to) -> (from >= FIRST_NEWCOMER) != (to >= FIRST_NEWCOMER));
      for (int host = SURVIVOR + 1; host < FIRST_NEWCOMER; host++) {
        world.kill(host, "the script wants it");
      }
    }
  }

  /**
   * Two voters miss the decision on an epoch that removes one of them and keeps the other. They must not grant each other
   * leases for longer than the members of the new epoch wait.
   */
  final class Stragglers implements Script {

    private @Nullable EpochRecord next;
    private Set<NodeId> behind = Set.of();
    private boolean done;

    @Override
    public boolean onSend(World world, SimulatedProcess sender, Message message) {
      if (message instanceof Accept accept) {
        remember(sender, accept);
      } else if (message instanceof Commit commit && commit.epoch().equals(next) && !done) {
        done = true;
        Set<Integer> hosts = new HashSet<>();
        behind.forEach(id -> hosts.add(world.host(id)));
        world.network.cut((from, to) -> hosts.contains(from) != hosts.contains(to));
      }
      return false;
    }

    private void remember(SimulatedProcess proposer, Accept accept) {
      EpochRecord base = proposer.state().epoch();
      if (done || base == null || base.ids().size() != 3) {
        return;
      }
      Set<NodeId> newcomers = new HashSet<>(accept.epoch().ids());
      newcomers.removeAll(base.ids());
      if (newcomers.size() >= 2 && !accept.epoch().ids().containsAll(base.ids())) {
        next = accept.epoch();
        behind = new HashSet<>(base.ids());
        behind.remove(proposer.id());
      }
    }
  }

  /**
   * Host 1 has joined with a new list. Host 2 asks to do the same, but returns to the previous list before its request arrives. The request must
   * not retire that list, because hosts 0 and 2 later bootstrap a cluster with it, while they cannot reach hosts 1 and 3.
   */
  final class LateList implements Script {

    private static final List<Integer> PREVIOUS = List.of(0, 1, 2);
    private static final List<Integer> NEXT = List.of(1, 2, 3);
    private static final int WAVERING = 2;

    private boolean begun;
    private boolean holdsRequests;

    @Override
    public boolean onSend(World world, SimulatedProcess sender, Message message) {
      if (!begun) {
        begun = true;
        schedule(world);
      }
      return holdsRequests && sender.host() == WAVERING && message instanceof Seek;
    }

    private void schedule(World world) {
      world.after(400, () -> world.operator.relist(1, NEXT));
      world.after(700, () -> {
        holdsRequests = true;
        // The others would ignore the request of a process that they have seen die.
        world.network.cut((from, to) -> from == WAVERING || to == WAVERING);
        world.operator.relist(WAVERING, NEXT);
      });
      world.after(800, () -> returnToPreviousList(world));
      world.after(1_700, () -> world.stop(0));
      world.after(2_000, () -> {
        world.network.cut((from, to) -> from % 2 != to % 2);
        holdsRequests = false;
        world.operator.relist(0, PREVIOUS);
      });
    }

    private static void returnToPreviousList(World world) {
      Member asking = requireNonNull(world.processes[WAVERING]).state().self();
      world.operator.relist(WAVERING, PREVIOUS);
      world.network.cut((from, to) -> false);
      world.after(
          400,
          () -> world.living().stream()
              .filter(process -> process.host() != WAVERING)
              .forEach(process ->
                  process.deliverTo(process.id(), asking.id(), new Seek(asking, false))));
    }
  }
}
