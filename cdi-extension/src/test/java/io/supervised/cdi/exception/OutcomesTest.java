package io.supervised.cdi.exception;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.supervised.ActivationFailedException;
import io.supervised.CallCycleException;
import io.supervised.CallDeniedException;
import io.supervised.Child;
import io.supervised.ChildConflictException;
import io.supervised.ChildContext;
import io.supervised.ChildFailedException;
import io.supervised.ChildSpec;
import io.supervised.DeliveryPolicy;
import io.supervised.DuplicateValueException;
import io.supervised.Entities;
import io.supervised.GivenUpException;
import io.supervised.IdempotencyConflictException;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.OutboxFullException;
import io.supervised.OutcomeUnknownException;
import io.supervised.OverloadedException;
import io.supervised.QuorumLostException;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Restart;
import io.supervised.SerializationException;
import io.supervised.StartupException;
import io.supervised.StateUnavailableException;
import io.supervised.StoreOutcomeUnknownException;
import io.supervised.StoreUnavailableException;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.SupervisedException;
import io.supervised.Supervisor;
import io.supervised.Undeliverable;
import io.supervised.UnitOfWork;
import io.supervised.WrongTypeException;
import io.supervised.cdi.Application;
import io.supervised.engine.base.thread.Futures;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.delivery.DeliveryOperations;
import io.supervised.engine.testing.TestPorts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares what each exception says with what has changed. Calls come from both nodes, so one is local and one remote. */
@Tag("nodes")
@Tag("gate")
@Tag("proves:outcomes")
class OutcomesTest {

  private static final List<Application> NODES = new ArrayList<>();
  private static final AtomicInteger IDS = new AtomicInteger();
  private static final Map<String, Throwable> UNDELIVERED = new ConcurrentHashMap<>();

  /** What becomes of an exception after an effect. */
  enum After {
    REPLACED,
    MARKED,
    UNCHANGED
  }

  /** The stock itself throws the exceptions that need a broken cluster or a login. */
  @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
  enum Failure {
    NOT_EXECUTED(NotExecutedException.class, After.REPLACED),
    OVERLOADED(OverloadedException.class, After.REPLACED),
    QUORUM_LOST(QuorumLostException.class, After.REPLACED),
    STORE_UNAVAILABLE(StoreUnavailableException.class, After.REPLACED),
    STATE_UNAVAILABLE(StateUnavailableException.class, After.REPLACED),
    GIVEN_UP(GivenUpException.class, After.REPLACED),
    ACTIVATION_FAILED(ActivationFailedException.class, After.REPLACED),
    OUTBOX_FULL(OutboxFullException.class, After.REPLACED, node -> stock(node).flood()),
    NO_SUCH_CHILD(
        NoSuchChildException.class,
        After.MARKED,
        node -> node.child(Till.class, "absent").run(Till::count)),
    WRONG_TYPE(
        WrongTypeException.class,
        After.MARKED,
        node -> node.child(Runnable.class, "spare").run(Runnable::run)),
    CYCLE(CallCycleException.class, After.MARKED, node -> stock(node).callItself()),
    DENIED(CallDeniedException.class, After.MARKED),
    KEY_CONFLICT(
        IdempotencyConflictException.class,
        After.MARKED,
        node -> keyedStock(node).label("other")),
    DUPLICATE(DuplicateValueException.class, After.MARKED, node -> stock(node).label("taken")),
    CHILD_CONFLICT(
        ChildConflictException.class,
        After.MARKED,
        node -> node.startChild(
            ChildSpec.of(Till.class).named("spare").restart(Restart.TEMPORARY).build())),
    SERIALIZATION(
        SerializationException.class,
        After.UNCHANGED,
        node -> stock(node).label(Thread.currentThread())),
    CHILD_FAILED(
        ChildFailedException.class, After.UNCHANGED, node -> stock(node).failUnreadably()),
    STARTUP(StartupException.class, After.UNCHANGED),
    UNKNOWN(OutcomeUnknownException.class, After.UNCHANGED),
    STORE_UNKNOWN(StoreOutcomeUnknownException.class, After.UNCHANGED);

