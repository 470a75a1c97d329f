package io.supervised.cdi.model;

import io.supervised.Atomic;
import io.supervised.ChildContext;
import io.supervised.DeliveryPolicy;
import io.supervised.Durability;
import io.supervised.FormerNames;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.Pipelined;
import io.supervised.ReadOnly;
import io.supervised.Reminder;
import io.supervised.Stateful;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.engine.child.DeliveryOperations;
import io.supervised.engine.child.LiveChild;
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
@DeliveryPolicy(maxAttempts = Integer.MAX_VALUE, backoff = "200ms", maxBackoff = "500ms")
public abstract class Account implements Payee {
  /** While set, every delivery fails after it has changed the state. */
  static final AtomicBoolean REJECT_DELIVERIES = new AtomicBoolean();

  public record Add(int item) {}

  @Inject
  Supervisor supervisor;

  @Inject
  ChildContext self;

  abstract List<Integer> items();

  public List<Integer> add(int item) {
    items().add(item);
    return List.copyOf(items());
  }

  public CompletionStage<List<Integer>> addLater(int item) {
    return later(() -> add(item));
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

  public void send(String receiver, List<Integer> sent) {
    sent.forEach(item -> self.sendReliably(supervisor.child(Payee.class, receiver), new Add(item)));
  }

  @Override
  public void on(Add message) {
    add(message.item());
    if (REJECT_DELIVERIES.get()) {
      throw new IllegalStateException("rejected");
    }
  }

  @ReadOnly
  public boolean hasSentAll() {
    return new DeliveryOperations((LiveChild) self)
        .list().stream().allMatch(each -> each.receiver().isEmpty());
  }

  private void changeEverything(int item) {
    add(item);
    self.reminders().forEach(reminder -> cancel(reminder.name()));
    remind("rolled back", Duration.ZERO, -1);
    send(self.name(), List.of(-2));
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
  public List<Integer> commit(int item) {
    return add(item);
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
    private List<Integer> items = new ArrayList<>();

    @Override
    List<Integer> items() {
      return items;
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
    private List<Integer> entries = new ArrayList<>();

    @Keep
    private Statistics usage = new Statistics(0, 0);

    @Override
    List<Integer> items() {
      return entries;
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

  @Supervised(
      onDemand = true,
      passivateAfter = "PT1S",
      durability = Durability.EVERY,
      saveEvery = "PT0.3S")
  public static class Journal extends Account implements Stateful<List<Integer>> {
    private final List<Integer> items = new ArrayList<>();

    @Override
    List<Integer> items() {
      return items;
    }

    @Override
    public List<Integer> snapshot() {
      return List.copyOf(items);
    }

    @Override
    public void restore(List<Integer> state) {
      items.addAll(state);
    }
  }
}
