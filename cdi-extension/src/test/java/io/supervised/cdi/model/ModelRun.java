package io.supervised.cdi.model;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.ChildConflictException;
import io.supervised.ChildSpec;
import io.supervised.Entities;
import io.supervised.EntityQuery;
import io.supervised.IdempotencyConflictException;
import io.supervised.NoSuchChildException;
import io.supervised.PassivatedChild;
import io.supervised.Supervisor;
import io.supervised.WrongTypeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.core.ConditionFactory;

/**
 * Applies steps to a cluster and to a plain map, and asserts that they agree. Each committed message has one place in the map: it is
 * applied once, refunded once, discarded by an operator, or counted as dropped.
 */
final class ModelRun {
  private final ModelCluster cluster;
  private final VoucherRun vouchers;
  private final Map<String, Expected> model = new TreeMap<>();

  private final Map<String, ItemWatch> watches = new HashMap<>();

  /** The durable events that the present step has committed. */
  private final List<Notices.Notice> published = new ArrayList<>();

  private record Expected(
      int bean,
      List<Integer> arguments,
      List<Integer> items,
      AtomicInteger stamp,
      Set<String> reminders,
      Map<String, Object> results) {
    String description() {
      return arguments + " " + items + " " + reminders;
    }
  }

  ModelRun(ModelCluster cluster) {
    this.cluster = cluster;
    this.vouchers = new VoucherRun(cluster);
    Notices.RECORDED.clear();
  }

  void apply(Step step) {
    long dropped = cluster.droppedMessages();
    if (step.child().isEmpty()) {
      vouchers.renewPass(step.value());
      perform(step);
      vouchers.checkQueries(step.value());
    } else {
      perform(step);
    }
    awaitPublished();
    checkWatches();
    assertThat(cluster.notices()).as("unexpected events").allMatch(List::isEmpty);
    cluster.sweep();
    if (step.operation() != Step.Operation.PARK_AND_TERMINATE) {
      assertThat(cluster.droppedMessages()).as("dropped messages").isLessThanOrEqualTo(dropped);
    }
  }

  private void publish(Account account, String name, int item) {
    account.publish(item);
    published.addAll(List.of(new Notices.Notice(name, item), new Notices.Notice(name, item + 1)));
  }

  /** The sort is stable, so the events of each child retain their order. */
  private void awaitPublished() {
    Comparator<Notices.Notice> byChild = Comparator.comparing(Notices.Notice::child);
    published.sort(byChild);
    soon()
        .untilAsserted(() -> assertThat(Notices.RECORDED.stream().sorted(byChild))
            .containsExactlyElementsOf(published));
    Notices.RECORDED.clear();
    published.clear();
  }

  private void watch(Child<? extends Account> child) {
    int bean = model.get(child.name()).bean();
    if ((bean == ModelCluster.DURABLE_BEAN || bean == ModelCluster.ENTITY_BEAN)
        && !watches.containsKey(child.name())) {
      watches.put(child.name(), new ItemWatch());
      child.watch(Account::currentItems).subscribe(watches.get(child.name()));
    }
  }

  /** Each watch has the latest items and has seen no undone ones, unless its child is deleted or its node has stopped. */
  private void checkWatches() {
    watches.forEach((name, watch) -> soon().untilAsserted(() -> {
      Throwable failure = watch.failure;
      if (failure != null && String.valueOf(failure.getMessage()).startsWith("SUPV07806")) {
        return;
      } else if (!model.containsKey(name)) {
        assertThat(failure).isInstanceOf(NoSuchChildException.class);
        return;
      }
      List<Integer> items = model.get(name).items();
      assertThat(failure).isNull();
      assertThat(watch.values)
          .endsWith(items)
          .allMatch(seen -> seen.equals(items.stream().limit(seen.size()).toList()));
    }));
    watches.values().removeIf(watch -> watch.failure != null);
  }