    final Class<? extends SupervisedException> type;
    final After after;
    final Consumer<Supervisor> call;

    Failure(Class<? extends SupervisedException> type, After after) {
      this.type = type;
      this.after = after;
      this.call = node -> stock(node).fail(this);
    }

    Failure(Class<? extends SupervisedException> type, After after, Consumer<Supervisor> call) {
      this.type = type;
      this.after = after;
      this.call = call;
    }
  }

  /** What an order does before its failing call, and the debits that remain of it. */
  @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
  enum Before {
    NOTHING(false, 0, (order, id) -> {}),
    READ(false, 0, (order, id) -> order.wallets.get(id).debits()),
    UNDECLARED_READ(true, 0, (order, id) -> order.wallets.get(id).isUsed()),
    LOOKUP(false, 0, (order, id) -> assertThat(order.wallets.ifExists(id)).isEmpty()),
    CAUGHT_REFUSAL(
        false, 0, (order, id) -> ignoring(() -> Failure.NO_SUCH_CHILD.call.accept(order.node))),
    READING_UNIT(false, 0, (order, id) -> order.payments.read(id)),
    FAILED_UNIT(false, 0, (order, id) -> ignoring(() -> order.payments.debitAndFail(id))),
    OWN_DELETION(false, 0, (order, id) -> order.node.entities(Order.class).delete(id)),
    DELETION_OF_ABSENT(false, 0, (order, id) -> order.wallets.delete(id)),
    REPEATED_START(false, 0, (order, id) -> order.node.startChild(till("spare"))),
    CALL(true, 1, (order, id) -> order.wallets.get(id).debit()),
    KEYED_CALL(
        true, 1, (order, id) -> order.wallets.child(id).withIdempotencyKey(id).run(Wallet::debit)),
    ONE_WAY_CALL(true, 1, (order, id) -> order.wallets.child(id).cast(Wallet::debit)),
    INDIRECT_CALL(true, 1, (order, id) -> stock(order.node).charge(id)),
    READ_ONLY_FACADE(true, 1, (order, id) -> stock(order.node).forward(id)),
    UNIT(true, 1, (order, id) -> order.payments.debit(id)),
    CAUGHT_PARTIAL_CALL(
        true,
        1,
        (order, id) -> ignoring(() -> order(order.node, "inner").proxy().debitAndMiss(id))),
    TASK(true, 1, (order, id) -> order.self.schedule(Duration.ZERO, order.wallets.get(id)::debit)),
    START(true, 0, (order, id) -> order.node.startChild(till("till" + id))),
    DELETION(true, 0, (order, id) -> {
      order.wallets.get(id).debits();
      order.wallets.delete(id);
    });

    final boolean effect;
    final int debits;
    final BiConsumer<Order, String> action;

    Before(boolean effect, int debits, BiConsumer<Order, String> action) {
      this.effect = effect;
      this.debits = debits;
      this.action = action;
    }
  }

  record Place(Before before, Failure failure, boolean nested) {}

  @SupervisedEntity
  static class Wallet {
    @Keep
    int debits;

    void debit() {
      debits++;
    }

    @ReadOnly
    int debits() {
      return debits;
    }

    boolean isUsed() {
      return debits > 0;
    }
  }

  @SupervisedEntity
  @DeliveryPolicy(outboxCapacity = 1)
  static class Stock {
    @Inject
    Supervisor node;

    @Inject
    ChildContext self;

    @Keep
    int changes;

    @Keep
    @Indexed(unique = true)
    String label;

    void fail(Failure failure) {
      changes++;
      try {
        throw failure.type.getConstructor(String.class).newInstance("injected");
      } catch (ReflectiveOperationException impossible) {
        throw new LinkageError(failure.name(), impossible);
      }
    }

    void failUnreadably() {
      changes++;
      throw new Unreadable();
    }

    void label(Object value) {
      changes++;
      label = value.toString();
    }

