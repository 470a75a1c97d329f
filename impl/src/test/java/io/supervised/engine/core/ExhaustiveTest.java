package io.supervised.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.message.Input;
import io.supervised.engine.testing.SimulationSize;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Explores every order of messages, crashes, partitions and clock ticks from a settled cluster. The search is breadth first,
 * has a bounded depth, and visits each snapshot once.
 */
@Isolated("it keeps all cores busy")
@Tag("proves:one-node")
@Tag("proves:takeover")
@Tag("proves:survivor")
@Tag("proof")
class ExhaustiveTest {

  private static final int FOR_SIX_STEPS = 3_000;
  private static final int MAX_SNAPSHOTS =
      Integer.getInteger("situations", Math.max(FOR_SIX_STEPS, SimulationSize.of(60_000)));

  @ParameterizedTest
  @CsvSource({"2, 1", "2, 2", "3, 1", "3, 2"})
  void no_order_of_events_duplicates_a_child(int nodes, int faults) {
    ClusterSnapshot start = settled(nodes, nodes);
    Search search = new Search(start, faults);
    search.run();
    System.out.println(nodes + " nodes, " + faults + " faults: " + search);
    assertThat(search.depth).as("%s", search).isGreaterThanOrEqualTo(6);
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "3, 1", "3, 2"})
  void no_order_of_events_duplicates_a_child_during_a_join(int nodes, int faults) {
    ClusterSnapshot start = settled(nodes, nodes - 1);
    Search search = new Search(connectLastNode(start, nodes), faults);
    search.run();
    System.out.println("join to " + nodes + " nodes, " + faults + " faults: " + search);
    assertThat(search.depth).as("%s", search).isGreaterThanOrEqualTo(6);
  }

  @Test
  void the_search_starts_from_a_running_cluster() {
    assertThat(settled(3, 3).runsEverythingOnce()).isTrue();
    assertThat(settled(3, 3).state(1).members()).hasSize(3);
  }

  /** A cluster of the first nodes; the others have not started. */
  private static ClusterSnapshot settled(int nodes, int members) {
    ClusterSnapshot now = new ClusterSnapshot(nodes);
    for (int at = 0; at < members; at++) {
      for (int other = 0; other < nodes; other++) {
        now = connectOrRefuse(now, at, other, other < members);
      }
    }
    now = now.placing(Set.copyOf(IntStream.range(0, nodes).boxed().toList()));
    for (int step = 0; step < 12; step++) {
      if (members < nodes) {
        now = stillVacant(now, nodes, members);
      }
      now = now.laterFor(members).deliverAll();
    }
    return now;
  }

  private static ClusterSnapshot stillVacant(ClusterSnapshot now, int nodes, int members) {
    ClusterSnapshot after = now;
    for (int at = 0; at < members; at++) {
      for (int other = members; other < nodes; other++) {
        after = connectOrRefuse(after, at, other, false);
      }
    }
    return after;
  }

  private static ClusterSnapshot connectLastNode(ClusterSnapshot now, int nodes) {
    ClusterSnapshot after = now;
    for (int at = 0; at < nodes - 1; at++) {
      after = connectOrRefuse(after, at, nodes - 1, true);
      after = connectOrRefuse(after, nodes - 1, at, true);
    }
    return after;
  }

  private static ClusterSnapshot connectOrRefuse(
      ClusterSnapshot now, int at, int other, boolean there) {
    if (at == other) {
      return now;
    }
    Address address = World.address(other);
    return now.with(
        at,
        there
            ? new Input.Connected(address, now.state(other).id())
            : new Input.Refused(address, now.state(at).now()));
  }

  private static final class Search {

    private final int faults;
    private final Set<Long> seen = new HashSet<>();
    private Queue<ClusterSnapshot> level = new ArrayDeque<>();
    private int depth;
    private boolean complete;

    Search(ClusterSnapshot start, int faults) {
      this.faults = faults;
      level.add(start);
      seen.add(start.fingerprint());
    }

    void run() {
      while (seen.size() < MAX_SNAPSHOTS && !level.isEmpty()) {
        Queue<ClusterSnapshot> deeper = new ArrayDeque<>();
        for (ClusterSnapshot snapshot : level) {
          for (ClusterSnapshot next : snapshot.next(faults)) {
            if (seen.add(next.fingerprint())) {
              deeper.add(next);
            }
          }
        }
        level = deeper;
        depth++;
      }
      complete = level.isEmpty();
    }

    @Override
    public String toString() {
      return seen.size() + " situations, " + depth + " steps deep" + (complete ? ", all" : "");
    }
  }
}
