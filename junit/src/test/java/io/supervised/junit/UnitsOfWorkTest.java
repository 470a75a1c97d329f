package io.supervised.junit;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.AcceptUnsafe;
import io.supervised.ChildContext;
import io.supervised.Creates;
import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.NoSuchChildException;
import io.supervised.OutcomeUnknownException;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Reminder;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.UnitAbortedException;
import io.supervised.UnitOfWork;
import io.supervised.event.ClusterWide;
import io.supervised.event.Durable;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Units of work as an application sees them. Each test has several parts, because it starts a cluster. */
@Tag("nodes")
@Tag("proves:units")
@SupervisedCluster(
    nodes = 3,
    discovery = false,
    beans = {
      UnitsOfWorkTest.Account.class,
      UnitsOfWorkTest.Wallet.class,
      UnitsOfWorkTest.Bank.class,
      UnitsOfWorkTest.Clerk.class,
      UnitsOfWorkTest.Audit.class
    },
    settings = "supervised.segments=16")
class UnitsOfWorkTest {

  private static final Set<String> OBSERVED = ConcurrentHashMap.newKeySet();

  record Booked(String text) {}

  record Announced(String text) {}

  record Credit(long cents) {}

  static class Overdrawn extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  @SupervisedEntity
  static class Account {
    @Inject
    Entities<Account> accounts;

    @Inject
    ChildContext self;

    @Inject
    @Durable
    Event<Booked> booked;

    @Inject
    @ClusterWide
    Event<Announced> announced;

    @Keep
    @Indexed
    long balance;

    @Creates
    void open(long cents) {
      balance = cents;
    }

    void add(long cents) {
      balance += cents;
      if (balance < 0) {
        throw new Overdrawn();
      }
    }

    @Receive
    void on(Credit credit) {
      add(credit.cents());
    }

    @ReadOnly
    long balance() {
      return balance;
    }

    @ReadOnly
    List<String> reminders() {
      return self.reminders().stream().map(Reminder::name).toList();
    }

    @UnitOfWork
    long transfer(@IdempotencyKey String key, String to, long cents) {
      accounts.get(to).add(cents);
      add(-cents);
      return balance;
    }

    void forward(String to, long cents) {
      add(-cents);
      accounts.get(to).add(cents);
    }

    void notify(String text, String receiver) {
      booked.fire(new Booked(text));
      announced.fire(new Announced(text));
      self.remind(text, Duration.ofDays(1), new Credit(0));
      self.sendReliably(accounts.child(receiver), new Credit(1));
    }

    void close() {
      accounts.delete(self.id());
    }
  }

  @SupervisedEntity
  static class Wallet {
    @Keep
    long cents;

    long add(long more) {
      cents += more;
      return cents;
    }
  }

  @Supervised
  static class Clerk {
    void work() {}
  }

  @ApplicationScoped
  static class Bank {
    @UnitOfWork
    <T> T atomically(Supplier<T> work) {
      return work.get();
    }

    @UnitOfWork
    @AcceptUnsafe("SUPV08251") // shows that a query sees only committed states
    void run(Runnable work) {
      work.run();
    }
  }

  @ApplicationScoped
  static class Audit {
    void on(@Observes @Durable Booked event) {
      OBSERVED.add("booked " + event.text());
    }

    void on(@Observes @ClusterWide Announced event) {
      OBSERVED.add("announced " + event.text());
    }
  }

  record Balance(long balance) {}

  private static Entities<Account> accounts(TestNode node) {
    return node.supervisor().entities(Account.class);
  }

  private static List<Long> balances(Entities<Account> accounts, String... ids) {
    return Stream.of(ids).map(id -> accounts.get(id).balance()).toList();
  }

  private static void inVain(Bank bank, Runnable work) {
    assertThatThrownBy(() -> bank.run(() -> {
          work.run();
          throw new Overdrawn();
        }))
        .isInstanceOf(Overdrawn.class);
  }

