package io.supervised.engine.child.delivery;

import io.supervised.engine.child.bean.ForwardingInstance;
import io.supervised.engine.child.commit.CallCommit.HeldReply;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.LedgerLog;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The instance as one keyed call or reliable message sees it. */
public record DeduplicatingInstance(
    DeliveryContext instance, NodeDeliveries node, CallIdentity identity)
    implements ForwardingInstance {

  @Override
  public @Nullable Object invoke(Method method, @Nullable Object[] arguments)
      throws IllegalAccessException, InvocationTargetException {
    ChildLedger ledger = instance.ledger();
    ledger.checkWritable();
    if (identity instanceof CallIdentity.Keyed key) {
      return ledger.receipts().call(key.digest(), method, arguments);
    }
    CallIdentity.Sequenced message = (CallIdentity.Sequenced) identity;
    try {
      Object result = ledger.receipts().receive(message, method, arguments);
      return result instanceof CompletionStage<?> stage && !(result instanceof HeldReply)
          ? stage.exceptionallyCompose(
              thrown -> CompletableFuture.failedStage(forSender(message, thrown)))
          : result;
    } catch (InvocationTargetException thrown) {
      throw new InvocationTargetException(forSender(message, thrown.getTargetException()));
    }
  }

  /** A handler can fail after its transaction has committed the receipt. The sender must not take that for a rejection. */
  private Throwable forSender(CallIdentity.Sequenced message, Throwable thrown) {
    return instance.ledger().current().hasRecentlyApplied(message.id())
            && !node.isUnconfirmed(thrown)
        ? LedgerLog.LOG.mayBeApplied(thrown)
        : thrown;
  }
}