    void flood() {
      changes++;
      for (int sent = 0; sent < 2; sent++) {
        self.sendReliably(order(node, "flooded"), new Place(Before.NOTHING, Failure.DENIED, false));
      }
    }

    void callItself() {
      changes++;
      stock(node).changes();
    }

    @ReadOnly
    void forward(String id) {
      charge(id);
    }

    void charge(String id) {
      node.entities(Wallet.class).get(id).debit();
    }

    @ReadOnly
    int changes() {
      return changes;
    }
  }

  @SuppressWarnings("serial")
  static class Unreadable extends RuntimeException {
    final Thread thread = Thread.currentThread();
  }

  @ApplicationScoped
  static class Payments {
    @Inject
    Supervisor node;

    @Inject
    Entities<Wallet> wallets;

    @UnitOfWork
    void read(String id) {
      wallets.get(id).debits();
    }

    @UnitOfWork
    void debit(String id) {
      wallets.get(id).debit();
    }

    @UnitOfWork
    void debitAndFail(String id) {
      wallets.get(id).debit();
      stock(node).fail(Failure.OVERLOADED);
    }
  }

  @SupervisedEntity
  @DeliveryPolicy(maxAttempts = 1, backoff = "1h")
  static class Order {
    @Inject
    Supervisor node;

    @Inject
    ChildContext self;

    @Inject
    Entities<Wallet> wallets;

    @Inject
    Payments payments;

    @Keep
    boolean placed;

    void place(Before before, Failure failure) {
      placed = true;
      before.action.accept(this, self.id());
      failure.call.accept(node);
    }

    void placeAndWrap(Before before) throws InterruptedException, ExecutionException {
      before.action.accept(this, self.id());
      node.entities(Stock.class)
          .child("tea")
          .runAsync(it -> it.fail(Failure.OVERLOADED))
          .toCompletableFuture()
          .get();
    }

    void debitAndMiss(String id) {
      wallets.get(id).debit();
      Failure.NO_SUCH_CHILD.call.accept(node);
    }

    @UnitOfWork
    void placeInUnit() {
      wallets.get(self.id()).debit();
      stock(node).fail(Failure.OVERLOADED);
    }

    CompletionStage<Void> placeInStages(boolean debit) {
      return stages(node, self.id(), debit);
    }

    CompletionStage<Void> placeOnOtherThread() {
      return CompletableFuture.runAsync(
          () -> place(Before.CALL, Failure.OVERLOADED), task -> new Thread(task).start());
    }

    void send(String id, Place message) {
      self.sendReliably(order(node, id), message);
    }

    void remind(Place message) {
      self.remind("place", Duration.ZERO, message);
    }

    @Receive
    void on(Place message) {
      if (message.nested()) {
        order(node, "inner").proxy().place(message.before(), message.failure());
      } else {
        place(message.before(), message.failure());
      }
    }

    @Undeliverable
    void returned(Place message, Throwable cause) {
      UNDELIVERED.put(self.id(), cause);
    }

    @ReadOnly
    boolean isPlaced() {
      return placed;
    }

    @ReadOnly
    String deliveries() {
      return new DeliveryOperations((LiveChild) self).list().toString();
    }
  }

  /** Is not atomic, so a failure keeps its changes. */
  @Supervised(name = "till")
  static class Till {
    @Inject
    Supervisor node;

    @Keep
    int count;

    void add(int amount, Failure failure) {
      count += amount;
      failure.call.accept(node);
    }

    CompletionStage<Void> addInStages(int amount) {
      count += amount;
      return stages(node, "unused", false);
    }

    @ReadOnly
    CompletionStage<Void> forward(String id, boolean debit) {
      return stages(node, id, debit);
    }

    @ReadOnly
    int count() {
      return count;
    }
  }

  @BeforeAll
  static void start() {
    int port = TestPorts.draw();
    for (String name : List.of("a", "b")) {
      NODES.add(Application.start(
          port,
          Map.of("supervised.node.name", name, "supervised.segments", "8"),
          Wallet.class,
          Stock.class,
          Order.class,
          Till.class,
          Payments.class));
    }
    await()
        .atMost(SOON)
        .until(() -> nodes().stream().allMatch(node -> node.nodes().size() == 2));
    keyedStock(nodes().get(0)).label("taken");
    nodes().get(0).startChild(till("spare"));
  }