  /** The watch of a child ends with a termination, also with one that a refund will cancel. */
  private void closeInVain(Account sender, String name, String to, int value) {
    Optional.ofNullable(watches.remove(name)).ifPresent(ItemWatch::cancel);
    sender.close(to, oneRejected(name, to, value));
  }

  /** Every other termination finds durable events on their way. */
  private void terminate(Supervisor node, Step step) {
    String name = step.child();
    if (model.containsKey(name) && step.value() % 2 == 0) {
      publish(account(node, step), name, step.value());
    }
    assertThat(node.terminateChild(name)).isEqualTo(model.remove(name) != null);
    if (!published.isEmpty()) {
      awaitAbsence(name);
    }
  }

  private void perform(Step step) {
    String name = step.child();
    int value = step.value();
    Supervisor node = cluster.node(value / ModelCluster.BEANS);
    switch (step.operation()) {
      case CALL -> {
        watch(child(node, step));
        added(step, account(node, step).add(value));
      }
      case ASYNC_CALL -> added(step, addLater(account(node, step), value));
      case BURST -> burst(node, step);
      case COMMIT ->
        added(step, account(node, step).commit(Entries.Inherited.of(List.of(value))).items);
      case READ ->
        assertThat(account(node, step).describe()).isEqualTo(model.get(name).description());
      case THROW -> rejected(() -> account(node, step).crash(value));
      case ATOMIC_THROW -> rejected(() -> account(node, step).failAtomically(value));
      case ATOMIC_ASYNC_THROW ->
        rejected(
            () -> account(node, step).failLater(value).toCompletableFuture().join());
      case ROLL_BACK -> rejected(() -> account(node, step).rollBack(value));
      case KEYED_CALL -> keyed(node, step);
      case KEYED_THROW ->
        rejected(
            () -> child(node, step).withIdempotencyKey("never stored").proxy().crash(value));
      case MANY_KEYS -> manyKeys(account(node, step), model.get(name));
      case REMIND_LATER -> {
        account(node, step).remind("r" + value % 2, Duration.ofDays(1), -3);
        model.get(name).reminders().add("r" + value % 2);
      }
      case REMIND_NOW -> {
        remindNow(node, step);
        awaitDeliveries();
      }
      case CANCEL_REMINDER ->
        assertThat(account(node, step).cancel("r" + value % 2))
            .isEqualTo(model.get(name).reminders().remove("r" + value % 2));
      case SEND -> {
        Account sender = account(node, step);
        String receiver = List.copyOf(model.keySet()).get(value % model.size());
        sender.send(receiver, accepted(receiver, value));
        awaitDeliveries();
      }
      case SEND_REJECTED ->
        withReceiver(node, step, (sender, to) -> sender.send(to, oneRejected(name, to, value)));
      case REMIND_REJECTED -> {
        account(node, step).remindInVain(value);
        model.get(name).items().add(value);
        awaitDeliveries();
      }
      case CLOSE ->
        withReceiver(node, step, (sender, to) -> {
          sender.close(to, value % 4 == 0 ? List.of() : accepted(to, value));
          model.remove(name);
          awaitAbsence(name);
        });
      case CLOSE_REJECTED -> // the refund cancels the termination
        withReceiver(node, step, (sender, to) -> closeInVain(sender, name, to, value));
      case CLOSE_AND_THROW -> closeAndThrow(account(node, step), value);
      case PARK_AND_RETRY ->
        withParked(node, step, receiver -> {
          Account.REJECT_PARKABLE.set(false);
          account(node, step).resolveParked(true);
          receiver.items().addAll(List.of(value, value + 1));
        });
      case PARK_AND_DISCARD ->
        withParked(node, step, receiver -> {
          account(node, step).resolveParked(false);
          receiver.items().add(value + 1);
        });
      case PARK_AND_TERMINATE -> withParked(node, step, receiver -> terminateSender(node, step));
      case FIRE -> fire(node, step);
      case OTHER_BEAN ->
        refusedIfPresent(
            name,
            WrongTypeException.class,
            present -> node.child(cluster.type((present.bean() + 1) % ModelCluster.BEANS), name)
                .proxy()
                .add(value));
      case START ->
        start(
            node,
            name,
            model.computeIfAbsent(name, absent -> created(name, value, List.of(value))));
      case START_OTHER_SPEC ->
        refusedIfPresent(
            name,
            ChildConflictException.class,
            present -> start(node, name, created(name, present.bean(), List.of(-1))));
      case EXISTS -> assertThat(node.exists(name)).isEqualTo(model.containsKey(name));
      case TERMINATE -> terminate(node, step);
      case LIST_ENTITIES -> listEntities(node);
      case CALL_IF_EXISTS -> {
        Optional<Account.Wallet> wallet = wallets(node).ifExists(id(name));
        assertThat(wallet.isPresent())
            .isEqualTo(model.containsKey(ModelCluster.ENTITY_PREFIX + id(name)));
        wallet.ifPresent(present -> added(step, present.add(value)));
        readEntity(node, id(name));
      }
      case DELETE_ENTITY ->
        assertThat(wallets(node).delete(id(name)))
            .isEqualTo(model.remove(ModelCluster.ENTITY_PREFIX + id(name)) != null);
      case RESTART -> needsChild(name, () -> node.restartChild(name));
      case MOVE ->
        needsChild(name, () -> node.move(name, cluster.node(value).localNode().name()));
      case ISSUE, ISSUE_IN_VAIN, TOP_UP, PASS_ON, PASS_ON_IN_VAIN, REDEEM, SLOW_OBSERVER ->
        vouchers.perform(step);
      case PASSIVATE -> passivate(node);
      case JOIN -> cluster.join();
      case LEAVE -> {
        cluster.ensureSurvivor();
        withPendingDeliveries(() -> cluster.leave(value), value);
      }
      case KILL -> kill(node, value);
      case FULL_RESTART -> {
        cluster.dump("supervised_index");
        var _ = vouchers.changeSome(value);
        withPendingDeliveries(() -> cluster.restartRestoring("supervised_index"), value);
      }
      case RESTORE_ENTRIES -> restoreEntries(node, value);
      case ROLLING_RELEASE -> release(cluster::roll, value);
      case NEW_RELEASE -> release(cluster::restartWithOtherRelease, value);
    }
  }

