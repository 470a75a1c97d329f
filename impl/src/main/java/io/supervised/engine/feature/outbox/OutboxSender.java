package io.supervised.engine.feature.outbox;

import io.supervised.engine.base.database.SqlErrors;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.commit.CallerTransaction;
import io.supervised.engine.registry.store.backend.OutboxRows;
import io.supervised.engine.registry.store.backend.OutboxRows.Row;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Writes messages in the transactions of their senders, and begins their handoff when a transaction completes. Thread-safe. */
final class OutboxSender {

  /** The sweep hands over the further subjects of a transaction that have no lane, so that these do not delay the transactions after it. */
  private static final int SUBJECTS_AT_COMMIT = 64;

  private final OutboxRows table;
  private final Handoffs handoffs;
  private final OutboxSweep sweep;
  private final Runnable sweepSoon;
  private final Supplier<String> incarnation;

  /** The time in the last id, in microseconds. It always rises, so that ids keep the order of sending, and it is even, so that a row can be put ahead of another. */
  private final AtomicLong lastTime = new AtomicLong();

  OutboxSender(
      OutboxRows table,
      Handoffs handoffs,
      OutboxSweep sweep,
      Runnable sweepSoon,
      Supplier<String> incarnation) {
    this.table = table;
    this.handoffs = handoffs;
    this.sweep = sweep;
    this.sweepSoon = sweepSoon;
    this.incarnation = incarnation;
  }

  /** The transaction must not have ended. One that is marked for rollback writes nothing, because a server gives it no connection. */
  void send(
      CallerTransaction transaction,
      @Nullable String lane,
      boolean ahead,
      List<OutboxMessage> messages) {
    Sent sent = transaction.attachment(this, Sent::new);
    Map<String, Subject> begun = new LinkedHashMap<>();
    List<Row> rows = new ArrayList<>();
    String sequence = messages.getFirst().sequence();
    if (sequence != null) {
      moveBehind(sequence, transaction, messages.getFirst().subject());
    }
    for (OutboxMessage message : messages) {
      String key = message.key();
      Subject known = sent.subjects.get(key);
      long time = ahead && known != null ? known.firstTime() - 1 : nextTime();
      begun.put(key, new Subject(time, lane));
      rows.add(rowOf(key, time, message));
      if (sequence != null) {
        rows.add(placeOf(rows.getLast(), sequence, message));
      }
    }
    if (table instanceof MemoryRows) {
      sent.unwritten.addAll(rows);
    } else if (transaction.state() == CallerTransaction.State.ACTIVE) {
      write(transaction, messages.get(0).subject(), rows);
    }
    begun.forEach(sent.subjects::putIfAbsent);
  }

  private void write(CallerTransaction transaction, String subject, List<Row> rows) {
    boolean enlisted;
    try {
      enlisted = table.insert(rows);
    } catch (SQLException | RuntimeException failed) {
      throw notWritten(transaction, subject, failed);
    }
    if (!enlisted) {
      throw OutboxLog.LOG.notEnlisted(subject);
    }
  }

  private static IllegalStateException notWritten(
      CallerTransaction transaction, String subject, Exception failed) {
    transaction.setRollbackOnly(); // a part of the rows may be written
    String reason = SqlErrors.describe(failed);
    // The driver's own exception can repeat the content of a row.
    return OutboxLog.LOG.notWritten(
        subject,
        reason,
        new SQLException(reason, failed instanceof SQLException sql ? sql.getSQLState() : null));
  }

  /** Makes the next ids follow those of a sequence, because the clock of their sender may be ahead. */
  private void moveBehind(String sequence, CallerTransaction transaction, String subject) {
    try {
      table
          .lastId(sequence)
          .map(id -> HexFormat.fromHexDigitsToLong(id, 0, id.indexOf('-')))
          .ifPresent(time -> lastTime.accumulateAndGet(time, Math::max));
    } catch (Exception failed) {
      if (failed instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw notWritten(transaction, subject, failed);
    }
  }

  private static Row placeOf(Row row, String sequence, OutboxMessage message) {
    return new Row(
        sequence, row.id(), row.node(), row.created(), message.placeholder().encode());
  }

  private long nextTime() {
    return lastTime.updateAndGet(last -> Math.max(last + 2, System.currentTimeMillis() * 1_000));
  }

  private Row rowOf(String key, long time, OutboxMessage message) {
    return new Row(
        key,
        HexFormat.of().toHexDigits(time) + "-" + UUID.randomUUID(),
        incarnation.get(),
        System.currentTimeMillis(),
        message.encode());
  }

  boolean hasSent(CallerTransaction transaction, String key) {
    return transaction.hasAttachment(this)
        && transaction.attachment(this, Sent::new).subjects.containsKey(key);
  }

  /** What the first message of a transaction for a subject has decided. */
  private record Subject(long firstTime, @Nullable String lane) {}

  /** The messages of one transaction. A timeout completes it on another thread. */
  private final class Sent implements CallerTransaction.Completion {
    final Map<String, Subject> subjects = Collections.synchronizedMap(new LinkedHashMap<>());

    final List<Row> unwritten = new ArrayList<>();

    /** With a table, it must not wait: the transaction still has its connection, and the handoff needs others of that pool. */
    @Override
    public void completed(boolean committed) {
      if (!(table instanceof MemoryRows memory)) {
        var _ = handOver(SUBJECTS_AT_COMMIT);
      } else if (committed && memory.insert(unwritten)) {
        handOver(Integer.MAX_VALUE).forEach(Waits::join); // the rows would end with this node
      }
    }

    private List<CompletableFuture<?>> handOver(int mostWithoutLane) {
      List<CompletableFuture<?>> begun = new ArrayList<>();
      AtomicInteger withoutLane = new AtomicInteger();
      subjects.forEach((key, subject) -> {
        if (subject.lane() != null || withoutLane.incrementAndGet() <= mostWithoutLane) {
          begun.add(handoffs.request(key, subject.lane()).exceptionally(this::leaveToSweep));
        }
      });
      if (withoutLane.get() > mostWithoutLane) {
        sweep.includeOwnRows();
        sweepSoon.run();
      }
      return begun;
    }

    private @Nullable Void leaveToSweep(Throwable failure) {
      OutboxLog.LOG.debug("A handoff has failed, and is left to the sweep", failure);
      sweep.includeOwnRows();
      return null;
    }
  }
}
