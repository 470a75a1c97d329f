package io.supervised.engine.child.delivery;

import io.supervised.engine.child.HostedChild;
import io.supervised.engine.child.commit.CallCommit.HeldReply;
import io.supervised.engine.child.commit.CallReceipt;
import io.supervised.engine.child.commit.Refusals;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.LedgerLog;
import io.supervised.engine.child.ledger.MessageId;
import io.supervised.engine.child.ledger.Receipt;
import io.supervised.engine.child.ledger.ReceiptArchive;
import io.supervised.engine.child.ledger.ReceiptKind;
import io.supervised.engine.child.ledger.RecentReceipts;
import io.supervised.engine.child.ledger.StoredOutcomes;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.child.log.WorkLog;
import io.supervised.engine.child.state.WriteOutcome;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Runs the keyed calls and incoming messages of one activation unless they are duplicates, and records their receipts.
 * Used in the child's turn.
 */
public final class ChildReceipts {
  private final HostedChild child;
  private final DeliveryContext context;
  private final NodeDeliveries node;
  private final StateKeeper keeper;
  private final Map<ReceiptKind, ReceiptArchive> archives = new EnumMap<>(ReceiptKind.class);

  ChildReceipts(
      HostedChild child, DeliveryContext context, StateKeeper keeper, NodeDeliveries node) {
    this.child = child;
    this.context = context;
    this.node = node;
    this.keeper = keeper;
  }

  @Nullable
  Object call(UUID key, Method method, @Nullable Object[] arguments, CallReceipt.Commit commit)
      throws IllegalAccessException, InvocationTargetException {
    node.warnIfKeysPostponeExpiry(child.bean());
    StoredOutcomes outcomes = node.outcomes(child.bean().type());
    long expiry = keyExpiry();
    ReceiptArchive archive = archive(ReceiptKind.KEY);
    Optional<Receipt> earlier = findKey(archive, key);
    if (earlier.isPresent()) {
      keeper.replication().writeAndAwait(); // the first call may not have been acknowledged
      if (!outcomes.repeats(earlier.get(), method, arguments)) {
        throw LedgerLog.LOG.conflict(name());
      }
      try {
        return outcomes.replay(name(), child.node().name(), method, earlier.get());
      } catch (InvocationTargetException stored) {
        // A refusal has a receipt only if its call has kept a change.
        throw new InvocationTargetException(
            Refusals.afterEffect(name(), stored.getTargetException()));
      }
    }
    if (!archive.hasRoom(log(ReceiptKind.KEY), now())) {
      throw ChildLog.LOG.keysFull(name(), node.rules(child.bean().type()).maxKeyBytes());
    }
    long fingerprint = outcomes.fingerprint(method, arguments);
    return commit.with(new CallReceipt() {
      @Override
      public boolean isDelivery() {
        return false;
      }

      @Override
      public void record(@Nullable Object result, @Nullable Throwable thrown) {
        add(
            ReceiptKind.KEY,
            new Receipt(key, now(), fingerprint, outcomes.write(result, thrown)),
            expiry);
      }

      @Override
      public void recordUnfinished() {
        add(ReceiptKind.KEY, new Receipt(key, now(), fingerprint, outcomes.unfinished()), expiry);
      }
    });
  }

  /** Empty if the key is unknown or has expired. May block and throw. */
  public Optional<Receipt> findKey(UUID key) {
    return findKey(archive(ReceiptKind.KEY), key);
  }

  private Optional<Receipt> findKey(ReceiptArchive archive, UUID key) {
    return archive.find(log(ReceiptKind.KEY), key).filter(receipt -> receipt.time() >= keyExpiry());
  }

  /** Adds a receipt that no call has, with a number as its check. It counts and expires as a key does. */
  public void storeNumber(UUID id, long number) {
    add(ReceiptKind.KEY, new Receipt(id, now(), number, ByteBuffer.allocate(0)), keyExpiry());
  }

  private long keyExpiry() {
    return now() - node.rules(child.bean().type()).keyRetention();
  }