  /** The restore undoes the changes since the dump, which the index table still has. */
  private void restoreEntries(Supervisor node, int value) {
    passivate(node);
    if (cluster.hasTables()) {
      cluster.leaveAllButLast();
      cluster.dump("supervised_entry");
      Runnable undo = vouchers.changeSome(value);
      cluster.restartRestoring("supervised_entry");
      undo.run();
      listEntities(cluster.node(0));
    }
  }

  private static Entities<Account.Wallet> wallets(Supervisor node) {
    return node.entities(Account.Wallet.class);
  }

  /** The name of a child that is no entity yields an id that does not exist. */
  private static String id(String child) {
    return child.replace(ModelCluster.ENTITY_PREFIX, "");
  }

  private void listEntities(Supervisor node) {
    List<String> ids = model.keySet().stream()
        .filter(name -> name.startsWith(ModelCluster.ENTITY_PREFIX))
        .map(ModelRun::id)
        .toList();
    assertThat(wallets(node).ids()).containsExactlyInAnyOrderElementsOf(ids);
    assertThat(wallets(node).count()).isEqualTo(ids.size());
    queryEntities(node, ids);
    ids.forEach(id -> readEntity(node, id));
  }

  /** An entity that was only started may have no state yet. */
  private void readEntity(Supervisor node, String id) {
    Expected expected = model.get(ModelCluster.ENTITY_PREFIX + id);
    Optional<List<Integer>> read =
        wallets(node).read(id, Account.Wallet.View.class).map(view -> view.items().items);
    if (expected == null) {
      assertThat(read).isEmpty();
    } else {
      assertThat(read.orElse(List.of())).isEqualTo(expected.items());
    }
  }

