package io.supervised.job;

import io.supervised.Supervisor;
import io.supervised.job.Protocol.Placement;
import io.supervised.job.owner.LocalOwners;
import io.supervised.job.owner.PageEntity;
import io.supervised.job.owner.QueueOwner;
import io.supervised.job.owner.SlotEntity;
import io.supervised.spi.RequiredBeans;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Submits and finds the jobs of {@linkplain JobQueue queues}, on any node. Thread-safe.
 *
 * <pre>{@code
 * @Inject Jobs jobs;
 *
 * Job<String> job = jobs.of(Conversion.class).submit(document.id(), document);
 * }</pre>
 */
@ApplicationScoped
@RequiredBeans({
  LocalQueues.class,
  Gateways.class,
  QueueCatalog.class,
  CommittedRequests.class,
  QueueInbox.class,
  LocalOwners.class,
  QueueOwner.class,
  PageEntity.class,
  SlotEntity.class,
  JobEntity.class,
  BatchEntity.class,
  QueueEntity.class,
  JobWorker.class,
  Job.Adapter.class,
  Batch.Adapter.class
})
public class Jobs {

  @Inject
  Supervisor supervisor;

  @Inject
  LocalQueues local;

  @Inject
  Gateways gateways;

  private final Map<Class<?>, QueueAccess> queues = new ConcurrentHashMap<>();

  /** For the container. */
  public Jobs() {}

  /**
   * Returns the queue of a handler, without any remote call.
   *
   * @param <I> the input
   * @param <R> the result
   * @param handler a bean with {@link JobQueue}
   * @return the queue, with the normal priority, no key and no delay
   * @throws IllegalArgumentException if the class is no such bean on this node
   */
  public <I extends @Nullable Object, R extends @Nullable Object> WorkQueue<I, R> of(
      Class<? extends JobHandler<I, R>> handler) {
    return new WorkQueue<>(accessTo(handler), Placement.USUAL, Protocol.Terms.PLAIN);
  }

  /** The queue of a stored job or batch. */
  QueueAccess named(String queue) {
    QueueDefinition definition = local.definitions().get(queue);
    if (definition == null) {
      throw Messages.noQueue(queue);
    }
    return accessTo(definition.handler());
  }

  private QueueAccess accessTo(Class<?> handler) {
    return queues.computeIfAbsent(
        handler,
        first -> new QueueAccess(
            supervisor,
            gateways,
            local.definitions().values().stream()
                .filter(definition -> definition.handler() == handler)
                .findFirst()
                .orElseThrow(() -> Messages.noHandler(handler)),
            local.definitions().keySet()));
  }
}
