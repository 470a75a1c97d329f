package io.supervised.job;

import io.supervised.job.core.Limits;
import io.supervised.spi.DeclaresHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The checked members of a {@link JobQueue}, with the configuration applied.
 *
 * @param timeout null without a limit
 */
record QueueDefinition(
    Class<?> handler,
    String name,
    Limits limits,
    Set<String> labels,
    @Nullable Duration timeout,
    int maxAttempts,
    Duration backoff,
    Duration maxBackoff,
    int capacity) {

  private static final int USUAL_PER_NODE = 10;
  private static final int MOST_IMPLIED_PER_NODE = 200;
  private static final int MOST_PER_NODE = 1_000;

  /** At most this many starts within any period of so many microseconds. */
  record Rate(int starts, long period) {
    static final Rate NONE = new Rate(0, 0);
  }

  /** Finds the mistakes in the queues of an application. */
  static final class Check implements DeclaresHandler.Rules {
    @Override
    public List<String> problems(
        List<Class<?>> declared, Function<String, Optional<String>> settings) {
      List<String> problems = new ArrayList<>();
      Map<String, Class<?>> names = new HashMap<>();
      for (Class<?> type : declared) {
        if (!JobHandler.class.isAssignableFrom(type)) {
          problems.add(Messages.notAHandler(type));
        }
        String name = read(type, settings, problems::add).name();
        Class<?> other = names.putIfAbsent(name, type);
        if (other != null) {
          problems.add(Messages.sameName(name, other, type));
        }
      }
      return problems;
    }
  }

  /** Throws {@link IllegalArgumentException} for the first invalid member or setting. */
  static QueueDefinition of(Class<?> handler, Function<String, Optional<String>> settings) {
    return read(handler, settings, problem -> {
      throw new IllegalArgumentException(problem);
    });
  }

  private static QueueDefinition read(
      Class<?> handler, Function<String, Optional<String>> settings, Consumer<String> problems) {
    JobQueue queue = handler.getAnnotation(JobQueue.class);
    String simple = handler.getSimpleName();
    String name = queue.name().isEmpty()
        ? simple.substring(0, 1).toLowerCase(Locale.ROOT) + simple.substring(1)
        : queue.name();
    if (!name.matches("[\\w.-]{1,60}")) {
      problems.accept(Messages.invalidMember(
          handler, "name", name, "1 to 60 of the characters A-Z a-z 0-9 . _ -"));
    }
    QueueMembers members = new QueueMembers(handler, name, settings, problems);
    int concurrency = members.limit("concurrency", queue.concurrency());
    int implied = concurrency == JobQueue.UNLIMITED
        ? USUAL_PER_NODE
        : Math.min(concurrency, MOST_IMPLIED_PER_NODE);
    int perNode =
        members.number("perNode", queue.perNode() == 0 ? implied : queue.perNode(), MOST_PER_NODE);
    Rate rate = members.optional("rate", queue.rate()).map(members::rate).orElse(Rate.NONE);
    return new QueueDefinition(
        handler,
        name,
        new Limits(
            concurrency,
            perNode,
            members.limit("perKey", queue.perKey()),
            rate.starts(),
            rate.period()),
        members.labels(queue.requiredLabels()),
        members
            .optional("timeout", queue.timeout())
            .map(text -> members.duration("timeout", text))
            .orElse(null),
        members.limit("maxAttempts", queue.maxAttempts()),
        members.duration("backoff", queue.backoff()),
        members.duration("maxBackoff", queue.maxBackoff()),
        members.limit("capacity", queue.capacity()));
  }

  /** Whether a limit lets only one job of a key or of a node run at a time. */
  boolean isSerial() {
    return limits.concurrency() == 1 || limits.perKey() == 1 || limits.perNode() == 1;
  }

  /** The delay after the failure of an attempt with that number. */
  Duration backoffAfter(int attempt) {
    long doubled = (long) Math.scalb((double) backoff.toMillis(), attempt - 1); // saturates
    return Duration.ofMillis(
        Math.max(backoff.toMillis(), Math.min(doubled, maxBackoff.toMillis())));
  }
}
