package io.supervised.engine.admin;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.supervised.AfterRestore;
import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.ChildSpec;
import io.supervised.Cron;
import io.supervised.DeliveryPolicy;
import io.supervised.Durability;
import io.supervised.Every;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.Secret;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.admin.cli.CommandRunner;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.CronMethod;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.bean.TickSchedule;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.DatabaseDiscovery;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.jdbc.arbiter.JdbcNodeTable;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.node.options.OwnershipOptions;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import io.supervised.engine.testing.TestTimeouts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.platform.commons.support.ReflectionSupport;

/** A cluster with orders, carts that are passivated, and scheduled jobs; with its command line. */
final class ShopCluster implements AutoCloseable {

  static final String TOKEN = "only-for-operators";

  static class Order {
    @Keep
    private long cents;

    @Keep
    private String note = "";

    @Keep
    @Secret
    private String card = "";

    long pay(long amount) {
      cents += amount;
      return cents;
    }

    void describe(String note, String card) {
      this.note = note;
      this.card = card;
    }

    String card() {
      return card;
    }

    @AfterRestore
    void check() {
      if (cents < 0) {
        throw new IllegalStateException("negative amount");
      }
    }

    void cancel() throws IOException {
      throw new IOException("already shipped");
    }
  }

  static class Cart extends Order {
    void remind() {
      pay(1);
    }
  }

  /** Its handler fails until it is repaired, and the first failure parks a delivery. */
  @DeliveryPolicy(maxAttempts = 1)
  static class Parcel {
    private final ChildContext self;

    @Keep
    private String failure = "";

    @Keep
    private List<String> scans = new ArrayList<>();

    Parcel(ChildContext self) {
      this.self = self;
    }

    void failWith(String message) {
      failure = message;
    }

    void remind(String name, Duration delay) {
      self.remind(name, delay, "content of " + name);
    }

    void forward(Child<Parcel> receiver, String scan) {
      self.sendReliably(receiver, scan);
    }

    @Receive
    void scan(String scan) {
      if (!failure.isEmpty()) {
        throw new IllegalStateException(failure);
      }
      scans.add(scan);
    }

    List<String> scans() {
      return scans;
    }
  }

  static class Billing {
    @Keep
    private String failure = "";

    void failWith(String message) {
      failure = message;
    }

    void settle() {
      if (!failure.isEmpty()) {
        throw new IllegalStateException(failure);
      }
    }

    @Every("1h")
    void refreshRates() {}
  }

  private final TestNodes nodes;
  private final AdminOptions admin =
      new AdminOptions(TestPorts.draw(), "127.0.0.1", Optional.of(TOKEN), false);

  ShopCluster(String name) {
    nodes = new TestNodes(name);
  }

  ClusterSupervisor start(String node) {
    return nodes.start(admin, node, beans(Order::new));
  }

  /** Starts a node with a store, and with the given release of the bean "order". */
  ClusterSupervisor start(String node, Path directory, Supplier<?> order) {
    ClusterOptions options = nodes.options();
    Store store = Store.in(directory, options.name(), options.segments(), false, Clock.systemUTC());
    return nodes.start(
        nodes.configuration().in(options.with(store)).with(admin).named(node), beans(order));
  }

  /** Starts a node that finds the others in a database, and keeps its entries there. */
  ClusterSupervisor start(String node, DataSource database, Duration lease) {
    String name = nodes.options().name();
    DatabaseDiscovery discovery = new DatabaseDiscovery(
        FreeEndpoints.draw(1).get(0),
        new JdbcNodeTable(() -> database, name, true),
        lease.multipliedBy(3));
    Store store = DatabaseStore.in(() -> database, name, 16, Clock.systemUTC(), true)
        .with(new FailurePolicy(true, SOON, SOON));
    return start(
        node,
        new ClusterOptions(name, discovery, 16, false, TestTimeouts.START).with(store),
        lease);
  }

  ClusterSupervisor start(String node, Duration lease) {
    return start(node, nodes.options(), lease);
  }