  private void queryEntities(Supervisor node, List<String> ids) {
    List<Account.Wallet.Row> rows = ids.stream()
        .map(id -> {
          List<Integer> items = model.get(ModelCluster.ENTITY_PREFIX + id).items();
          return new Account.Wallet.Row(
              id, items.stream().mapToInt(item -> item).sum(), items);
        })
        .filter(row -> row.sum() > 0)
        .sorted(
            Comparator.comparingInt(Account.Wallet.Row::sum).thenComparing(Account.Wallet.Row::id))
        .toList();
    EntityQuery all = wallets(node).query();
    assertThat(all.greaterThan("sum", 0)
            .orderBy("sum")
            .page(Account.Wallet.Row.class, null, 10)
            .rows())
        .isEqualTo(rows);
    EntityQuery filled = all.notEqualTo("sum", 0).atLeast("sum", 1);
    assertThat(filled.sum("sum").longValueExact())
        .isEqualTo(rows.stream().mapToLong(Account.Wallet.Row::sum).sum());
    assertThat(filled.countBy("sum"))
        .isEqualTo(rows.stream()
            .collect(Collectors.groupingBy(Account.Wallet.Row::sum, Collectors.counting())));
    for (Account.Wallet.Row row : rows) {
      int item = Collections.max(row.added());
      assertThat(all.contains("added", item).count())
          .isEqualTo(rows.stream().filter(other -> other.added().contains(item)).count());
    }
  }

  /** Every node receives the events once and in order; those of earlier failed calls of the child would precede them. */
  private void fire(Supervisor node, Step step) {
    int item = step.value();
    added(step, account(node, step).addAndAnnounce(item).toCompletableFuture().join());
    String child = step.child();
    publish(account(node, step), child, item);
    for (List<Notices.Notice> received : cluster.notices()) {
      soon()
          .untilAsserted(() -> assertThat(received)
              .containsExactly(
                  new Notices.Notice(child, item), new Notices.Notice(child, item + 1)));
      received.clear();
    }
  }

  private void keyed(Supervisor node, Step step) {
    int item = step.value() % 2;
    Account account = child(node, step).withIdempotencyKey("add " + item).proxy();
    Expected child = model.get(step.child());
    if (!child.results().containsKey("add " + item)) {
      child.items().add(item);
      child.results().put("add " + item, List.copyOf(child.items()));
    }
    assertThat(addLater(account, item)).isEqualTo(child.results().get("add " + item));
    assertThatThrownBy(() -> account.add(item)).isInstanceOf(IdempotencyConflictException.class);
    assertThatThrownBy(() -> addLater(account, item + 2))
        .hasCauseInstanceOf(IdempotencyConflictException.class);
  }

  private static List<Integer> addLater(Account account, int item) {
    return account
        .addLater(Entries.Inherited.of(List.of(item)))
        .toCompletableFuture()
        .join()
        .items;
  }

  /** Enough to fill a page. */
  private static void manyKeys(Account account, Expected child) {
    for (int key = 0; key < 60; key++) {
      assertThat(account.size("size " + key))
          .isEqualTo(child
              .results()
              .computeIfAbsent("size " + key, first -> child.items().size()));
    }
  }

  private void remindNow(Supervisor node, Step step) {
    account(node, step).remind("r0", Duration.ZERO, step.value());
    model.get(step.child()).reminders().remove("r0");
    model.get(step.child()).items().add(step.value());
  }

  /** Returns three messages, and expects them at the receiver. */
  private List<Object> accepted(String receiver, int value) {
    List<Integer> items = List.of(value, value + 1, value + 2);
    model.get(receiver).items().addAll(items);
    return items.stream().<Object>map(Account.Add::new).toList();
  }

