package io.supervised.engine;

import static io.supervised.engine.testing.BackupCluster.TOKEN;
import static io.supervised.engine.testing.BackupCluster.command;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.Durability;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.engine.admin.backup.BackupReader;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.delivery.DurableObservers;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.ReplicaOptions;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.registry.SavedChild;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A cluster of accounts whose total no transfer changes. */
final class TransferBank implements AutoCloseable {

  static final int ACCOUNTS = 40;
  static final long TOTAL = ACCOUNTS * 1_000L;

  static final int SEGMENTS = 16;

  /** A way to move money from one account to another. */
  interface Transfer {
    void move(Account from, String to, long cents);
  }

  /** A load picks among these at random. */
  static final List<Transfer> TRANSFERS = List.of(Account::send, Account::transfer);

  /** Where the bank keeps its accounts. */
  enum Mode {
    MEMORY,
    PARTITIONED_DIRECTORY,
    DATABASE,
    PARTITIONED_STRICT_DATABASE;

    UnaryOperator<Configuration> settings(Path folder, TestDatabase database) {
      return usual -> {
        ClusterOptions plain = usual.cluster();
        ClusterOptions partitioned = plain.partitioned(new ReplicaOptions(2, Optional.empty()));
        Clock clock = Clock.systemUTC();
        Store table =
            DatabaseStore.in(database::source, plain.name(), plain.segments(), clock, true);
        return usual.in(
            switch (this) {
              case MEMORY -> plain;
              case PARTITIONED_DIRECTORY ->
                partitioned.with(Store.in(
                    folder.resolve("store"), plain.name(), plain.segments(), false, clock));
              case DATABASE -> plain.with(table);
              case PARTITIONED_STRICT_DATABASE ->
                partitioned.with(table.with(new FailurePolicy(true, SOON)));
            });
      };
    }
  }

  record Credit(long cents) {}

  record MessageDue(String to) {}

  record UnitDue(String to) {}

  record Debited(String to, long cents) {}

  @SupervisedEntity(name = "account")
  static class Account {

    private final TransferBank bank;
    private final ChildContext self;
    private final Entities<Account> accounts;

    @Keep
    private long balance;

    Account(TransferBank bank, ChildContext self, Entities<Account> accounts) {
      this.bank = bank;
      this.self = self;
      this.accounts = accounts;
    }

    long add(long cents) {
      balance += cents;
      return balance;
    }

    void send(String to, long cents) {
      add(-cents);
      self.sendReliably(accounts.child(to), new Credit(cents));
    }

    @UnitOfWork
    void transfer(String to, long cents) {
      add(-cents);
      accounts.get(to).add(cents);
    }

    /** The next call or message creates an empty account. */
    void close(String heir) {
      send(heir, balance);
      accounts.delete(self.id());
    }

    /** Leaves the credit to the observer of a durable event. */
    void announce(String to, long cents) {
      add(-cents);
      ((LiveChild) self).fireDurably(new Debited(to, cents), Set.of("debited"));
    }

    /** Makes a transfer in a task that ignores interrupts. */
    void payStubbornly(String to, long cents) {
      var _ = self.schedule(Duration.ZERO, () -> {
        add(-cents);
        bank.observations.acquireUninterruptibly();
        var _ = Thread.interrupted();
        try {
          accounts.get(to).add(cents);
        } finally {
          bank.payments.incrementAndGet();
        }
      });
    }

    void order(String to, boolean inUnits) {
      self.remindEvery(
          "order", Duration.ofMillis(300), inUnits ? new UnitDue(to) : new MessageDue(to));
    }

    @Receive
    void on(MessageDue due) {
      pay(Account::send, due.to());
    }

    @Receive
    @UnitOfWork
    void on(UnitDue due) {
      pay(Account::transfer, due.to());
    }

    private void pay(Transfer way, String to) {
      if (bank.paying.get()) {
        way.move(this, to, bank.payments.incrementAndGet());
      } else {
        self.cancelReminder("order");
      }
    }

    @Receive
    void on(Credit credit) {
      add(credit.cents());
    }
  }

  /** Once false, the standing orders cancel themselves. */
  final AtomicBoolean paying = new AtomicBoolean(true);

