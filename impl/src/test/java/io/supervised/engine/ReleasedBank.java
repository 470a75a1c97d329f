package io.supervised.engine;

import static io.supervised.engine.testing.BackupCluster.TOKEN;
import static org.awaitility.Awaitility.await;

import io.supervised.ByReference;
import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.ChildSpec;
import io.supervised.DeliveryPolicy;
import io.supervised.Durability;
import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.Reminder;
import io.supervised.SupervisedEntity;
import io.supervised.engine.ReleasedDeposits.Deposit;
import io.supervised.engine.ReleasedLoans.Loan;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.codec.mapping.AdapterRules;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import io.supervised.engine.testing.TestTimeouts;
import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Clock;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.sql.DataSource;

/**
 * The application whose data is in {@code src/test/resources/released}. A release writes that data by running {@link ReleasedDataWriter}.
 * The names and fields of the nested classes are part of the data, and must not change.
 */
final class ReleasedBank implements AutoCloseable {

  /** The time for reminders and keys stands still, so that the stored data never expires. */
  static final Instant WRITTEN = Instant.parse("2026-01-01T00:00:00Z");

  /** One is passivated when the data is written, and one is active. */
  static final List<String> ACCOUNTS = List.of("account-1", "savings");

  /** More keys than fit beside the state, so that some are in pages of their own. */
  static final int KEYS = 200;

  /** Enough for release 95a146de to write the whole state with Java serialization. */
  static final int POSTINGS = 20_000;

  /** All are passivated when the data is written, and the second has a reminder. */
  static final List<String> CARDS = List.of("untouched", "reminded/ü\n");

  static final Duration CARD_EXPIRY = Duration.ofDays(30);

  static final FailurePolicy STRICT = new FailurePolicy(true, TestTimeouts.SOON);

  record Posting(int number, String text) {}

  record Payment(BigDecimal amount, Set<String> tags, Map<String, Integer> parts, Memo memo) {
    static Payment number(int number) {
      return new Payment(
          BigDecimal.valueOf(number, 2),
          new HashSet<>(List.of("rent", "flat")),
          new HashMap<>(Map.of("net", number, "tax", 7)),
          new Memo("memo " + number));
    }
  }

  record Confirmation(int sequence, BigDecimal amount) {}

  record Notice(String text, List<Posting> postings) {
    static Notice of(String text) {
      return new Notice(text, List.of(new Posting(1, text)));
    }
  }

  static class Memo implements Serializable {
    private static final long serialVersionUID = 1L;
    final String text;

    Memo(String text) {
      this.text = text;
    }
  }

  static class Party {
    private UUID id;

    UUID id() {
      return id;
    }
  }

  /** A plain class with an inherited field, a final field, a shared object and a cycle. */
  static class Customer extends Party {
    final String name;
    private final List<Posting> postings = new ArrayList<>();
    private final Map<String, Memo> memos = new LinkedHashMap<>();
    private final TreeMap<LocalDate, BigDecimal> limits = new TreeMap<>();
    final Set<DayOfWeek> days = EnumSet.of(DayOfWeek.MONDAY, DayOfWeek.FRIDAY);
    final byte[] photo = {1, -2, 3};
    private Customer guarantor;

    Customer(String name) {
      this.name = name;
    }

    static Customer of(String name) {
      Customer customer = new Customer(name);
      ((Party) customer).id = new UUID(1, 2);
      customer.postings.addAll(List.of(new Posting(2, "zwölf €"), new Posting(1, "")));
      Memo shared = new Memo("shared");
      customer.memos.put("z", shared);
      customer.memos.put("a", shared);
      customer.limits.put(LocalDate.of(2025, 2, 28), new BigDecimal("10.50"));
      customer.guarantor = customer;
      return customer;
    }

    @SuppressWarnings("ReferenceEquality")
    boolean sharesObjects() {
      return guarantor == this && memos.get("z") == memos.get("a");
    }
  }

  @DeliveryPolicy(backoff = "1h", maxBackoff = "1h")
  static class Account {
    private final ChildContext self;

    @Keep
    private Customer owner;

    @Keep
    private int payments;

    @Keep
    private List<Notice> notices = new ArrayList<>();

    Account(ChildContext self) {
      this.self = self;
    }

