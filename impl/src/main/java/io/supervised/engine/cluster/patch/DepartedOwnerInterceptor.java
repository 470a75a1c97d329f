package io.supervised.engine.cluster.patch;

import org.infinispan.Cache;
import org.infinispan.commands.VisitableCommand;
import org.infinispan.commands.write.WriteCommand;
import org.infinispan.context.InvocationContext;
import org.infinispan.factories.ComponentRegistry;
import org.infinispan.interceptors.AsyncInterceptorChain;
import org.infinispan.interceptors.BaseAsyncInterceptor;
import org.infinispan.interceptors.impl.InvocationContextInterceptor;
import org.infinispan.remoting.transport.jgroups.SuspectException;
import org.infinispan.statetransfer.OutdatedTopologyException;
import org.jspecify.annotations.Nullable;

/**
 * Reports to the sender of a write that its topology is outdated if another owner leaves while this node applies the write. Infinispan
 * reports a suspected node instead. The sender retries alike in both cases, but for a suspected node, this node logs an error and a warning with
 * the entry's bytes for each write.
 *
 * <p>Can be removed once Infinispan no longer logs a failure that the sender retries.
 */
public final class DepartedOwnerInterceptor extends BaseAsyncInterceptor {

  public static void install(Cache<?, ?> cache) {
    ComponentRegistry.componentOf(cache, AsyncInterceptorChain.class)
        .addInterceptorAfter(new DepartedOwnerInterceptor(), InvocationContextInterceptor.class);
  }

  @Override
  public @Nullable Object visitCommand(InvocationContext context, VisitableCommand command) {
    if (context.isOriginLocal() || !(command instanceof WriteCommand)) {
      return invokeNext(context, command);
    }
    return invokeNextAndExceptionally(context, command, (same, write, failure) -> {
      throw failure instanceof SuspectException
          ? OutdatedTopologyException.RETRY_NEXT_TOPOLOGY
          : failure;
    });
  }
}
