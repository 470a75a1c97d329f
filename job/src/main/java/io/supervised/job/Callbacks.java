package io.supervised.job;

import io.supervised.Callback;
import io.supervised.Secret;
import io.supervised.job.core.Request;
import io.supervised.job.core.Subject;
import java.util.List;
import java.util.stream.IntStream;

/** The callbacks in a state of the earlier format: a list of {@link Waiting} elements and of plain {@link Callback} elements. */
final class Callbacks {

  /** A stored format. */
  record Waiting(Callback callback, @Secret List<String> context) {

    /** A plain callback is anonymous, because the user who ends the job may not have meant to send it. */
    static Waiting of(Object stored) {
      return stored instanceof Callback plain ? new Waiting(plain, List.of()) : (Waiting) stored;
    }
  }

  private Callbacks() {}

  /** The requests that register them again. Their ids are the same in each repetition. */
  static List<Request> requestsFor(List<?> stored, Subject subject, Postings postings) {
    return IntStream.range(0, stored.size())
        .<Request>mapToObj(at -> {
          Waiting each = Waiting.of(stored.get(at));
          return postings.listen(subject, each.callback(), each.context(), subject + " " + at);
        })
        .toList();
  }
}
