package io.supervised.cdi.model;

import io.supervised.Atomic;
import io.supervised.ChildContext;
import io.supervised.DeliveryPolicy;
import io.supervised.Durability;
import io.supervised.FormerNames;
import io.supervised.IdempotencyKey;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.OverloadedException;
import io.supervised.Pipelined;
import io.supervised.ReadOnly;
import io.supervised.Reminder;
import io.supervised.Stateful;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.Undeliverable;
import io.supervised.engine.child.MailboxTask;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.delivery.DeliveryOperations;
import io.supervised.engine.ledger.PendingDelivery;
import io.supervised.event.ClusterWide;
import io.supervised.event.Durable;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** The behaviour that all beans of the model test share: a list of numbers, and ways to fail while adding one. */
@DeliveryPolicy(maxAttempts = 2, backoff = "20ms", maxBackoff = "500ms")
public abstract class Account implements Payee {
  /** While set, every delivery fails with backpressure after it has changed the state, and so remains pending. */
  static final AtomicBoolean DELAY_DELIVERIES = new AtomicBoolean();

  static final AtomicBoolean REJECT_PARKABLE = new AtomicBoolean();

  public record Add(Entries.Inherited entries) {
    Add(int item) {
      this(Entries.Inherited.of(List.of(item)));
    }
  }

  /** Is always rejected. The sender then adds the item to its own list. */
  public record Refundable(int item) {}

  /** No {@code @Undeliverable} method accepts it. */
  public record Parkable(int item) {}

  @Inject
  Supervisor supervisor;

  @Inject
  ChildContext self;

  @Inject
  @ClusterWide
  Event<Notices.Notice> notices;

  @Inject
  @Durable
  Event<Notices.Notice> history;

  abstract List<Integer> items();

  /** Fires the item and its successor as durable events. */
  public void publish(int item) {
    history.fire(new Notices.Notice(self.name(), item));
    history.fire(new Notices.Notice(self.name(), item + 1));
  }

  @ReadOnly
  public List<Integer> currentItems() {
    return List.copyOf(items());
  }

  private void announce(int item) {
    notices.fire(new Notices.Notice(self.name(), item));
  }

  /** Fires the item in the method, and its successor in the stage. */
  public CompletionStage<List<Integer>> addAndAnnounce(int item) {
    announce(item);
    return later(() -> {
      announce(item + 1);
      return add(item);
    });
  }

  public List<Integer> add(int item) {
    items().add(item);
    return List.copyOf(items());
  }

  public CompletionStage<Entries.Inherited> addLater(Entries added) {
    return later(() -> Entries.Inherited.of(add(added.items.get(0))));
  }

  public int size(@IdempotencyKey String key) {
    return items().size();
  }

  public void remind(String name, Duration delay, int item) {
    self.remind(name, delay, new Add(item));
  }

  public boolean cancel(String name) {
    return self.cancelReminder(name);
  }

  public void remindInVain(int item) {
    self.remind("rejected", Duration.ZERO, new Refundable(item));
  }

  public void send(String receiver, List<?> messages) {
    messages.forEach(
        message -> self.sendReliably(supervisor.child(Payee.class, receiver), message));
  }

  public void close(String receiver, List<?> messages) {
    send(receiver, messages);
    supervisor.terminateChild(self.name());
  }

  @Override
  public void on(Add message) {
    receive(message.entries().items.get(0), false);
  }

  @Override
  public void on(Refundable message) {
    receive(message.item(), true);
  }

  @Override
  public void on(Parkable message) {
    receive(message.item(), REJECT_PARKABLE.get());
  }

  private void receive(int item, boolean reject) {
    add(item);
    if (DELAY_DELIVERIES.get()) {
      announce(Notices.UNDONE);
      throw new OverloadedException("busy");
    } else if (reject) {
      announce(Notices.UNDONE);
      throw new IllegalStateException("rejected");
    }
  }

  @Undeliverable
  public void refund(Refundable message, Throwable cause) {
    add(message.item());
  }

  /** Queues an operator's bulk retry or discard, which runs after this call. */
  @ReadOnly
  public void resolveParked(boolean retry) {
    DeliveryOperations operations = new DeliveryOperations((LiveChild) self);
    var _ = MailboxTask.submit(
        operations.child(), retry ? operations::retryParked : operations::discardParked);
  }

