package io.supervised.engine.cluster.patch;

import java.util.concurrent.CompletionException;
import org.infinispan.Cache;
import org.infinispan.commons.util.concurrent.CompletableFutures;
import org.infinispan.factories.ComponentRegistry;
import org.infinispan.factories.impl.BasicComponentRegistry;
import org.infinispan.notifications.cachelistener.CacheNotifier;
import org.infinispan.notifications.cachelistener.cluster.ClusterEventManager;
import org.infinispan.remoting.transport.jgroups.SuspectException;
import org.jspecify.annotations.Nullable;

/**
 * Lets a write succeed although the node of a clustered listener has left. Infinispan keeps the listener of a node that has stopped its
 * cache until the view changes, and fails each write whose event that node does not accept. The sender then waits for the next topology. If the
 * departure needs no rebalance, none follows, and the write blocks its key until the remote timeout.
 *
 * <p>Can be removed once Infinispan ignores such a listener.
 */
public final class DepartedListeners {

  private DepartedListeners() {}

  /** Applies to the writes of a running cache from now on. */
  public static void ignore(Cache<?, ?> cache) {
    ClusterEventManager<?, ?> events =
        ComponentRegistry.componentOf(cache, ClusterEventManager.class);
    Object tolerant = InterceptedMethod.SEND_EVENTS.intercept(
        events,
        arguments -> events
            .sendEvents(arguments[0])
            .exceptionally(DepartedListeners::rethrowUnlessDeparted));
    BasicComponentRegistry components =
        ComponentRegistry.componentOf(cache, BasicComponentRegistry.class);
    components.replaceComponent(ClusterEventManager.class.getName(), tolerant, false);
    components.wireDependencies(ComponentRegistry.componentOf(cache, CacheNotifier.class), false);
  }

  private static @Nullable Void rethrowUnlessDeparted(Throwable failure) {
    Throwable cause = CompletableFutures.extractException(failure);
    if (cause instanceof SuspectException) {
      return null;
    }
    throw new CompletionException(cause);
  }
}
