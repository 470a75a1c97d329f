package io.supervised.faults.check.downtime;

import io.supervised.faults.history.Event;
import io.supervised.faults.history.History;
import io.supervised.faults.history.Life;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;

/**
 * How long after the end of each cut all nodes were together again, in nanoseconds from when the last link was mended.
 *
 * @param leased until each node had a new lease, which it has as a member alone
 * @param answered until each node had an answer from each counter, which takes the data grid of all members
 */
public record Returns(List<Long> leased, List<Long> answered) {

  /** The returns after each cut in a history without other faults. */
  public static Returns in(History history) {
    return new Search().follow(history.events());
  }

  private record Question(Life node, String counter) {}

  /** Those of whom something is awaited, since a time. */
  private static final class Awaited<T> {

    private final Set<T> all = new HashSet<>();
    private final Set<T> missing = new HashSet<>();
    private long since;

    private void from(long time) {
      since = time;
      missing.addAll(all);
    }

    private void came(T one, long time, LongConsumer complete) {
      if (missing.remove(one) && missing.isEmpty()) {
        complete.accept(time - since);
      }
    }
  }

  private static final class Search {

    private final Awaited<Life> leases = new Awaited<>();
    private final Awaited<Question> answers = new Awaited<>();
    private final List<Long> leased = new ArrayList<>();
    private final List<Long> answered = new ArrayList<>();

    private Returns follow(List<Event> events) {
      events.forEach(this::follow);
      return new Returns(leased, answered);
    }

    private void follow(Event event) {
      switch (event.kind()) {
        case JOINED -> leases.all.add(event.life());
        case CALL_SENT -> answers.all.add(new Question(event.life(), event.child()));
        case HEAL -> {
          leases.from(event.mono());
          answers.from(event.mono());
        }
        case LEASE -> leases.came(event.life(), event.mono(), leased::add);
        case CALL_OK ->
          answers.came(new Question(event.life(), event.child()), event.mono(), answered::add);

        default -> {}
      }
    }
  }
}