    void open() {
      owner = Customer.of(self.name());
      self.remind("statement", Duration.ofHours(2), Notice.of("statement"));
      self.remindEvery("interest", Duration.ofHours(3), Notice.of("interest"));
    }

    Confirmation pay(@IdempotencyKey String key, Payment payment) {
      return new Confirmation(++payments, payment.amount());
    }

    void report(Child<Office> office, String text) {
      self.sendReliably(office, Notice.of(self.name() + " " + text));
    }

    @Receive
    void on(Notice notice) {
      notices.add(notice);
    }

    @ByReference
    Customer owner() {
      return owner;
    }

    int payments() {
      return payments;
    }

    List<Notice> notices() {
      return notices;
    }

    List<Reminder> reminders() {
      return self.reminders();
    }
  }

  static class Savings extends Account {
    Savings(ChildContext self) {
      super(self);
    }

    List<Object> arguments() {
      return super.self.arguments();
    }
  }

  /** While it is closed, messages stay in the outboxes of their senders, and its own reminder is parked. */
  @DeliveryPolicy(maxAttempts = 1)
  static class Office {
    private final ChildContext self;

    @Keep
    private boolean closed;

    @Keep
    private List<Notice> notices = new ArrayList<>();

    Office(ChildContext self) {
      this.self = self;
    }

    void close() {
      closed = true;
      self.remind("audit", Duration.ZERO, Notice.of("audit"));
    }

    void open() {
      closed = false;
    }

    @Receive
    void on(Notice notice) {
      if (closed) {
        throw new IllegalStateException("closed");
      }
      notices.add(notice);
    }

    List<Notice> notices() {
      return notices;
    }

    List<Reminder> reminders() {
      return self.reminders();
    }
  }

  static class Archive {
    @Keep
    private List<Posting> postings = new ArrayList<>();

    void fill() {
      postings.addAll(allPostings());
    }

    List<Posting> postings() {
      return postings;
    }
  }

  /** Data of release 95a146de has no entities. */
  @SupervisedEntity(name = "card")
  static class Card {
    private final ChildContext self;

    @Keep
    private int payments;

    @Keep
    private List<Notice> notices = new ArrayList<>();

    Card(ChildContext self) {
      this.self = self;
    }

    Confirmation pay(@IdempotencyKey String key, Payment payment) {
      return new Confirmation(++payments, payment.amount());
    }

    void remind() {
      self.remind("renewal", Duration.ofHours(2), Notice.of("renewal"));
    }

    @Receive
    void on(Notice notice) {
      notices.add(notice);
    }

    int payments() {
      return payments;
    }

    List<Notice> notices() {
      return notices;
    }
  }

  final ReleasedLoans lending = new ReleasedLoans();
  private final TestNodes nodes = new TestNodes("released-bank");
  private volatile Instant now = WRITTEN;
  private volatile ClusterSupervisor node;
  final ReleasedDeposits deposits = new ReleasedDeposits(() -> node);

  static List<Posting> allPostings() {
    return IntStream.range(0, POSTINGS)
        .mapToObj(number -> new Posting(number, "p" + number))
        .toList();
  }

  ClusterSupervisor start(Path directory) {
    return start(options -> options.with(
        Store.in(directory, options.name(), options.segments(), false, Clock.systemUTC())));
  }

  ClusterSupervisor start(DataSource database, FailurePolicy policy) {
    return start(options -> options.with(DatabaseStore.in(
            () -> database, options.name(), options.segments(), Clock.systemUTC(), true)
        .with(policy)));
  }