  @Test
  void everythingCommitsWithTheUnitOrNotAtAll(TestCluster cluster) {
    Entities<Account> accounts = accounts(cluster.node(0));
    Bank bank = cluster.node(0).get(Bank.class);
    Stream.of("a", "b", "c").forEach(id -> accounts.get(id).open(100));

    transfersBetweenEntities(accounts);
    callsJoinTransitively(accounts, bank);
    deliveriesFollowTheOutcome(cluster, accounts, bank);
    creationAndDeletionFollowTheOutcome(accounts, bank);
    anyCallCreatesOnlyWithTheUnit(cluster.node(0).supervisor().entities(Wallet.class), bank);
    whatCannotBeUndoneIsRefused(cluster.node(0), accounts, bank);
  }

  private static void transfersBetweenEntities(Entities<Account> accounts) {
    assertThat(accounts.get("a").transfer("first", "b", 30)).isEqualTo(70);
    assertThat(accounts.query().equalTo("balance", 130L).count()).isOne();
    assertThat(accounts.get("a").transfer("first", "b", 30)).isEqualTo(70);
    assertThatThrownBy(() -> accounts.get("a").transfer("too much", "b", 71))
        .isInstanceOf(Overdrawn.class);
    assertThatThrownBy(() -> accounts.get("a").transfer("nobody", "missing", 1))
        .isInstanceOf(NoSuchChildException.class);
    assertThat(balances(accounts, "a", "b")).containsExactly(70L, 130L);
  }

  private static void callsJoinTransitively(Entities<Account> accounts, Bank bank) {
    inVain(bank, () -> {
      accounts.get("a").forward("b", 10);
      accounts.get("b").forward("c", 140);
      assertThat(balances(accounts, "a", "b", "c")).containsExactly(60L, 0L, 240L);
      assertThat(accounts.read("c", Balance.class)).contains(new Balance(240));
      assertThat(accounts.query().equalTo("balance", 240L).count()).isZero();
    });
    assertThatThrownBy(() -> bank.run(() -> {
          accounts.get("c").add(5);
          assertThatThrownBy(() -> accounts.get("a").add(-1_000)).isInstanceOf(Overdrawn.class);
        }))
        .isInstanceOf(Overdrawn.class);
    assertThat(balances(accounts, "a", "b", "c")).containsExactly(70L, 130L, 100L);

    bank.run(() -> {
      accounts.get("c").add(0);
      assertThat(accounts.get("b").transfer("nested", "a", 30)).isEqualTo(100);
    });
    assertThat(accounts.query().equalTo("balance", 100L).count()).isEqualTo(3);
    assertThat(accounts.get("b").transfer("nested", "a", 30)).isEqualTo(100);
  }