  @AfterAll
  static void stop() {
    NODES.forEach(Application::close);
  }

  @ParameterizedTest
  @EnumSource
  void an_exception_says_what_has_changed(Failure failure) {
    String id = newId();
    int debits = 0;
    for (Supervisor node : nodes()) {
      assertOutcome(failure, false, () -> failure.call.accept(node));
      Child<Order> order = order(node, id);
      for (Before before : List.of(Before.NOTHING, Before.CALL)) {
        for (Runnable call : List.<Runnable>of(
            () -> order.proxy().place(before, failure),
            () -> order.withIdempotencyKey(newId()).proxy().place(before, failure),
            () -> join(order.runAsync(it -> it.place(before, failure))))) {
          assertOutcome(failure, before.effect, call);
          debits += before.debits;
          assertThat(debits(id)).isEqualTo(debits);
        }
      }
      Till till = node.child(Till.class, "till").proxy();
      int count = till.count();
      assertOutcome(failure, false, () -> till.add(0, failure));
      assertOutcome(failure, true, () -> till.add(1, failure));
      assertThat(till.count()).isEqualTo(count + 1);
      assertThat(order.proxy().isPlaced()).isFalse();
      assertThat(stock(node).changes()).isZero();
    }
  }

  @ParameterizedTest
  @EnumSource
  void only_an_effect_replaces_a_refusal(Before before) {
    String id = newId();
    assertOutcome(
        Failure.OVERLOADED,
        before.effect,
        () -> order(nodes().get(0), id).proxy().place(before, Failure.OVERLOADED));
    await().pollDelay(Duration.ZERO).atMost(SOON).until(() -> debits(id) == before.debits);
  }

  @ParameterizedTest
  @EnumSource(names = {"READ", "CALL"})
  void the_exception_of_a_future_hides_no_effect(Before before) {
    assertThat(catchThrowable(() -> order(nodes().get(0), newId()).proxy().placeAndWrap(before)))
        .isInstanceOf(ExecutionException.class)
        .hasCauseExactlyInstanceOf(
            before.effect ? OutcomeUnknownException.class : OverloadedException.class);
  }

  @Test
  void a_unit_of_work_is_refused_as_a_whole() {
    assertDebits(0, id -> order(nodes().get(0), id).runAsync(Order::placeInUnit));
  }

  @Test
  void the_stages_of_a_method_count_as_the_method() {
    for (Supervisor node : nodes()) {
      Till till = node.child(Till.class, "spare").proxy();
      for (int debits : List.of(0, 1)) {
        assertDebits(debits, id -> order(node, id).proxy().placeInStages(debits > 0));
        assertDebits(debits, id -> till.forward(id, debits > 0));
        // The stage of an earlier call would count as other code.
        Till fresh = node.startChild(till("till" + newId())).proxy();
        assertOutcome(Failure.OVERLOADED, debits > 0, () -> join(fresh.addInStages(debits)));
        assertThat(fresh.count()).isEqualTo(debits);
      }
    }
  }

  @Test
  void a_refusal_on_another_thread_may_follow_an_effect() {
    assertDebits(1, id -> order(nodes().get(0), id).proxy().placeOnOtherThread());
  }

  @Test
  void a_key_never_replays_the_advice_to_retry() {
    Child<Till> till = nodes().get(0).child(Till.class, "till");
    int count = till.call(Till::count);
    Till keyed = till.withIdempotencyKey(newId()).proxy();
    assertOutcome(Failure.OVERLOADED, false, () -> keyed.add(0, Failure.OVERLOADED));
    for (int repetition = 0; repetition < 2; repetition++) {
      assertOutcome(Failure.OVERLOADED, true, () -> keyed.add(1, Failure.OVERLOADED));
    }
    assertThat(till.call(Till::count)).isEqualTo(count + 1);
  }