  ClusterSupervisor start(UnaryOperator<ClusterOptions> store) {
    OnDemand accounts = new OnDemand(
        Pattern.compile("account-.+"),
        Optional.of(Duration.ofSeconds(1)),
        true,
        Integer.MAX_VALUE,
        Optional.empty(),
        Optional.empty());
    Configuration usual = nodes.configuration();
    node = new ClusterSupervisor(
        usual
            .with(usual
                .calls()
                .withAdapters(List.of(AdapterRules.define(new ReleasedLoans.MoneyAdapter()))))
            .in(store.apply(nodes.options()))
            .with(new AdminOptions(TestPorts.draw(), "127.0.0.1", Optional.of(TOKEN), false))
            .named("only"),
        List.of(
            BeanBuilder.from(bean("account", Account.class, Account::new, false))
                .withPolicy(BeanPolicy.DEFAULT.withOnDemand(accounts))
                .build(),
            BeanBuilder.from(bean("card", Card.class, Card::new, false))
                .withPolicy(entity("card", CARD_EXPIRY))
                .build(),
            BeanBuilder.from(bean("loan", Loan.class, this::newLoan, false))
                .withPolicy(entity("loan", Duration.ofDays(3_650)))
                .build(),
            BeanBuilder.from(bean("deposit", Deposit.class, deposits::newDeposit, false))
                .withPolicy(entity("deposit", Duration.ofDays(365), Duration.ofDays(3_650)))
                .build(),
            bean("savings", Savings.class, Savings::new, false),
            bean("office", Office.class, Office::new, true),
            bean("archive", Archive.class, self -> new Archive(), true)),
        new Subscriptions(List.of(), Set.of(), lending.observers()),
        SupervisorListener.NONE,
        getClass().getClassLoader());
    DeliveryControl.useClocks(node, () -> now, InstantSource.system());
    node.start();
    return node;
  }

  private Loan newLoan(ChildContext self) {
    return new Loan(self, event -> node.fireDurably(event, Set.of("paid"), self));
  }

  private static BeanPolicy entity(String name, Duration expiry) {
    return entity(name, Duration.ofSeconds(1), expiry);
  }

  private static BeanPolicy entity(String name, Duration idle, Duration expiry) {
    EntityType type = new EntityType(name);
    return BeanPolicy.DEFAULT.withOnDemand(new OnDemand(
        type.names(),
        Optional.of(idle),
        true,
        Integer.MAX_VALUE,
        Optional.of(type),
        Optional.of(expiry)));
  }

  private static <T> SupervisedBean bean(
      String name, Class<T> type, Function<ChildContext, T> constructor, boolean autoStart) {
    InstanceFactory instances =
        self -> InstanceFactory.of(() -> constructor.apply(self)).create(self);
    return BeanBuilder.from(new SupervisedBean(name, type, 1, false, autoStart, instances))
        .withState(StateRules.of(type, Durability.EACH_CALL, Duration.ofHours(1), 0, List.of())
            .orElseThrow())
        .build();
  }

  void advance(Duration time) {
    now = now.plus(time);
    DeliveryControl.probe(node).orElseThrow().clockChanged();
  }

  Account account(String name) {
    return node.child(Account.class, name).proxy();
  }

  Child<Office> office() {
    return node.child(Office.class, "office");
  }

  Entities<Card> cards() {
    return node.entities(Card.class);
  }

  Entities<Loan> loans() {
    return node.entities(Loan.class);
  }

  /** Creates the data that {@link ReleasedDataTest} expects. */
  void populate() {
    node.startChild(ChildSpec.of(Savings.class).named("savings").argument("EUR").build());
    node.child(Archive.class, "archive").run(Archive::fill);
    for (String name : ACCOUNTS) {
      account(name).open();
      IntStream.rangeClosed(1, KEYS)
          .forEach(number -> account(name).pay("key-" + number, Payment.number(number)));
      account(name).report(office(), "delivered");
    }
    await().atMost(TestTimeouts.SOON).until(() -> office().call(Office::notices).size() == 2);
    office().run(Office::close);
    for (String name : ACCOUNTS) {
      account(name).report(office(), "first");
      account(name).report(office(), "second");
    }
    await()
        .atMost(TestTimeouts.SOON)
        .until(() -> office().call(Office::reminders).get(0).parked());
    for (String id : CARDS) {
      cards().get(id).pay("key", Payment.number(1));
    }
    cards().get(CARDS.get(1)).remind();
    cards().get("deleted").pay("key", Payment.number(1));
    cards().delete("deleted");
    lending.populate(loans());
    await()
        .atMost(TestTimeouts.SOON)
        .until(() ->
            node.countPassivatedChildren() == 1 + CARDS.size() + ReleasedLoans.NUMBERS.size());
    deposits.populate();
  }

  @Override
  public void close() {
    if (node != null) {
      node.close();
    }
    nodes.close();
  }
}