  private ClusterSupervisor start(String node, ClusterOptions options, Duration lease) {
    return nodes.start(
        nodes
            .configuration()
            .in(options)
            .with(new OwnershipOptions(
                lease,
                OptionalInt.empty(),
                true,
                false,
                Optional.empty(),
                OwnershipOptions.DEFAULT_WAIT_FOR_SILENT,
                FormatGate.CURRENT))
            .with(admin)
            .named(node),
        beans(Order::new));
  }

  private static SupervisedBean[] beans(Supplier<?> order) {

    return new SupervisedBean[] {
      bean("order", order, false),
      BeanBuilder.from(bean(
              "parcel",
              Parcel.class,
              self -> InstanceFactory.of(() -> new Parcel(self)).create(self),
              false))
          .withPolicy(BeanPolicy.DEFAULT.withOnDemand(onDemand("parcel-.+")))
          .build(),
      BeanBuilder.from(bean("cart", Cart::new, false))
          .withPolicy(BeanPolicy.DEFAULT.withOnDemand(onDemand("cart-.+")))
          .withCrons(yearly(Cart.class, "remind"))
          .build(),
      BeanBuilder.from(bean("billing", Billing::new, true))
          .withCrons(yearly(Billing.class, "settle"))
          .build()
    };
  }

  private static OnDemand onDemand(String names) {
    return new OnDemand(
        Pattern.compile(names),
        Optional.of(Duration.ofMillis(500)),
        true,
        Integer.MAX_VALUE,
        Optional.empty(),
        Optional.empty());
  }

  private static SupervisedBean bean(String name, Supplier<?> constructor, boolean autoStart) {
    return bean(name, constructor.get().getClass(), InstanceFactory.of(constructor), autoStart);
  }

  private static SupervisedBean bean(
      String name, Class<?> type, InstanceFactory instances, boolean autoStart) {
    SupervisedBean bean = new SupervisedBean(name, type, 1, false, autoStart, instances);
    return StateRules.of(type, Durability.HANDOFF, Duration.ofHours(1), 0, List.of())
        .map(rules -> BeanBuilder.from(bean).withState(rules).build())
        .orElse(bean);
  }

  private static List<CronMethod> yearly(Class<?> bean, String name) {
    Method method = ReflectionSupport.findMethod(bean, name).orElseThrow();
    method.setAccessible(true);
    TickSchedule newYear =
        after -> Optional.of(LocalDate.of(after.atZone(ZoneOffset.UTC).getYear() + 1, 1, 1)
            .atStartOfDay(ZoneOffset.UTC)
            .toInstant());
    return List.of(new CronMethod(method, newYear, Cron.Missed.RUN_ONCE, "0 0 1 1 *"));
  }

  /** Starts an order on that node. */
  static Order order(ClusterSupervisor node, String name) {
    node.startChild(
        ChildSpec.of(Order.class).named(name).onNode(node.localNode().name()).build());
    return node.child(Order.class, name).proxy();
  }

  /** Starts a parcel on that node. */
  static Child<Parcel> parcel(ClusterSupervisor node, String name) {
    return node.startChild(ChildSpec.of(Parcel.class)
            .named(name)
            .onNode(node.localNode().name())
            .build())
        .within(SOON);
  }

  static Cart passivatedCart(ClusterSupervisor node, String name, long cents) {
    Cart cart = node.child(Cart.class, name).proxy();
    cart.pay(cents);
    await().atMost(SOON).until(() -> node.isPassivated(name));
    return cart;
  }

  /** Runs a command with the token and {@code --json}, and returns its output, followed by the exit code unless that is 0. */
  static String command(ClusterSupervisor node, String... words) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(output, true, UTF_8);
    Stream<String> options =
        Stream.of("--json", "--url=" + node.adminUrl().orElseThrow(), "--token=" + TOKEN);
    int exitCode = CommandRunner.run(
        false, stream, stream, Stream.concat(options, Stream.of(words)).toArray(String[]::new));
    return output.toString(UTF_8) + (exitCode == 0 ? "" : "exit " + exitCode);
  }

  @Override
  public void close() {
    nodes.close();
  }
}
