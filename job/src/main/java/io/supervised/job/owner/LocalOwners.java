package io.supervised.job.owner;

import io.supervised.job.core.Answer;
import io.supervised.job.rows.PageCache;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** <b>Internal:</b> what the owners of queues on this node share with each other and with operators. Thread-safe. */
@ApplicationScoped
public class LocalOwners {

  /**
   * A queue after its last turn.
   *
   * @param problem why its storage fails, if it does
   */
  public record Reading(
      Answer.Condition condition, Optional<String> problem, Supplier<Instant> clock) {}

  private final PageCache cache = new PageCache(Runtime.getRuntime().maxMemory() / 12);
  private final Map<String, Reading> readings = new ConcurrentHashMap<>();

  /** For the container. */
  public LocalOwners() {}

  PageCache cache() {
    return cache;
  }

  void publish(String queue, Reading reading) {
    readings.put(queue, reading);
  }

  void withdraw(String queue) {
    readings.remove(queue);
  }

  /** By the names of the queues. */
  public Map<String, Reading> readings() {
    return Map.copyOf(readings);
  }
}
