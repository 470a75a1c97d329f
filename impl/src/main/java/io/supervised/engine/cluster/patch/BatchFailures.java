package io.supervised.engine.cluster.patch;

import org.infinispan.Cache;
import org.infinispan.commands.functional.ReadWriteManyEntriesCommand;
import org.infinispan.context.InvocationContext;
import org.infinispan.context.impl.FlagBitSets;
import org.infinispan.factories.ComponentRegistry;
import org.infinispan.interceptors.AsyncInterceptorChain;
import org.infinispan.interceptors.DDAsyncInterceptor;
import org.jspecify.annotations.Nullable;

/**
 * Makes a backup owner report that it has rejected a batch. In Infinispan, a write that must not wait for locks also fails silently, and
 * a write of many keys passes that flag on. A backup owner that has installed a newer topology then discards the batch and replies with success.
 *
 * <p>Can be removed once Infinispan clears the flag in the commands that it sends, as it does for writes of one key.
 */
public final class BatchFailures extends DDAsyncInterceptor {

  private BatchFailures() {}

  /** Applies to the batches that a running cache sends from now on. */
  public static void report(Cache<?, ?> cache) {
    ComponentRegistry.componentOf(cache, AsyncInterceptorChain.class)
        .addInterceptor(new BatchFailures(), 0);
  }

  @Override
  @SuppressWarnings("rawtypes") // as Infinispan declares it
  public @Nullable Object visitReadWriteManyEntriesCommand(
      InvocationContext context, ReadWriteManyEntriesCommand batch) {
    batch.setFlagsBitSet(FlagBitSets.copyWithoutRemotableFlags(batch.getFlagsBitSet()));
    if (batch.isForwarded()) {
      return invokeNext(context, batch);
    }
    // The sender detects the silent failure of a primary owner, and a held lock is no error to log.
    return invokeNextAndFinally(
        context,
        batch,
        (same, ended, result, failure) -> ended.addFlags(FlagBitSets.FAIL_SILENTLY));
  }
}