  @Nullable
  Object receive(CallIdentity.Sequenced message, CallReceipt.Commit commit)
      throws IllegalAccessException, InvocationTargetException {
    try {
      Object result = receiveUnlessApplied(message, commit);
      return result instanceof CompletionStage<?> stage && !(result instanceof HeldReply)
          ? stage.exceptionallyCompose(
              thrown -> CompletableFuture.failedStage(forSender(message, thrown)))
          : result;
    } catch (InvocationTargetException thrown) {
      throw new InvocationTargetException(forSender(message, thrown.getTargetException()));
    }
  }

  /**
   * The sender must not take a failure for a rejection if the stop of this child has caused it, or if the handler has failed after its
   * transaction has committed the receipt.
   */
  private Throwable forSender(CallIdentity.Sequenced message, Throwable thrown) {
    if (node.isUnconfirmed(thrown)) {
      return thrown;
    } else if (!child.workEnd().isFailure()) {
      child
          .stopReason()
          .ifPresent(why -> WorkLog.LOG.cutShort(name(), why, "the handler of a reliable message"));
      return context.unconfirmed(WorkLog.LOG.messageCutShort(name(), thrown));
    }
    return keeper.ledger().get().hasRecentlyApplied(message.id())
        ? LedgerLog.LOG.mayBeApplied(thrown)
        : thrown;
  }

  private @Nullable Object receiveUnlessApplied(
      CallIdentity.Sequenced message, CallReceipt.Commit commit)
      throws IllegalAccessException, InvocationTargetException {
    MessageId id = message.id();
    ReceiptArchive archive = archive(ReceiptKind.SENDER);
    Optional<Receipt> last = archive.find(log(ReceiptKind.SENDER), id.stream());
    if (last.isPresent() && last.get().check() >= id.sequence()) {
      keeper.replication().writeAndAwait();
      return null;
    } else if (last.isEmpty() && archive.mayHaveForgotten(message.sent())) {
      throw LedgerLog.LOG.senderForgotten(name(), Instant.ofEpochMilli(message.sent()));
    }
    // Never before any message of the stream was sent, so the check above holds with any clock
    // skew.
    long time =
        Math.max(Math.max(now(), message.sent()), last.map(Receipt::time).orElse(0L));
    Receipt receipt = new Receipt(id.stream(), time, id.sequence(), ByteBuffer.allocate(0));
    return commit.with((result, thrown) -> add(ReceiptKind.SENDER, receipt, Long.MIN_VALUE));
  }

  private void add(ReceiptKind kind, Receipt receipt, long expiry) {
    keeper.ledger().change(ledger -> ledger.with(kind, ledger.log(kind).add(receipt, expiry)));
  }

  /** Compacts before the call takes its savepoint or a unit its lock, so that no rollback returns to dropped pages. */
  ReceiptArchive archive(ReceiptKind kind) {
    ReceiptArchive archive = archives.remove(kind); // a failure discards it
    if (archive == null) {
      archive =
          new ReceiptArchive(kind, node.rules(child.bean().type()), new Pages(kind), log(kind));
    }
    if (!context.isLocked()) {
      archive.compact(log(kind), now());
    }
    archives.put(kind, archive);
    return archive;
  }

  private RecentReceipts log(ReceiptKind kind) {
    return keeper.ledger().get().log(kind);
  }

  private long now() {
    return node.clock().millis();
  }

  private String name() {
    return child.plan().name();
  }

  private final class Pages implements ReceiptArchive.Storage {
    private final ReceiptKind kind;

    Pages(ReceiptKind kind) {
      this.kind = kind;
    }

    @Override
    public byte[] read(String page) {
      try {
        return child.plan().state().readPage(page);
      } catch (RuntimeException unreadable) {
        throw LedgerLog.LOG.pagesUnreadable(name(), unreadable);
      }
    }

    @Override
    public void write(Map<String, byte[]> pages) {
      List<CompletableFuture<WriteOutcome>> writes = new ArrayList<>();
      pages.forEach((page, content) ->
          writes.add(child.plan().state().writePage(page, content).toCompletableFuture()));
      writes.forEach(keeper.replication()::await);
    }

    @Override
    public void commit(RecentReceipts log) {
      keeper.replication().await(keeper.amend(ledger -> ledger.with(kind, log)));
    }

    @Override
    public void evicted(int outcomes) {
      node.evictedKeys.add(name(), outcomes);
    }

    @Override
    public void missing(int pages) {
      node.missingPages.add(name(), pages);
    }
  }
}
