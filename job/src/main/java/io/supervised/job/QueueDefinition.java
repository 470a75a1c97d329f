package io.supervised.job;

import io.supervised.job.core.Limits;
import io.supervised.job.core.Traits;
import io.supervised.job.owner.Micros;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The checked members of a {@link JobQueue}, with the configuration applied.
 *
 * @param timeout null without a limit
 * @param retention null for that of all queues
 */
record QueueDefinition(
    Class<?> handler,
    String name,
    Limits limits,
    boolean perNodeImplied,
    boolean keepOrder,
    Set<String> labels,
    @Nullable Duration timeout,
    int maxAttempts,
    Duration backoff,
    Duration maxBackoff,
    int capacity,
    @Nullable Duration retention) {

  static final int MOST_PER_NODE = 1_000;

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
    QueueMembers members =
        new QueueMembers(handler, "supervised.queue." + name + ".", settings, problems);
    int concurrency = members.limit("concurrency", queue.concurrency());
    int implied = Limits.impliedPerNode(concurrency);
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
        queue.perNode() == 0 && members.setting("perNode").isEmpty(),
        members.flag("keepOrder", queue.keepOrder()),
        members.labels(queue.requiredLabels()),
        members.optionalDuration("timeout", queue.timeout()),
        members.limit("maxAttempts", queue.maxAttempts()),
        members.duration("backoff", queue.backoff()),
        members.duration("maxBackoff", queue.maxBackoff()),
        members.limit("capacity", queue.capacity()),
        members.optionalDuration("retention", queue.retention()));
  }

  /** Whether a limit lets only one job of a key or of a node run at a time. */
  boolean isSerial() {
    return limits.concurrency() == 1 || limits.perKey() == 1 || limits.perNode() == 1;
  }

  /** {@code bean} is the class that serves the handler. */
  Traits traits(Class<?> bean) {
    boolean observesFailures = Stream.of(bean.getMethods())
        .anyMatch(method -> method.getName().equals("onFailure")
            && method.getDeclaringClass() != JobHandler.class
            && List.of(method.getParameterTypes())
                .equals(List.of(Object.class, String.class, JobContext.class)));
    return new Traits(
        perNodeImplied, observesFailures, retention == null ? 0 : Micros.of(retention));
  }
}