  private static void deliveriesFollowTheOutcome(
      TestCluster cluster, Entities<Account> accounts, Bank bank) {
    inVain(
        bank,
        () -> Stream.of("a", "b").forEach(id -> accounts.get(id).notify("undone " + id, "c")));
    bank.run(() -> Stream.of("a", "b").forEach(id -> accounts.get(id).notify(id, "c")));
    cluster.awaitDeliveries();

    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(OBSERVED)
            .containsOnly("booked a", "booked b", "announced a", "announced b"));
    assertThat(accounts.get("c").balance()).isEqualTo(102);
    assertThat(accounts.get("b").reminders()).containsExactly("b");
  }

  private static void creationAndDeletionFollowTheOutcome(Entities<Account> accounts, Bank bank) {
    Runnable replace = () -> {
      accounts.get("d").open(1);
      accounts.get("e").open(2);
      accounts.get("e").add(1);
      accounts.get("c").close();
      assertThat(accounts.ifExists("e")).isPresent();
      assertThat(accounts.ids()).containsOnly("a", "b", "c");
    };
    inVain(bank, replace);
    assertThat(accounts.ids()).containsOnly("a", "b", "c");

    bank.run(replace);
    assertThat(balances(accounts, "d", "e")).containsExactly(1L, 3L);
    assertThat(accounts.ifExists("c")).isEmpty();
    assertThat(accounts.delete("d")).isTrue();
    assertThat(accounts.ids()).containsOnly("a", "b", "e");
  }

  private static void anyCallCreatesOnlyWithTheUnit(Entities<Wallet> wallets, Bank bank) {
    inVain(bank, () -> Stream.of("x", "y").forEach(id -> wallets.get(id).add(1)));
    assertThat(wallets.ifExists("x")).isEmpty();
    assertThat(wallets.ifExists("y")).isEmpty();
    assertThat(bank.atomically(() -> wallets.get("x").add(2) + wallets.get("y").add(3)))
        .isEqualTo(5);
    assertThat(wallets.ids()).containsOnly("x", "y");
  }

  private static void whatCannotBeUndoneIsRefused(
      TestNode node, Entities<Account> accounts, Bank bank) {
    Map<Runnable, String> refusals = Map.of(
        () -> accounts.child("b").cast(account -> account.add(1)), "SUPV08204",
        () -> accounts.delete("b"), "SUPV08204",
        () -> node.supervisor().restartChild("account/b"), "SUPV08204",
        () -> node.get(Clerk.class).work(), "SUPV08205");
    refusals.forEach((work, id) -> assertThatThrownBy(() -> bank.run(() -> {
          accounts.get("a").add(1);
          work.run();
        }))
        .hasMessageStartingWith(id));
    assertThat(balances(accounts, "a", "b")).containsExactly(100L, 100L);
  }

  @Test
  void contendedTransfersKeepTheTotalThroughAShutdownAndAKill(TestCluster cluster)
      throws Exception {
    Entities<Account> accounts = accounts(cluster.node(0));
    Bank bank = cluster.node(0).get(Bank.class);
    String[] ids = IntStream.range(0, 8).mapToObj(Integer::toString).toArray(String[]::new);
    Stream.of(ids).forEach(id -> accounts.get(id).open(1_000_000));
    long[] expected = new long[ids.length];
    Arrays.fill(expected, 1_000_000);
    AtomicInteger done = new AtomicInteger();
    AtomicBoolean stop = new AtomicBoolean();
    ExecutorService threads = Executors.newCachedThreadPool();
    List<Future<?>> clients = new ArrayList<>();
    for (int client = 0; client < 6; client++) {
      Random random = new Random(client);
      clients.add(threads.submit(() -> {
        while (!stop.get()) {
          int from = random.nextInt(ids.length);
          int to = (from + 1 + random.nextInt(ids.length - 1)) % ids.length;
          String key = UUID.randomUUID().toString();
          Supplier<Long> transfer = () -> accounts.get(ids[from]).transfer(key, ids[to], 7);
          var _ = untilKnown(random.nextBoolean() ? transfer : () -> bank.atomically(transfer));
          synchronized (expected) {
            expected[from] -= 7;
            expected[to] += 7;
          }
          if (done.incrementAndGet() % 20 == 0) {
            assertThat(untilKnown(() -> bank.atomically(() -> balances(accounts, ids))).stream()
                    .mapToLong(Long::longValue)
                    .sum())
                .isEqualTo(8_000_000);
          }
        }
      }));
    }
    try {
      for (Runnable fault : List.<Runnable>of(
          cluster::start, cluster.node(1)::stop, cluster.node(2)::kill, () -> {})) {
        int before = done.get();
        await()
            .atMost(SOON.multipliedBy(2))
            .until(() -> done.get() > before + 100 || clients.stream().anyMatch(Future::isDone));
        fault.run();
      }
    } finally {
      stop.set(true);
      threads.shutdown();
    }
    for (Future<?> client : clients) {
      client.get();
    }

    assertThat(balances(accounts, ids))
        .isEqualTo(Arrays.stream(expected).boxed().toList());
    cluster.awaitDeliveries();
    assertThat(Stream.of(ids).map(accounts::delete)).containsOnly(true);
  }

  private static <T> T untilKnown(Supplier<T> keyed) {
    try {
      return keyed.get();
    } catch (OutcomeUnknownException | UnitAbortedException repeatable) {
      return untilKnown(keyed);
    }
  }
}