  /** The same with a rejected message among them, whose item the sender gets back. */
  private List<Object> oneRejected(String sender, String receiver, int value) {
    List<Object> messages = new ArrayList<>(accepted(receiver, value));
    messages.add(1, new Account.Refundable(-value));
    model.get(sender).items().add(-value);
    return messages;
  }

  /** Runs an action of the step's child towards another child, if there is one, and awaits its effects. */
  private void withReceiver(Supervisor node, Step step, BiConsumer<Account, String> action) {
    List<String> others =
        model.keySet().stream().filter(name -> !name.equals(step.child())).toList();
    if (!others.isEmpty()) {
      action.accept(account(node, step), others.get(step.value() % others.size()));
      awaitDeliveries();
    }
  }

  /** The step's child has a parked message, and another one behind it, when the action runs. */
  private void withParked(Supervisor node, Step step, Consumer<Expected> action) {
    withReceiver(node, step, (sender, to) -> {
      Account.REJECT_PARKABLE.set(true);
      sender.send(
          to, List.of(new Account.Parkable(step.value()), new Account.Add(step.value() + 1)));
      soon().until(sender::hasParked);
      action.accept(model.get(to));
    });
  }

  private void terminateSender(Supervisor node, Step step) {
    if (step.value() % 3 == 0) {
      passivate(node);
    }
    long dropped = cluster.droppedMessages();
    assertThat(cluster.forceTermination(step.child())).isTrue();
    model.remove(step.child());
    soon().untilAsserted(() -> assertThat(cluster.droppedMessages()).isEqualTo(dropped + 2));
  }

  private static void closeAndThrow(Account account, int value) {
    rejected(() -> {
      var _ = switch (value % 3) {
        case 0 -> account.closeAndCrash(value);
        case 1 -> account.closeAndFailAtomically(value);
        default -> account.closeAndRollBack(value);
      };
    });
    assertThat(account.hasSentAll()).isTrue();
  }

  /**
   * Every second child has messages for the next child while the cluster changes. It also has a due reminder, or has terminated itself,
   * or will get a message back.
   */
  private void withPendingDeliveries(Runnable change, int value) {
    List<String> names = List.copyOf(model.keySet());
    List<String> closed = new ArrayList<>();
    Account.DELAY_DELIVERIES.set(true);
    try {
      for (int at = 0; at + 1 < names.size(); at += 2) {
        Step step = new Step(Step.Operation.REMIND_NOW, names.get(at), value);
        Account sender = account(cluster.node(0), step);
        String to = names.get(at + 1);
        publish(sender, step.child(), value);
        switch ((value + at / 2) % 4) {
          case 0 -> {
            sender.close(to, accepted(to, value));
            model.remove(step.child());
            closed.add(step.child());
          }
          case 1 -> closeInVain(sender, step.child(), to, value);
          case 2 -> sender.send(to, oneRejected(step.child(), to, value));
          default -> {
            remindNow(cluster.node(0), step);
            sender.send(to, accepted(to, value));
          }
        }
      }
      change.run();
    } finally {
      Account.DELAY_DELIVERIES.set(false);
    }
    closed.forEach(this::awaitAbsence);
    awaitDeliveries();
  }

  private void awaitDeliveries() {
    model.forEach((name, child) -> {
      Account account = cluster.node(0).child(cluster.type(child.bean()), name).proxy();
      AtomicInteger polls = new AtomicInteger();
      soon()
          .ignoreException(NoSuchChildException.class) // until a refund cancels its termination
          .untilAsserted(() -> {
            if (polls.incrementAndGet() % 20 == 0) {
              // A refund waits for one call deadline if an earlier activation has sent the message.
              cluster.advanceDeliveryClock(Duration.ofMinutes(1));
            }
            assertThat(account.hasSentAll()).isTrue();
            assertThat(account.describe()).isEqualTo(child.description());
          });
    });
  }

