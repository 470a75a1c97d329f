package io.supervised.engine.admin.operator;

import io.supervised.engine.admin.log.AdminLog;
import io.supervised.engine.base.failure.ProductClasses;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.MailboxTask;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.delivery.DeliveryOperations;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.ledger.PendingDelivery;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.segment.registrar.StateReplacement;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Lists, retries and discards the deliveries of one child on the node that holds it. Only a change activates the child. Methods
 * block, and return empty if the request should be repeated.
 */
record DeliveryEditor(
    TargetChild child, ChildHost host, Optional<Store> store, LibraryRules libraries) {

  List<PendingDelivery> list() {
    return host.find(child.name())
        .map(live -> new DeliveryOperations(live).list())
        .orElseGet(
            () -> Ledger.of(child.storedState(), child.held()::readPage, null).pending());
  }

  /** Returns the number of deliveries. */
  Optional<Integer> resolveParked(boolean discard) {
    if (host.find(child.name()).isEmpty() && PendingWork.of(child.storedState()).parked() == 0) {
      return Optional.of(0);
    }
    WriteConfirmation confirmation = new WriteConfirmation(
        store, reason -> AdminLog.LOG.parkedUnconfirmed(child.name(), reason));
    return inTurn(
            confirmation,
            deliveries -> discard ? discardParked(deliveries) : deliveries.retryParked())
        .map(change -> {
          if (change.count() > 0) {
            confirmation.await(change.write());
          }
          return change.count();
        });
  }

  /** Retries or discards one delivery; empty if the request must be repeated. */
  Optional<Boolean> resolve(String id, boolean discard) {
    if (host.find(child.name()).isEmpty()
        && list().stream().noneMatch(delivery -> delivery.id().equals(id))) {
      throw AdminLog.LOG.noDelivery(child.name(), id);
    }
    WriteConfirmation confirmation = new WriteConfirmation(
        store, reason -> AdminLog.LOG.deliveryUnconfirmed(id, child.name(), reason));
    return inTurn(confirmation, all -> discard ? discard(all, id) : all.retry(id))
        .map(write -> {
          confirmation.await(write.orElseThrow(() -> AdminLog.LOG.noDelivery(child.name(), id)));
          return true;
        });
  }

  private DeliveryOperations.Bulk discardParked(DeliveryOperations deliveries) {
    checkDiscard(deliveries.list().stream().filter(PendingDelivery::parked).toList());
    return deliveries.discardParked();
  }

  private Optional<CompletableFuture<WriteOutcome>> discard(
      DeliveryOperations deliveries, String id) {
    checkDiscard(deliveries.list().stream().filter(each -> each.id().equals(id)).toList());
    return deliveries.discard(id);
  }

  /** The child of a library, such as a job, relies on its own deliveries. Those of the application can be discarded. */
  private void checkDiscard(List<PendingDelivery> chosen) {
    chosen.forEach(delivery -> libraries.checkDiscard(child.name(), delivery));
    if (ProductClasses.contains(child.bean().type().getName())) {
      for (PendingDelivery delivery : chosen) {
        if (ProductClasses.contains(delivery.messageType())) {
          throw AdminLog.LOG.deliveryOfLibrary(child.name(), delivery.id());
        }
      }
    }
  }

  /** Only starts the activation of a child that is not active. */
  private <T> Optional<T> inTurn(
      WriteConfirmation confirmation, Function<DeliveryOperations, T> change) {
    confirmation.requireStore(child.name());
    Optional<LiveChild> live = host.find(child.name());
    if (live.isEmpty()) {
      var _ = child.held().ask(StateReplacement::wake);
      return Optional.empty();
    }
    var task =
        MailboxTask.submit(live.get(), () -> change.apply(new DeliveryOperations(live.get())));
    if (!child.awaitEnd(task)) {
      throw confirmation.unconfirmed().apply("its snapshot is still running");
    }
    return Waits.join(task.result());
  }
}
