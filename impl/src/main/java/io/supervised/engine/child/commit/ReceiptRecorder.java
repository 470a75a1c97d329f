package io.supervised.engine.child.commit;

import io.supervised.SupervisedException;
import io.supervised.engine.base.stub.MethodTable;
import io.supervised.engine.base.thread.Futures;
import java.lang.reflect.Method;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Decides what the {@link CallReceipt} of one call records, and when. Used by one thread at a time. */
public final class ReceiptRecorder {
  private final CallReceipt receipt;
  private final Method method;
  private Runnable beforeTransaction;

  public ReceiptRecorder(CallReceipt receipt, Method method) {
    this.receipt = receipt;
    this.method = method;
    this.beforeTransaction = receipt::recordUnfinished;
  }

  /** Some containers also intercept the calls that a bean makes to itself. */
  boolean isOf(Method intercepted) {
    return MethodTable.key(intercepted) == MethodTable.key(method);
  }

  void methodEnded(Method ended, @Nullable Object result, @Nullable Throwable thrown) {
    if (isOf(ended) && !(result instanceof CompletionStage)) {
      beforeTransaction = () -> receipt.record(result, thrown);
    }
  }

  boolean isDelivery() {
    return receipt.isDelivery();
  }

  void prepareTransaction() {
    beforeTransaction.run();
  }

  /** The call commits. A failure of the cluster that has changed nothing is not stored, so that a retry can succeed. */
  void commit(@Nullable Object result, @Nullable Throwable thrown, BooleanSupplier unchanged) {
    Throwable cause = thrown == null ? null : Futures.unwrap(thrown);
    if (!(cause instanceof SupervisedException && unchanged.getAsBoolean())) {
      receipt.record(result, cause);
    }
  }
}
