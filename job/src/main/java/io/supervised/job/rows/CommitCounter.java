package io.supervised.job.rows;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Numbers the commits of one opening, and learns which are durable. Not thread-safe. */
final class CommitCounter {

  private final Host host;

  /** That of the commit which is being prepared. */
  private long next = 1;

  private long durable;
  private @Nullable Task<Long> question;

  CommitCounter(Host host) {
    this.host = host;
  }

  long next() {
    return next;
  }

  void committed() {
    next++;
  }

  /** Finds out in the background if it does not know. */
  boolean isDurable(long commit, long now) {
    while (durable < commit) {
      if (question == null) {
        long asked = next;
        question = new Task<>(host, () -> {
          host.durability().run();
          return asked;
        });
      }
      Optional<Long> answer = question.poll(now);
      if (answer.isEmpty()) {
        return false;
      }
      durable = answer.get();
      question = null;
    }
    return true;
  }

  Optional<Throwable> failure() {
    return Optional.ofNullable(question).flatMap(Task::failure);
  }
}
