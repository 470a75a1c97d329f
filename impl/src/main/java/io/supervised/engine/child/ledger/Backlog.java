package io.supervised.engine.child.ledger;

import static java.util.Objects.requireNonNullElse;

import io.supervised.engine.codec.snapshot.PendingWork;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The reminders and outgoing messages of one child, indexed so that a change takes logarithmic time. A large backlog is stored as a
 * {@link BacklogPage} and the changes since. Immutable.
 */
public final class Backlog {

  public static final Backlog EMPTY = new Backlog();

  /** The condition that an entry waits for. Messages behind the first one of their queue wait for that one. */
  private enum Step {
    FIRE,
    HANDLE_UNDELIVERABLE,
    SEND
  }

  /** The position rises in the order of creation. */
  private record Entry(long position, PendingMessage message) {}

  private record Slot(Step step, long time, long position) implements Comparable<Slot> {

    static Slot of(Entry entry) {
      PendingMessage message = entry.message;
      Step outgoing = message.isQueued() ? Step.SEND : Step.HANDLE_UNDELIVERABLE;
      return new Slot(
          message.isReminder() ? Step.FIRE : outgoing, message.nextAttempt(), entry.position);
    }

    @Override
    public int compareTo(Slot other) {
      if (step != other.step) {
        return step.compareTo(other.step);
      }
      return time != other.time
          ? Long.compare(time, other.time)
          : Long.compare(position, other.position);
    }
  }

  /** The messages to one receiver, by position. */
  private record Queue(SortedTree<Long, Entry> entries, long bytes) {
    static final Queue NONE = new Queue(new SortedTree<>(), 0);
  }

  // These fields are assigned only before a copy is returned.
  private SortedTree<String, Entry> byLabel = new SortedTree<>();
  private SortedTree<String, Queue> queues = new SortedTree<>();
  private SortedTree<Slot, Entry> agenda = new SortedTree<>();
  private SortedTree<String, String> changedLabels = new SortedTree<>();
  private @Nullable BacklogPage page;
  private long lastPosition;
  private long bytes;
  private int parked;
  private int outgoing;
  private int failing;

  private Backlog() {}

  private Backlog copy() {
    Backlog copy = new Backlog();
    copy.byLabel = byLabel;
    copy.queues = queues;
    copy.agenda = agenda;
    copy.changedLabels = changedLabels;
    copy.page = page;
    copy.lastPosition = lastPosition;
    copy.bytes = bytes;
    copy.parked = parked;
    copy.outgoing = outgoing;
    copy.failing = failing;
    return copy;
  }

  // ---- changes

  /** Adds an entry, in place of any other with its label. */
  public Backlog put(PendingMessage message) {
    return replace(message.label(), message);
  }

  public Backlog remove(String label) {
    return byLabel.get(label) == null ? this : replace(label, null);
  }

  public Backlog without(Predicate<PendingMessage> removed) {
    return updateAll(all().stream().filter(removed), any -> null);
  }

  /** Changes the present form of an entry, unless it was removed or replaced. A result of null removes it. */
  public Backlog update(
      PendingMessage message, Function<PendingMessage, @Nullable PendingMessage> change) {
    return current(message)
        .map(present -> replace(message.label(), change.apply(present)))
        .orElse(this);
  }

  public Backlog updateAll(
      Stream<PendingMessage> which, Function<PendingMessage, @Nullable PendingMessage> change) {
    Backlog backlog = this;
    for (PendingMessage message : which.toList()) {
      backlog = backlog.update(message, change);
    }
    return backlog;
  }

  private Backlog replace(String label, @Nullable PendingMessage message) {
    Backlog next = copy();
    Entry before = byLabel.get(label);
    if (before != null) {
      next.index(before, -1);
    }
    if (message == null) {
      next.byLabel = byLabel.remove(label);
    } else {
      Entry entry = new Entry(
          before != null && before.message.id().equals(message.id())
              ? before.position
              : ++next.lastPosition,
          message);
      next.byLabel = byLabel.put(label, entry);
      next.index(entry, 1);
    }
    if (page != null) {
      next.changedLabels = message == null && page.content().find(label).isEmpty()
          ? changedLabels.remove(label)
          : changedLabels.put(label, label);
    }
    return next;
  }

  /** Enters an entry in the indexes and totals, or takes it out if the sign is negative. */
  private void index(Entry entry, int sign) {
    PendingMessage message = entry.message;
    long size = sign * LedgerCodec.estimateSize(message);
    bytes += size;
    parked += message.attempts().isParked() ? sign : 0;
    outgoing += message.isReminder() ? 0 : sign;
    failing += !message.isReminder() && message.attempts().hasFailed() ? sign : 0;
    if (!message.isQueued()) {
      schedule(entry, sign);
      return;
    }
    Queue queue = queue(message.receiver());
    SortedTree<Long, Entry> entries =
        sign > 0 ? queue.entries.put(entry.position, entry) : queue.entries.remove(entry.position);
    if (!Objects.equals(queue.entries.ceiling(0L), entries.ceiling(0L))) {
      schedule(queue.entries.ceiling(0L), -1);
      schedule(entries.ceiling(0L), 1);
    }
    queues = entries.size() == 0
        ? queues.remove(message.receiver())
        : queues.put(message.receiver(), new Queue(entries, queue.bytes + size));
  }

  private void schedule(@Nullable Entry entry, int sign) {
    if (entry != null) {
      agenda = sign > 0 ? agenda.put(Slot.of(entry), entry) : agenda.remove(Slot.of(entry));
    }
  }

