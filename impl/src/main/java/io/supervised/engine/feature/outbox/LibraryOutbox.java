package io.supervised.engine.feature.outbox;

import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.engine.base.database.SqlErrors;
import io.supervised.engine.base.thread.AccessGuard;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.call.monitor.BlockingGuard;
import io.supervised.engine.child.commit.CallerTransaction;
import io.supervised.engine.child.commit.OutsideEffects;
import io.supervised.engine.feature.unit.UnitScope;
import io.supervised.spi.Failures;
import io.supervised.spi.Outbox;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Outbox} of one receiver, on whichever incarnation of the node runs.
 *
 * @param joining false if it ignores transactions
 */
public record LibraryOutbox(String receiver, Host host, boolean joining) implements Outbox {

  /** Where messages go among the others. */
  private enum Place {
    FIRST,
    LAST,
    IN_SEQUENCE
  }

  /** The supervisor that the library uses. */
  public interface Host {

    /** The transaction of this thread, as {@link OutboxContainer#transaction}. It needs no node. */
    Optional<CallerTransaction> transaction();

    /** Whether this thread runs the call of an entity that will commit. */
    boolean isInEntityCall();

    /** Waits for the start of the node, or throws. Empty if that node has no outbox. */
    Optional<NodeOutbox> outbox();

    /** As {@link #outbox}, but empty unless the node runs. Does not block. */
    Optional<NodeOutbox> runningOutbox();

    /** The context that a call of this thread would carry to a child. */
    List<String> callContext(String child);

    Duration deadline();
  }

  @Override
  public boolean joinsTransaction() {
    if (!joining || host.transaction().isEmpty()) {
      return false;
    } else if (UnitScope.current() == null) {
      return true;
    } else if (isFollowedByEntity()) {
      return false;
    }
    throw OutboxLog.LOG.unitInTransaction();
  }

  @Override
  public boolean isFollowedByEntity() {
    return host.transaction().filter(CallerTransaction::isTracked).isPresent()
        && host.isInEntityCall();
  }

  @Override
  public Outbox outsideTransaction() {
    return new LibraryOutbox(receiver, host, false);
  }

  @Override
  public void send(Map<String, byte[]> messages, @Nullable String lane) {
    send(messages, lane, Place.LAST);
  }

  @Override
  public void sendInSequence(Map<String, byte[]> messages, String sequence) {
    send(messages, sequence, Place.IN_SEQUENCE);
  }

  @Override
  public void sendFirst(Map<String, byte[]> messages) {
    send(messages, null, Place.FIRST);
  }

  private void send(Map<String, byte[]> messages, @Nullable String lane, Place place) {
    if (messages.isEmpty()) {
      return;
    }
    String first = messages.keySet().iterator().next();
    AccessGuard.check(() -> "a request for '" + first + "'");
    CallerTransaction transaction = host.transaction()
        .filter(present -> present.state() != CallerTransaction.State.ENDED)
        .orElseThrow(() -> OutboxLog.LOG.transactionEnded(first));
    NodeOutbox outbox = host.outbox().orElseThrow(() -> OutboxLog.LOG.noDatabase(first));
    outbox.prepare().ifPresent(unusable -> {
      throw new IllegalStateException(unusable);
    });
    List<String> context = host.callContext(first);
    String laneKey = lane == null ? null : keyOf(lane);
    String sequence = place == Place.IN_SEQUENCE ? laneKey : null;
    outbox.sender.send(
        transaction,
        laneKey,
        place == Place.FIRST,
        messages.entrySet().stream()
            .map(each ->
                new OutboxMessage(receiver, each.getKey(), context, each.getValue(), sequence))
            .toList());
    OutsideEffects.recordOperation();
  }

  @Override
  public boolean hasSent(String subject) {
    return host.runningOutbox()
        .flatMap(outbox -> host.transaction()
            .filter(transaction -> outbox.sender.hasSent(transaction, keyOf(subject))))
        .isPresent();
  }

  @Override
  public void awaitOwn(String subject) {
    pending(subject).ifPresent(pass -> block(subject, () -> pass));
  }

  @Override
  public boolean awaitCommitted(String subject) {
    Optional<NodeOutbox> usable = host.outbox().filter(NodeOutbox::isPrepared);
    String key = keyOf(subject);
    usable.ifPresent(outbox -> block(
        subject,
        () -> outbox.table.lastId(key).isPresent()
            ? outbox.handoffs.request(key)
            : CompletableFuture.completedFuture(null)));
    return usable.isPresent();
  }

  private Optional<CompletableFuture<Void>> pending(String subject) {
    return host.runningOutbox()
        .filter(outbox -> !outbox.handoffs.isIdle())
        .flatMap(outbox -> outbox.handoffs.pending(keyOf(subject)));
  }

  private void block(String subject, Callable<CompletableFuture<Void>> handOver) {
    BlockingGuard.check("a request for '" + subject + "'");
    try {
      Waits.get(handOver.call(), host.deadline().toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException failed) {
      throw notHandedOver(subject, Objects.requireNonNullElse(failed.getCause(), failed));
    } catch (Exception failed) {
      if (failed instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw notHandedOver(subject, failed);
    }
  }

  private static NotExecutedException notHandedOver(String subject, Throwable cause) {
    return OutboxLog.LOG.notHandedOver(subject, SqlErrors.describe(cause));
  }

  @Override
  public <V extends @Nullable Object> CompletableFuture<V> await(
      String subject, Supplier<CompletionStage<V>> wait) {
    NodeOutbox outbox = host.runningOutbox().filter(NodeOutbox::isPrepared).orElse(null);
    if (outbox == null) {
      return wait.get().toCompletableFuture();
    }
    List<String> context = host.callContext(subject);
    CompletableFuture<V> result = new CompletableFuture<>();
    Runnable afterHandoff = () -> {
      var _ = outbox
          .handoffs
          .request(keyOf(subject))
          .whenCompleteAsync(
              (none, failed) -> {
                try {
                  if (failed != null) {
                    throw notHandedOver(subject, failed);
                  }
                  outbox.runInContext(context, () -> follow(wait.get(), result, null));
                } catch (RuntimeException refused) {
                  result.completeExceptionally(refused);
                }
              },
              outbox.callbacks);
    };
    if (pending(subject).isPresent()) {
      afterHandoff.run();
    } else {
      follow(wait.get(), result, afterHandoff);
    }
    return result;
  }

  /** Passes on the outcome of a wait, unless its child is missing and there is an action for that. */
  private static <V extends @Nullable Object> void follow(
      CompletionStage<V> wait, CompletableFuture<V> result, @Nullable Runnable ifMissing) {
    CompletableFuture<V> source = wait.toCompletableFuture();
    var _ = source.whenComplete((value, failed) -> {
      if (failed == null) {
        result.complete(value);
      } else if (ifMissing != null
          && Failures.withCauses(failed).anyMatch(NoSuchChildException.class::isInstance)) {
        ifMissing.run();
      } else {
        result.completeExceptionally(failed);
      }
    });
    var _ = result.whenComplete((value, cancelled) -> source.cancel(false));
  }

  private String keyOf(String subject) {
    return OutboxMessage.keyOf(receiver, subject);
  }
}
