package io.supervised.job;

import io.supervised.spi.Handlers;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** <b>Internal:</b> the handlers of this node, and what its worker counts for operators. Thread-safe. */
@ApplicationScoped
public class LocalQueues {

  /** Within this time, a node that cannot read the input of a job has usually met that job again. */
  private static final Duration POSTPONEMENT_SHOWN = Duration.ofMinutes(5);

  /** The clock is that of the worker, which a test may advance. */
  private record Unreadable(Instant time, Supplier<Instant> clock) {}

  @Inject
  Handlers handlers;

  private final Map<String, QueueDefinition> definitions = new TreeMap<>();
  private final Map<String, Map<AttemptResult, LongAdder>> attempts = new ConcurrentHashMap<>();
  private final Map<String, Unreadable> lastPostponed = new ConcurrentHashMap<>();
  private final OverdueAttempts overdue = new OverdueAttempts();

  /** For the container. */
  public LocalQueues() {}

  /** Quarkus removes the beans that no injection point matches. */
  @Inject
  @SuppressWarnings("UnusedVariable")
  void retain(@Any Instance<JobHandler<?, ?>> beans) {}

  /** The deployment has checked them. */
  @PostConstruct
  void readDefinitions() {
    handlers.declaredBy(JobQueue.class).stream()
        .map(handler -> QueueDefinition.of(handler, handlers::setting))
        .forEach(queue -> definitions.put(queue.name(), queue));
  }

  Map<String, QueueDefinition> definitions() {
    return Collections.unmodifiableMap(definitions);
  }

  /** An alternative can lie in another module than the class that declares the queue. */
  Class<?> beanClassOf(QueueDefinition queue) {
    return handlers.beanClassOf(queue.handler());
  }

  /** {@code ready} gets the bean just before its method runs. With a failure, that is {@link JobHandler#onFailure}. */
  @SuppressWarnings({"unchecked", "NullAway"}) // the input was submitted for that handler
  @Nullable
  Object run(
      Class<?> handler,
      Consumer<Object> ready,
      @Nullable Object input,
      @Nullable String failure,
      JobContext job)
      throws Exception {
    return handlers.call(handler, bean -> {
      ready.accept(bean);
      JobHandler<Object, Object> typed = (JobHandler<Object, Object>) bean;
      if (failure == null) {
        return typed.run(input, job);
      }
      typed.onFailure(input, failure, job);
      return null;
    });
  }

  void count(String queue, AttemptResult result) {
    attempts
        .computeIfAbsent(queue, _ -> new ConcurrentHashMap<>())
        .computeIfAbsent(result, _ -> new LongAdder())
        .increment();
  }

  /** Each series exists from the start, so that a rate sees its first increase. */
  Map<String, Long> attemptsOf(String queue) {
    Map<AttemptResult, LongAdder> counts = attempts.getOrDefault(queue, Map.of());
    return Stream.of(AttemptResult.values())
        .collect(Collectors.toMap(
            result -> result.name().toLowerCase(Locale.ROOT),
            result -> counts.containsKey(result) ? counts.get(result).sum() : 0));
  }

  OverdueAttempts overdue() {
    return overdue;
  }

  void postponed(String queue, Supplier<Instant> clock) {
    lastPostponed.put(queue, new Unreadable(clock.get(), clock));
  }

  /** The problem of a node that has recently met an input which it cannot read. */
  Optional<String> unreadableIn(String queue) {
    return Optional.ofNullable(lastPostponed.get(queue))
        .filter(
            last -> last.time().plus(POSTPONEMENT_SHOWN).isAfter(last.clock().get()))
        .map(_ -> AttemptMessages.postponesJobs(queue));
  }
}
