package io.supervised.engine.ledger;

import io.supervised.Reminder;
import io.supervised.engine.state.LedgerSection;
import io.supervised.engine.state.PendingWork;
import io.supervised.engine.state.Snapshot;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The reminders, outgoing messages and receipts of one child. Immutable.
 *
 * @param messages reminders and outgoing messages, in the order of their creation
 * @param keys the outcomes of keyed calls
 * @param senders the last sequence number that the child has applied of each stream
 */
public record Ledger(List<PendingMessage> messages, ReceiptLog keys, ReceiptLog senders) {
  public static final Ledger EMPTY = new Ledger(List.of(), ReceiptLog.EMPTY, ReceiptLog.EMPTY);

  /** Throws {@link io.supervised.engine.state.UnreadableStateException} if the section is damaged or has a later format. */
  public static Ledger of(Snapshot record) {
    byte[] section = LedgerSection.of(record);
    return section == null ? EMPTY : LedgerCodec.read(section);
  }

  /** The bean's state alone. */
  public static Snapshot strip(Snapshot record) {
    return LedgerSection.strip(record);
  }

  public Snapshot replaceIn(Snapshot record) {
    return LedgerSection.replace(record, isEmpty() ? null : LedgerCodec.write(this));
  }

  public boolean isEmpty() {
    return messages.isEmpty() && keys.isEmpty() && senders.isEmpty();
  }

  public ReceiptLog log(ReceiptKind kind) {
    return kind == ReceiptKind.KEY ? keys : senders;
  }

  public Ledger with(ReceiptKind kind, ReceiptLog log) {
    return kind == ReceiptKind.KEY
        ? new Ledger(messages, log, senders)
        : new Ledger(messages, keys, log);
  }

  public Ledger add(PendingMessage message) {
    return with(Stream.concat(messages.stream(), Stream.of(message)));
  }

  public Ledger remove(Predicate<PendingMessage> which) {
    return with(messages.stream().filter(which.negate()));
  }

  public Ledger map(UnaryOperator<PendingMessage> change) {
    return with(messages.stream().map(change));
  }

  /** Replaces a message if it is still present; null removes it. */
  public Ledger replace(MessageId id, @Nullable PendingMessage next) {
    return with(
        messages.stream().flatMap(each -> Stream.ofNullable(each.id().equals(id) ? next : each)));
  }

  private Ledger with(Stream<PendingMessage> next) {
    return new Ledger(next.toList(), keys, senders);
  }

  public Optional<PendingMessage> find(String label) {
    return messages.stream().filter(each -> each.label().equals(label)).findFirst();
  }

  public boolean has(String label) {
    return find(label).isPresent();
  }

  /** Resets the attempts of a delivery. A reminder still does not fire before it is due. */
  public Ledger retry(String label, long now) {
    return find(label).map(found -> replace(found.id(), found.retried(now))).orElse(this);
  }

  public Ledger discard(String label) {
    return remove(each -> each.label().equals(label));
  }

  public List<PendingDelivery> pending() {
    return messages.stream().map(PendingMessage::describe).toList();
  }

  public List<Reminder> reminders() {
    return messages.stream()
        .flatMap(each -> each.asReminder().stream())
        .sorted(Comparator.comparing(Reminder::due))
        .toList();
  }

  /** The reminder with the earliest next attempt. */
  public Optional<PendingMessage> nextReminder() {
    return messages.stream()
        .filter(PendingMessage::isReminder)
        .min(Comparator.comparingLong(each -> each.attempts().next()));
  }

  public List<PendingMessage> outbox() {
    return messages.stream().filter(each -> !each.isReminder()).toList();
  }

  /** The approximate stored size of the reminders and messages. */
  public long messageBytes() {
    return messages.stream().mapToLong(LedgerCodec::estimateSize).sum();
  }

  public PendingWork work() {
    if (messages.isEmpty()) {
      return PendingWork.NONE;
    }
    long due = PendingWork.NEVER;
    int parked = 0;
    int outgoing = 0;
    Set<String> receivers = new HashSet<>();
    for (PendingMessage each : messages) {
      if (each.isReminder()
          || receivers.add(each.receiver())) { // later messages wait for the first
        due = Math.min(due, each.attempts().next());
      }
      parked += each.attempts().isParked() ? 1 : 0;
      outgoing += each.isReminder() ? 0 : 1;
    }
    return new PendingWork(due, parked, outgoing);
  }
}
