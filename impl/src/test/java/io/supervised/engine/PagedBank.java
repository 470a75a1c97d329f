package io.supervised.engine;

import static io.supervised.engine.testing.BackupCluster.TOKEN;
import static io.supervised.engine.testing.BackupCluster.command;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.awaitility.Awaitility.await;

import io.supervised.AfterRestore;
import io.supervised.ChildContext;
import io.supervised.Deadline;
import io.supervised.Durability;
import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.node.NodeWiring;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A cluster of accounts with pages of each kind, and a unit of work that pauses before and after its decision. */
final class PagedBank implements AutoCloseable {

  static final List<String> PAYEES = List.of("keys", "reminders", "receipts");
  static final int KEYS = 100;
  static final int REMINDERS = 300;
  static final int SENDERS = 100;
  static final long PAYMENT = 1_000;

  record Note() {}

  @SupervisedEntity(name = "account")
  static class Account {
    private final ChildContext self;
    private final Entities<Account> accounts;
    private final PagedBank bank;

    @Keep
    private long balance;

    Account(ChildContext self, Entities<Account> accounts, PagedBank bank) {
      this.self = self;
      this.accounts = accounts;
      this.bank = bank;
    }

    long add(long cents) {
      balance += cents;
      return balance;
    }

    void deposit(@IdempotencyKey String key, long cents) {
      add(cents);
    }

    void plan(int reminders) {
      for (int day = 1; day <= reminders; day++) {
        self.remind("day" + day, Duration.ofDays(50_000L + day), new Note());
      }
    }

    void replan() {
      self.cancelReminder("day2");
      self.remind("thanks", Duration.ofDays(90_000), new Note());
    }

    List<String> reminders() {
      return self.reminders().stream().map(reminder -> reminder.name()).toList();
    }

    void greet(String other) {
      self.sendReliably(accounts.child(other), new Note());
    }

    @Receive
    void on(Note note) {
      add(1);
    }

    @UnitOfWork
    void transfer(String to, String key) {
      add(-PAYMENT);
      accounts.get(to).deposit(key, PAYMENT);
    }

    @UnitOfWork
    @Deadline("2m")
    void payAll() throws IOException {
      PAYEES.forEach(payee -> transfer(payee, "payment"));
      accounts.get("reminders").replan();
      bank.voted.complete(null);
      if (!bank.decision.join()) {
        throw new IOException("aborted on request");
      }
    }

    @AfterRestore
    void restored() {
      if (bank.held.remove(self.id())) {
        bank.release.join();
      }
    }
  }

  private final CompletableFuture<Void> voted = new CompletableFuture<>();
  private final CompletableFuture<Boolean> decision = new CompletableFuture<>();
  private final CompletableFuture<Void> release = new CompletableFuture<>();

  /** The accounts whose next start waits for the release. */
  private final Set<String> held = ConcurrentHashMap.newKeySet();

  private final ExecutorService callers = Executors.newCachedThreadPool();
  private final TestNodes nodes;
  private final UnaryOperator<Configuration> settings;
  private final InstantSource clock;
  private final int adminPort = TestPorts.draw();
  final ClusterSupervisor node;

  PagedBank(String name, UnaryOperator<Configuration> settings) {
    this(name, InstantSource.system(), settings);
  }

  PagedBank(String name, InstantSource clock, UnaryOperator<Configuration> settings) {
    this.clock = clock;
    this.nodes = new TestNodes(name);
    this.settings = settings;
    this.node = start("a");
  }

  /**
   * With the classes of 0.1.0-M6, writes a backup that lacks pages, and the journal of a node that has restored it. The
   * arguments are the folder for these files, and an empty folder to work in.
   */
  public static void main(String[] arguments) throws IOException {
    Path backup = Path.of(arguments[0], "missing-pages.backup");
    try (PagedBank bank = new PagedBank("paged-source", UnaryOperator.identity())) {
      bank.lockPayees();
      bank.commitWithoutApplying();
      command(bank.node, 0, "backup", backup);
    }
    Path store = Path.of(arguments[1]);
    try (PagedBank bank = storedIn(store, InstantSource.system())) {
      bank.held.addAll(PAYEES);
      command(bank.node, 0, "restore", backup);
      await().atMost(SOON).until(bank.held::isEmpty);
      try (Stream<Path> files = Files.list(store)) {
        Files.copy(
            files.filter(file -> file.toString().endsWith(".journal")).findAny().orElseThrow(),
            backup.resolveSibling("missing-pages.journal"));
      }
    }
  }