  final AtomicInteger payments = new AtomicInteger();

  /** The observer and the stubborn task take a permit before each credit. */
  final Semaphore observations = new Semaphore(0);

  private final TestNodes nodes;
  private final UnaryOperator<Configuration> settings;
  private final int adminPort = TestPorts.draw();

  TransferBank(String name, UnaryOperator<Configuration> settings) {
    this.nodes = new TestNodes(name);
    this.settings = settings;
  }

  ClusterSupervisor start(String name) {
    ClusterSupervisor node = create(name);
    node.start();
    return node;
  }

  ClusterSupervisor create(String name) {
    EntityType type = new EntityType("account");
    OnDemand demand = new OnDemand(
        type.names(),
        Optional.of(Duration.ofMillis(200)),
        true,
        Integer.MAX_VALUE,
        Optional.of(type),
        Optional.empty());
    AtomicReference<ClusterSupervisor> node = new AtomicReference<>();
    InstanceFactory instances = self -> InstanceFactory.of(
            () -> new Account(this, self, node.get().entities(Account.class)))
        .create(self);
    SupervisedBean bean = BeanBuilder.from(
            new SupervisedBean("account", Account.class, 1, false, false, instances))
        .withPolicy(BeanPolicy.DEFAULT.withOnDemand(demand))
        .withState(StateRules.of(Account.class, Durability.EACH_CALL, Duration.ZERO, 0, List.of())
            .orElseThrow())
        .build();
    ClusterOptions usual = nodes.options();
    Configuration configuration = nodes
        .configuration()
        .in(new ClusterOptions(
            usual.name(), usual.discovery(), SEGMENTS, false, usual.startTimeout()))
        .with(new AdminOptions(adminPort, "127.0.0.1", Optional.of(TOKEN), false))
        .named(name);
    DurableObservers.Observer creditor =
        new DurableObservers.Observer(Set.of("debited"), (event, delivery) -> {
          Debited debit = (Debited) event;
          observations.acquireUninterruptibly();
          node.get().entities(Account.class).get(debit.to()).add(debit.cents());
        });
    node.set(new ClusterSupervisor(
        settings.apply(configuration),
        List.of(bean),
        new Subscriptions(
            List.of(),
            Set.of(),
            new DurableObservers(
                List.of(creditor),
                Set.of(Debited.class),
                event -> Set.of(),
                (tag, observed) -> Optional.of(tag))),
        SupervisorListener.NONE,
        getClass().getClassLoader()));
    nodes.register(node.get());
    return node.get();
  }

  static String id(int number) {
    return "a" + number;
  }

  static Account account(ClusterSupervisor node, int number) {
    return node.entities(Account.class).get(id(number));
  }

  /** Starts nodes, and creates the accounts. */
  List<ClusterSupervisor> open(String... names) {
    List<ClusterSupervisor> started = Stream.of(names).map(this::start).toList();
    await().atMost(SOON).until(() -> TestNodes.areBalanced(started));
    IntStream.range(0, ACCOUNTS)
        .forEach(number -> account(started.get(0), number).add(TOTAL / ACCOUNTS));
    return started;
  }

  /** Has each account pay the next from a reminder, by a message or in a unit. */
  void beginStandingOrders(ClusterSupervisor node) {
    IntStream.range(0, ACCOUNTS)
        .forEach(
            number -> account(node, number).order(id((number + 1) % ACCOUNTS), number % 2 == 0));
    await().atMost(SOON).until(() -> payments.get() > ACCOUNTS);
  }

  /** The sum of all balances, once no transfer is under way. */
  static long total(ClusterSupervisor node, Path scratch) {
    await().atMost(SOON).until(() -> {
      command(node, 0, "backup", scratch, "--overwrite");
      return children(scratch).stream().allMatch(child -> child.work().isNone());
    });
    return IntStream.range(0, ACCOUNTS)
        .mapToLong(number -> account(node, number).add(0))
        .sum();
  }

  static List<SavedChild> children(Path backup) throws IOException {
    List<SavedChild> children = new ArrayList<>();
    try (InputStream in = Files.newInputStream(backup)) {
      BackupReader.read(in, children::add);
    }
    return children;
  }

  @Override
  public void close() {
    nodes.close();
  }
}