  @ParameterizedTest
  @EnumSource(names = {"READ", "CALL"})
  void a_delivery_records_whether_its_handler_ran_in_part(Before before) {
    Place message = new Place(before, Failure.OVERLOADED, false);
    Order sender = order(nodes().get(0), newId()).proxy();
    Order reminded = order(nodes().get(0), newId()).proxy();
    sender.send(newId(), message);
    reminded.remind(message);
    for (Order order : List.of(sender, reminded)) {
      String failure = await()
          .atMost(SOON)
          .until(order::deliveries, text -> text.contains("OverloadedException"));
      assertThat(failure.contains("SUPV01621")).isEqualTo(before.effect);
    }
  }

  @Test
  void a_lasting_refusal_ends_the_attempts_of_a_delivery_also_after_an_effect() {
    String sender = newId();
    String reminded = newId();
    order(nodes().get(0), sender)
        .proxy()
        .send(newId(), new Place(Before.CALL, Failure.GIVEN_UP, false));
    order(nodes().get(0), reminded).proxy().remind(new Place(Before.CALL, Failure.GIVEN_UP, true));
    assertThat(undelivered(sender)).isInstanceOf(GivenUpException.class);
    assertThat(undelivered(sender).getSuppressed())
        .hasAtLeastOneElementOfType(OutcomeUnknownException.class);
    assertThat(undelivered(reminded)).hasMessageContaining("SUPV01620");
  }

  private static Throwable undelivered(String id) {
    return await().atMost(SOON).until(() -> UNDELIVERED.get(id), Objects::nonNull);
  }

  private static void assertDebits(int debits, Function<String, CompletionStage<Void>> call) {
    String id = newId();
    assertOutcome(Failure.OVERLOADED, debits > 0, () -> join(call.apply(id)));
    assertThat(debits(id)).isEqualTo(debits);
  }

  private static void assertOutcome(Failure failure, boolean effect, Runnable call) {
    Throwable thrown = Futures.unwrap(catchThrowable(call::run));
    if (effect && failure.after == After.REPLACED) {
      assertThat(thrown)
          .isExactlyInstanceOf(OutcomeUnknownException.class)
          .hasMessageContaining("SUPV01620")
          .hasCauseExactlyInstanceOf(failure.type);
    } else {
      assertThat(thrown).isExactlyInstanceOf(failure.type);
      assertThat(
              Stream.of(thrown.getSuppressed()).filter(OutcomeUnknownException.class::isInstance))
          .hasSize(effect && failure.after == After.MARKED ? 1 : 0);
    }
  }

  private static CompletionStage<Void> stages(Supervisor node, String id, boolean debit) {
    Child<Wallet> wallet = node.entities(Wallet.class).child(id);
    return wallet
        .runAsync(Wallet::debits)
        .thenCompose(
            read -> debit ? wallet.runAsync(Wallet::debit) : wallet.runAsync(Wallet::debits))
        .thenCompose(paid ->
            node.entities(Stock.class).child("tea").runAsync(it -> it.fail(Failure.OVERLOADED)));
  }

  private static void ignoring(Runnable refused) {
    assertThat(catchThrowable(refused::run)).isInstanceOf(NotExecutedException.class);
  }

  private static void join(CompletionStage<Void> stage) {
    stage.toCompletableFuture().join();
  }

  private static List<Supervisor> nodes() {
    return NODES.stream().<Supervisor>map(Application::supervisor).toList();
  }

  private static String newId() {
    return "id" + IDS.incrementAndGet();
  }

  private static int debits(String id) {
    return nodes().get(0).entities(Wallet.class).get(id).debits();
  }

  private static Child<Order> order(Supervisor node, String id) {
    return node.entities(Order.class).child(id);
  }

  private static Stock stock(Supervisor node) {
    return node.entities(Stock.class).get("tea");
  }

  private static Stock keyedStock(Supervisor node) {
    return node.entities(Stock.class).child("coffee").withIdempotencyKey("used").proxy();
  }

  private static ChildSpec<Till> till(String name) {
    return ChildSpec.of(Till.class).named(name).build();
  }
}
