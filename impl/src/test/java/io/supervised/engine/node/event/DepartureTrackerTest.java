package io.supervised.engine.node.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Departure;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.ClusterSettings;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Message;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DepartureTrackerTest {

  private static final Address ADDRESS = new Address("h", 1);
  private static final NodeId INCARNATION = new NodeId(new UUID(7, 1));
  private static final Member MEMBER = new Member(
      INCARNATION,
      "a",
      ADDRESS,
      new UUID(0, 1),
      new ClusterSettings(16, "replicated", 1, 3_000, "", "none", "safe", "all"),
      Set.of());

  private final DepartureTracker departures = new DepartureTracker();

  @BeforeEach
  void connect_a_member() {
    departures.met(ADDRESS, INCARNATION);
  }

  @Test
  void a_member_that_refuses_connections_has_died() {
    departures.refused(ADDRESS);
    assertThat(departures.classify(MEMBER)).isEqualTo(DepartureKind.DIED);
  }

  @Test
  void a_member_replaced_by_another_process_has_died() {
    departures.met(ADDRESS, new NodeId(new UUID(8, 1)));
    assertThat(departures.classify(MEMBER)).isEqualTo(DepartureKind.DIED);
  }

  @Test
  void a_member_has_left_once_it_has_released_everything() {
    departures.known().heard(INCARNATION, new Message.Leaving(false));
    assertThat(departures.known().of(INCARNATION)).isEqualTo(Departure.UNKNOWN);
    departures.known().heard(INCARNATION, new Message.Leaving(true));
    departures.refused(ADDRESS);
    assertThat(departures.classify(MEMBER)).isEqualTo(DepartureKind.LEFT);
  }

  @Test
  void a_refused_connection_does_not_prove_a_failure() {
    departures.refused(ADDRESS);
    assertThat(departures.known().of(INCARNATION)).isEqualTo(Departure.UNKNOWN);
  }

  @Test
  void an_evicted_member_that_shuts_down_has_failed_unless_it_has_returned() {
    KnownDepartures known = departures.known();
    known.heard(NodeId.NONE, new Message.Removed(Set.of(), Set.of(INCARNATION)));
    known.heard(INCARNATION, new Message.Farewell());
    assertThat(known.of(INCARNATION)).isEqualTo(Departure.FAILED);
    known.returned(INCARNATION);
    known.heard(INCARNATION, new Message.Farewell());
    assertThat(known.of(INCARNATION)).isEqualTo(Departure.LEFT);
  }

  @Test
  void the_oldest_departure_is_forgotten() {
    KnownDepartures known = departures.known();
    for (int number = 0; number <= KnownDepartures.CAPACITY; number++) {
      known.failed(Set.of(new NodeId(new UUID(7, number))));
    }
    assertThat(known.of(new NodeId(new UUID(7, 0)))).isEqualTo(Departure.UNKNOWN);
    assertThat(known.of(INCARNATION)).isEqualTo(Departure.FAILED);
  }

  @Test
  void an_unresponsive_member_is_silent_and_not_dead() {
    assertThat(departures.classify(MEMBER)).isEqualTo(DepartureKind.SILENT);
  }

  @Test
  void a_member_with_a_new_incarnation_in_the_same_process_has_not_died() {
    departures.met(ADDRESS, new NodeId(new UUID(7, 2)));
    assertThat(departures.classify(MEMBER)).isEqualTo(DepartureKind.SILENT);
  }
}