  private void awaitAbsence(String name) {
    soon().until(() -> !cluster.knows(name));
  }

  static ConditionFactory soon() {
    return await().atMost(SOON).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(10));
  }

  /** The stamps must survive whatever the release without them does in between. */
  private void release(Runnable deployment, int value) {
    stampCarts(value + 1);
    withPendingDeliveries(deployment, value);
    stampCarts(value + 2);
  }

  private void stampCarts(int stamp) {
    model.forEach((name, child) -> {
      if (cluster.type(child.bean()) == Account.NextCart.class) {
        assertThat(cluster.node(0).child(Account.NextCart.class, name).proxy().stamp(stamp))
            .isEqualTo(child.stamp().getAndSet(stamp));
      }
    });
  }

  private static Expected created(String name, int choice, List<Integer> arguments) {
    return new Expected(
        name.startsWith(ModelCluster.ENTITY_PREFIX)
            ? ModelCluster.ENTITY_BEAN
            : choice % ModelCluster.BEANS,
        arguments,
        new ArrayList<>(),
        new AtomicInteger(),
        new TreeSet<>(),
        new TreeMap<>());
  }

  private Account account(Supervisor node, Step step) {
    return child(node, step).proxy();
  }

  /** Any call creates a child that does not exist. */
  private Child<? extends Account> child(Supervisor node, Step step) {
    Expected expected = model.computeIfAbsent(
        step.child(), absent -> created(step.child(), step.value(), List.of()));
    return node.child(cluster.type(expected.bean()), step.child());
  }

  private void added(Step step, List<Integer> actual) {
    List<Integer> items = model.get(step.child()).items();
    items.add(step.value());
    assertThat(actual).isEqualTo(items);
  }

  private void burst(Supervisor node, Step step) {
    Child<? extends Account> child = child(node, step);
    Stream.generate(() -> child.callAsync(account -> account.add(step.value())))
        .limit(5)
        .toList()
        .forEach(call -> added(step, call.toCompletableFuture().join()));
  }

  private static void rejected(ThrowingCallable call) {
    assertThatThrownBy(call).hasMessageEndingWith("rejected");
  }

  private void refusedIfPresent(String name, Class<?> refusal, Consumer<Expected> operation) {
    if (model.containsKey(name)) {
      assertThatThrownBy(() -> operation.accept(model.get(name))).isInstanceOf(refusal);
    }
  }

  private void needsChild(String name, Runnable operation) {
    if (model.containsKey(name)) {
      operation.run();
    } else {
      assertThatThrownBy(operation::run).isInstanceOf(NoSuchChildException.class);
    }
  }

  private void start(Supervisor node, String name, Expected child) {
    ChildSpec.Builder<?> spec = ChildSpec.of(cluster.type(child.bean())).named(name);
    child.arguments().forEach(spec::argument);
    node.startChild(spec.build());
  }

  private void passivate(Supervisor node) {
    cluster.awaitPassivation();
    cluster.awaitArchived();
    assertThat(node.passivatedChildren(null, Integer.MAX_VALUE).children())
        .extracting(PassivatedChild::name)
        .filteredOn(name -> !VoucherRun.covers(name))
        .containsExactlyInAnyOrderElementsOf(model.keySet());
    listEntities(node);
  }

  /** Only passivated children and those with EACH_CALL promise to survive the death of a node. */
  private void kill(Supervisor node, int value) {
    cluster.ensureSurvivor();
    passivate(node);
    model.forEach((name, child) -> {
      if (child.bean() == ModelCluster.DURABLE_BEAN || child.bean() == ModelCluster.ENTITY_BEAN) {
        apply(new Step(Step.Operation.CALL, name, value));
      }
    });
    withPendingDeliveries(() -> cluster.kill(value), value);
  }
}
