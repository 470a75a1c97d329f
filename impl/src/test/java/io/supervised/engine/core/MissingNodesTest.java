package io.supervised.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.core.Peers.Seeker;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What a fresh node on the first of three addresses says while it can't begin a cluster. */
class MissingNodesTest {

  private static final Address HERE = new Address("a", 1);
  private static final Address NEXT = new Address("b", 1);
  private static final Address LAST = new Address("c", 1);
  private static final Time NOW = new Time(1_000, 1_000);
  private static final Contact VACANT = new Contact(null, NOW);
  private static final Member NEIGHBOUR = member(NEXT);

  @Test
  void who_needs_all_addresses_waits_for_those_of_which_nothing_is_known() {
    AwaitedNodes nodes = new AwaitedNodes(fresh(3, Map.of(NEXT, VACANT)));
    assertThat(nodes.addresses()).containsExactly(LAST);
    assertThat(nodes.silent()).isEmpty();
    assertThat(nodes.whatIsMissing(Address::host)).startsWith("no response from [c], ");
  }

  @Test
  void who_needs_some_waits_for_all_until_so_many_are_there() {
    AwaitedNodes nodes = new AwaitedNodes(fresh(2, Map.of(NEXT, VACANT)));
    assertThat(nodes.addresses()).containsExactly(NEXT, LAST);
    assertThat(nodes.silent()).isEmpty();
    assertThat(nodes.whatIsMissing(Address::host))
        .isEqualTo(
            "a new cluster needs 2 of [a, b, c] (supervised.quorum.size), and of these only 1 are reachable");
  }

  @Test
  void who_has_met_enough_waits_for_the_silent_alone() {
    Contact met = new Contact(NEIGHBOUR.id(), NOW);
    AwaitedNodes nodes = new AwaitedNodes(fresh(2, Map.of(NEXT, met)));
    assertThat(nodes.addresses()).isEmpty();
    assertThat(nodes.silent()).containsExactly(LAST);
    AwaitedNodes all = new AwaitedNodes(fresh(2, Map.of(NEXT, met, LAST, VACANT)));
    assertThat(all.silent()).isEmpty();
    assertThat(all.whatIsMissing(Address::host)).startsWith("a member may be stopped");
  }

  private static State fresh(int quorum, Map<Address, Contact> found) {
    Setup setup = new Setup(
        Timing.of(3_000),
        new Hosts(List.of(HERE, NEXT, LAST), quorum, 0),
        false,
        false,
        false,
        new MoveLimits(1, 0, 0, 100));
    Seeker neighbour = new Seeker(NEIGHBOUR, false, NOW.mono(), NOW.mono());
    return new State(setup, member(HERE), NOW)
        .with(Peers.NONE.found(found, Map.of(NEIGHBOUR.id(), neighbour)));
  }

  private static Member member(Address address) {
    UUID id = new UUID(0, address.hashCode());
    return new Member(
        new NodeId(id),
        address.host(),
        address,
        id,
        new ClusterSettings(64, "replicated", 1, 3_000, "any", "none", "safe", "all"));
  }
}
