package hello.saga;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import jakarta.inject.Inject;
import java.util.HashSet;
import java.util.Set;

/** The places of one flight or hotel. A trip holds at most one of them. */
@SupervisedEntity
public class Offer {

  public record Reserve(String trip) {}

  public record Release(String trip) {}

  @Inject
  ChildContext self;

  @Inject
  Entities<Trip> trips;

  @Keep
  private int capacity;

  @Keep
  private Set<String> holders = new HashSet<>();

  public void setCapacity(int places) {
    capacity = places;
  }

  @Receive
  void reserve(Reserve request) {
    if (free() > 0) {
      holders.add(request.trip());
    }
    boolean granted = holders.contains(request.trip());
    self.sendReliably(trips.child(request.trip()), new Trip.Answer(granted));
  }

  @Receive
  void release(Release request) {
    holders.remove(request.trip()); // does nothing if the reservation was refused
  }

  @ReadOnly
  public int free() {
    return capacity - holders.size();
  }
}