  // ---- queries

  public int size() {
    return byLabel.size();
  }

  /** The approximate stored size. */
  public long bytes() {
    return bytes;
  }

  /** The number of messages in the outbox. */
  public int outgoing() {
    return outgoing;
  }

  /** Whether the outbox has a message with a failed attempt. */
  public boolean isFailing() {
    return failing > 0;
  }

  /** All entries, in the order of their creation. */
  public List<PendingMessage> all() {
    return size() == 0 ? List.of() : inOrder(byLabel.values().stream());
  }

  private static List<PendingMessage> inOrder(Stream<Entry> entries) {
    return entries
        .sorted(Comparator.comparingLong(Entry::position))
        .map(Entry::message)
        .toList();
  }

  public Optional<PendingMessage> find(String label) {
    return Optional.ofNullable(byLabel.get(label)).map(Entry::message);
  }

  /** The present form of an entry, unless it was removed or replaced. */
  public Optional<PendingMessage> current(PendingMessage message) {
    return find(message.label()).filter(present -> present.id().equals(message.id()));
  }

  private Queue queue(String receiver) {
    return requireNonNullElse(queues.get(receiver), Queue.NONE);
  }

  public int countTo(String receiver) {
    return queue(receiver).entries.size();
  }

  public long bytesTo(String receiver) {
    return queue(receiver).bytes;
  }

  /** The message to a receiver that follows another one, or the first if that one is null or gone. */
  public Optional<PendingMessage> nextTo(String receiver, @Nullable PendingMessage previous) {
    Entry after = previous == null ? null : byLabel.get(previous.label());
    return Optional.ofNullable(
            queue(receiver).entries.ceiling(after == null ? 0 : after.position + 1))
        .map(Entry::message);
  }

  /** The first message to each receiver whose next attempt is not before a time, the earliest first. The stream is lazy. */
  public Stream<PendingMessage> heads(long from) {
    return Stream.iterate(
            first(Step.SEND, from, 0),
            Optional::isPresent,
            previous -> previous.flatMap(
                head -> first(Step.SEND, head.message.nextAttempt(), head.position + 1)))
        .map(head -> head.orElseThrow().message);
  }

  /** The messages that may have been sent without a recorded result: the queues whose first message is released. */
  public List<PendingMessage> possiblyInFlight() {
    return inOrder(heads(0)
        .takeWhile(PendingMessage::isReleased)
        .flatMap(head -> queue(head.receiver()).entries.values().stream()));
  }

  private Optional<Entry> first(Step step, long time, long position) {
    return Optional.ofNullable(agenda.ceiling(new Slot(step, time, position)))
        .filter(entry -> Slot.of(entry).step == step);
  }

  /** The earliest entry that the child handles itself: an undeliverable message or a reminder. */
  Optional<PendingMessage> nextLocal(boolean withReminders) {
    return Stream.concat(
            first(Step.HANDLE_UNDELIVERABLE, 0, 0).stream(),
            first(Step.FIRE, 0, 0).filter(any -> withReminders).stream())
        .map(Entry::message)
        .min(Comparator.comparingLong(PendingMessage::nextAttempt));
  }

  PendingWork work(boolean withReminders) {
    long due = Stream.concat(nextLocal(withReminders).stream(), heads(0).findFirst().stream())
        .mapToLong(PendingMessage::nextAttempt)
        .min()
        .orElse(PendingWork.NEVER);
    return new PendingWork(due, parked, outgoing);
  }

  int parkedCount() {
    return parked;
  }

  // ---- the page

  public @Nullable BacklogPage page() {
    return page;
  }

  /** The number of entries that the record holds or marks as removed. */
  int changes() {
    return page == null ? size() : changedLabels.size();
  }

  /** The entries that the page lacks, or has in another form, in the order of their creation. */
  List<PendingMessage> changed() {
    return page == null
        ? all()
        : inOrder(changedLabels.values().stream()
            .map(label -> byLabel.get(label))
            .filter(Objects::nonNull));
  }

  /** The labels of the page's entries that are gone. */
  List<String> removed() {
    List<String> gone = new ArrayList<>(changedLabels.values());
    gone.removeIf(label -> byLabel.get(label) != null);
    return gone;
  }

  /** As {@link #basedOn}, for a page whose entries were read from other bytes. */
  Backlog asChangesOf(BacklogPage base) {
    Backlog next =
        base.content().basedOn(base).without(each -> find(each.label()).isEmpty());
    for (PendingMessage each : all()) {
      if (next.current(each).filter(each::hasSameContent).isEmpty()) {
        next = next.put(each);
      }
    }
    return next;
  }

  /** The same entries, stored as changes of a page, or entirely in the record if it is null. */
  public Backlog basedOn(@Nullable BacklogPage base) {
    Backlog next = copy();
    next.page = base;
    next.changedLabels = new SortedTree<>();
    if (base != null && base.content().byLabel != byLabel) {
      SortedTree<String, Entry> paged = base.content().byLabel;
      List<String> labels = new ArrayList<>();
      paged.forEach((label, entry) -> labels.add(label));
      byLabel.forEach((label, entry) -> labels.add(label));
      labels.removeIf(label -> Objects.equals(paged.get(label), byLabel.get(label)));
      labels.forEach(label -> next.changedLabels = next.changedLabels.put(label, label));
    }
    return next;
  }
}