  static PagedBank storedIn(Path directory, InstantSource clock) {
    return new PagedBank("paged-store", clock, usual -> {
      ClusterOptions cluster = usual.cluster();
      Store store =
          Store.in(directory, "paged-store", cluster.segments(), false, Clock.systemUTC());
      return usual.in(cluster.with(store.with(new FailurePolicy(true, SOON))));
    });
  }

  ClusterSupervisor start(String name) {
    EntityType type = new EntityType("account");
    AtomicReference<ClusterSupervisor> started = new AtomicReference<>();
    InstanceFactory instances = self -> InstanceFactory.of(
            () -> new Account(self, started.get().entities(Account.class), this))
        .create(self);
    SupervisedBean bean = BeanBuilder.from(
            new SupervisedBean("account", Account.class, 1, false, false, instances))
        .withPolicy(BeanPolicy.DEFAULT.withOnDemand(new OnDemand(
            type.names(),
            Optional.of(Duration.ofHours(1)),
            true,
            Integer.MAX_VALUE,
            Optional.of(type),
            Optional.empty())))
        .withState(StateRules.of(Account.class, Durability.EACH_CALL, Duration.ZERO, 0, List.of())
            .orElseThrow())
        .build();
    AdminOptions admin = new AdminOptions(adminPort, "127.0.0.1", Optional.of(TOKEN), false);
    started.set(new ClusterSupervisor(
        settings.apply(nodes.configuration().with(admin).named(name)),
        List.of(bean),
        Subscriptions.NONE,
        SupervisorListener.NONE,
        getClass().getClassLoader()));
    nodes.register(started.get());
    DeliveryControl.useClocks(started.get(), clock, InstantSource.system());
    started.get().start();
    return started.get();
  }

  Account account(String id) {
    return node.entities(Account.class).get(id);
  }

  /** Deposits one cent with each of the same keys, and returns the balance. */
  long depositAll(String id, int keys) {
    IntStream.range(0, keys).forEach(key -> account(id).deposit("key" + key, 1));
    return account(id).add(0);
  }

  /** Returns once the reminders are in a page. */
  void plan(String id) {
    account(id).plan(REMINDERS);
    await().atMost(SOON).until(() -> ledger(id).backlog().page() != null);
  }

  /** Gives the payees their pages, and returns once all have voted for a payment. */
  void lockPayees() {
    depositAll("keys", KEYS);
    plan("reminders");
    IntStream.range(0, SENDERS).forEach(sender -> account("sender" + sender).greet("receipts"));
    await().atMost(SOON).until(() -> account("receipts").add(0) == SENDERS);
    account("payer").add(0);
    var _ = callers.submit(() -> {
      // A unit that has the key itself makes no call after its method, when the payees may be gone.
      node.entities(Account.class)
          .child("payer")
          .withIdempotencyKey("payment")
          .run(Account::payAll);
      return null;
    });
    await().atMost(SOON).until(voted::isDone);
  }

  void decide(boolean commit) {
    decision.complete(commit);
  }

  /** The payees are kept from starting, so that their records keep the intents. */
  void commitWithoutApplying() {
    held.addAll(PAYEES);
    for (String payee : PAYEES) {
      var _ = callers.submit(() -> node.restartChild("account/" + payee));
    }
    await().atMost(SOON).until(held::isEmpty);
    decide(true);
    await().atMost(SOON).until(() -> !ledger("payer").units().decisions().isEmpty());
  }

  NodeWiring parts() {
    return node.slot.current().orElseThrow().parts();
  }

  RegistryLookup lookup() {
    return new RegistryLookup(
        parts().hosting.registry, MaintenanceWiring.backups(parts()).names()::homeOf);
  }

  /** The ledger of the replicated record. */
  Ledger ledger(String id) {
    String name = "account/" + id;
    return Ledger.of(
        lookup().state(name).orElseThrow().state(),
        page -> lookup().page(lookup().segmentOf(name), name, page),
        null);
  }

  @Override
  public void close() {
    decide(false);
    release.complete(null);
    nodes.close();
    callers.shutdownNow();
  }
}
