package hello.saga;

import static org.junit.jupiter.api.Assertions.assertEquals;

import hello.saga.Trip.Status;
import io.supervised.Entities;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {Trip.class, Offer.class})
class TripTest {

  @Test
  void only_a_confirmed_trip_keeps_its_places(TestCluster cluster) {
    Entities<Offer> offers = cluster.node(0).supervisor().entities(Offer.class);
    Entities<Trip> trips = cluster.node(0).supervisor().entities(Trip.class);
    offers.get("flight").setCapacity(10);
    offers.get("hotel").setCapacity(2);

    for (String customer : List.of("ada", "bob", "eve")) {
      trips.get(customer).book(List.of("flight", "hotel"));
      cluster.awaitDeliveries();
    }
    assertEquals(Status.CONFIRMED, trips.get("ada").confirm());
    assertEquals(Status.RESERVED, trips.get("bob").status());
    assertEquals(Status.SOLD_OUT, trips.get("eve").status());
    assertEquals(8, offers.get("flight").free()); // Eve's seat is free again

    cluster.elapse(Duration.ofMinutes(16));
    assertEquals(Status.CONFIRMED, trips.get("ada").status());
    assertEquals(Status.EXPIRED, trips.get("bob").confirm());
    assertEquals(9, offers.get("flight").free());
    assertEquals(1, offers.get("hotel").free());
  }
}