  @ReadOnly
  public boolean hasParked() {
    return new DeliveryOperations((LiveChild) self)
        .list().stream().anyMatch(PendingDelivery::parked);
  }

  @ReadOnly
  public boolean hasSentAll() {
    return new DeliveryOperations((LiveChild) self)
        .list().stream().allMatch(each -> each.receiver().isEmpty());
  }

  private void changeEverything(int item) {
    publish(Notices.UNDONE);
    announce(Notices.UNDONE);
    add(item);
    self.reminders().forEach(reminder -> cancel(reminder.name()));
    remind("rolled back", Duration.ZERO, -1);
    send(self.name(), List.of(new Add(-2)));
  }

  public List<Integer> closeAndCrash(int item) {
    close(self.name(), List.of());
    return crash(item);
  }

  @Atomic
  public List<Integer> closeAndFailAtomically(int item) {
    return closeAndCrash(item);
  }

  @Transactional(rollbackOn = IOException.class)
  public List<Integer> closeAndRollBack(int item) throws IOException {
    close(self.name(), List.of());
    return rollBack(item);
  }

  public List<Integer> crash(int item) {
    changeEverything(item);
    throw new IllegalStateException("rejected");
  }

  @Atomic
  public List<Integer> failAtomically(int item) {
    return crash(item);
  }

  @Atomic
  public CompletionStage<List<Integer>> failLater(int item) {
    return later(() -> crash(item));
  }

  @Transactional
  public Entries commit(Entries.Inherited added) {
    return Entries.copyOf(add(added.items.get(0)));
  }

  @Transactional(rollbackOn = IOException.class)
  public List<Integer> rollBack(int item) throws IOException {
    changeEverything(item);
    throw new IOException("rejected");
  }

  @ReadOnly
  public String describe() {
    return self.arguments() + " " + items() + " "
        + self.reminders().stream().map(Reminder::name).sorted().toList();
  }

  private static <T> CompletionStage<T> later(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, task -> new Thread(task).start());
  }

  /** The field has the same name in all these beans, so that each could read the state of another. */
  public abstract static class WithField extends Account {
    @Keep
    private Entries.Inherited items = new Entries.Inherited();

    @Override
    List<Integer> items() {
      return items.items;
    }
  }

  @Supervised(name = "cart", onDemand = true, passivateAfter = "PT1S")
  public static class Cart extends WithField {
    record Usage(int calls) {}

    @Keep
    private Usage usage = new Usage(0);

    @Override
    public List<Integer> add(int item) {
      usage = new Usage(usage.calls() + 1);
      return super.add(item);
    }
  }

  /** The next release of {@link Cart} renames the bean, a field and a record, widens a number and adds a component. */
  @Supervised(onDemand = true, passivateAfter = "PT1S")
  @FormerNames("cart")
  public static class NextCart extends Account {
    record Statistics(int stamp, long calls) {}

    @Keep
    @FormerNames("items")
    private Entries.Inherited entries = new Entries.Inherited();

    @Keep
    private Statistics usage = new Statistics(0, 0);

    @Override
    List<Integer> items() {
      return entries.items;
    }

    /** Returns the previous stamp. */
    public int stamp(int value) {
      int previous = usage.stamp();
      usage = new Statistics(value, usage.calls());
      return previous;
    }
  }

  @Supervised(onDemand = true, passivateAfter = "PT1S", durability = Durability.EACH_CALL)
  @Pipelined
  public static class Ledger extends WithField {}

  @SupervisedEntity(passivateAfter = "PT1S", expireAfter = "365d")
  public static class Wallet extends WithField {
    record Row(String id, int sum, List<Integer> added) {}

    record View(Entries.Inherited items) {}

    @Keep
    @Indexed
    private int sum;

    @Keep
    @Indexed
    private List<Integer> added = new ArrayList<>();

    @Override
    public List<Integer> add(int item) {
      sum += item;
      added.add(item);
      return super.add(item);
    }
  }

  @Supervised(
      onDemand = true,
      passivateAfter = "PT1S",
      durability = Durability.EVERY,
      saveEvery = "PT0.3S")
  public static class Journal extends Account implements Stateful<Entries> {
    private final List<Integer> items = new ArrayList<>();

    @Override
    List<Integer> items() {
      return items;
    }

    @Override
    public Entries snapshot() {
      return Entries.copyOf(items);
    }

    @Override
    public void restore(Entries state) {
      items.addAll(state.items);
    }
  }
}
