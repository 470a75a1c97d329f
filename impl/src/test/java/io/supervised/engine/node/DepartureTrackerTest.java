package io.supervised.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.core.Address;
import io.supervised.engine.core.ClusterSettings;
import io.supervised.engine.core.Member;
import io.supervised.engine.core.NodeId;
import io.supervised.engine.event.Departure;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DepartureTrackerTest {

  private static final Address PLACE = new Address("h", 1);
  private static final NodeId LIFE = new NodeId(new UUID(7, 1));
  private static final Member MEMBER = new Member(
      LIFE,
      "a",
      PLACE,
      new UUID(0, 1),
      new ClusterSettings(16, "replicated", 1, 3_000, "", "none", "safe", "all"));

  private final DepartureTracker departures = new DepartureTracker();

  @BeforeEach
  void a_member_is_there() {
    departures.met(PLACE, LIFE);
  }

  @Test
  void who_refuses_connections_has_died() {
    departures.refused(PLACE);
    assertThat(departures.of(MEMBER)).isEqualTo(Departure.DIED);
  }

  @Test
  void who_has_made_room_for_another_process_has_died() {
    departures.met(PLACE, new NodeId(new UUID(8, 1)));
    assertThat(departures.of(MEMBER)).isEqualTo(Departure.DIED);
  }

  @Test
  void who_is_not_heard_may_live() {
    assertThat(departures.of(MEMBER)).isEqualTo(Departure.SILENT);
  }

  @Test
  void who_goes_on_as_another_life_of_the_same_process_has_not_died() {
    departures.met(PLACE, new NodeId(new UUID(7, 2)));
    assertThat(departures.of(MEMBER)).isEqualTo(Departure.SILENT);
  }
}
