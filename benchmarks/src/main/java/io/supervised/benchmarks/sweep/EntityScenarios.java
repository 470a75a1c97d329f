package io.supervised.benchmarks.sweep;

import static io.supervised.benchmarks.sweep.Scenario.below;
import static io.supervised.benchmarks.sweep.Scenario.forEach;
import static io.supervised.benchmarks.sweep.Scenario.probe;
import static io.supervised.benchmarks.sweep.Scenario.require;

import io.supervised.Entities;
import io.supervised.EntityQuery;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.benchmarks.sweep.Scenario.Probe;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/** Calls, queries, units, unique values, backups and the lists of operators. */
final class EntityScenarios {

  private static final int CALLED = 1_000;
  private static final int PAGE = 50;
  private static final int ORDERS_PER_CUSTOMER = 10;

  static final List<Scenario> ALL = List.of(
      new Scenario(
          "entities",
          "entities",
          10_000,
          List.of(Order.class, Till.class),
          EntityScenarios::orders),
      new Scenario(
          "states", "lines in a state", 100, List.of(Order.class), EntityScenarios::states),
      new Scenario(
          "unique", "unique values", 1_000, List.of(Member.class), EntityScenarios::members));

  record Line(String article, int quantity) {}

  record Row(String id, long placed) {}

  @SupervisedEntity(name = "order")
  public static class Order {
    @Keep
    @Indexed
    boolean open;

    @Keep
    @Indexed
    int customer;

    @Keep
    @Indexed
    long placed;

    @Keep
    long paid;

    @Keep
    List<Line> lines = List.of();

    public void place(int number, int size) {
      open = number % 3 == 0;
      customer = number / ORDERS_PER_CUSTOMER;
      placed = number;
      lines = IntStream.range(0, size)
          .mapToObj(line -> new Line("article-" + line, 1))
          .toList();
    }

    public void pay(int amount) {
      paid += amount;
    }

    @ReadOnly
    public long paid() {
      return paid;
    }
  }

  @ApplicationScoped
  public static class Till {
    @Inject
    Entities<Order> orders;

    @UnitOfWork
    public void move(int from, int to) {
      orders.get(from).pay(-1);
      orders.get(to).pay(1);
    }
  }

  @SupervisedEntity
  public static class Member {
    @Keep
    @Indexed(unique = true)
    String address = "";

    public void register(String chosen) {
      address = chosen;
    }
  }

  private EntityScenarios() {}

  private static List<Probe> orders(Nodes nodes, int from, int to) throws Exception {
    Entities<Order> orders = nodes.entities(Order.class);
    Till till = nodes.get(Till.class);
    forEach(from, to, number -> orders.get(number).place(number, 3));
    forEach(0, CALLED, number -> orders.get(number).pay(0));
    String backup = nodes.file("backup").toString();
    return List.of(
        probe("A call that reads", _ -> orders.get(below(CALLED)).paid()),
        probe("A call that writes", _ -> orders.get(below(CALLED)).pay(1)),
        probe("`read`", _ -> require(orders.read(below(CALLED), Row.class).isPresent(), "a row")),
        probe("A unit of work", _ -> till.move(below(CALLED), below(CALLED))),
        probe(
            "A page of open orders by time",
            1,
            _ -> page(
                orders
                    .query()
                    .equalTo("open", true)
                    .lessThan("placed", to / 2 + below(to / 2))
                    .orderByDescending("placed"),
                PAGE)),
        probe(
            "The page of one customer",
            1,
            _ -> page(
                orders.query().equalTo("customer", below(to / ORDERS_PER_CUSTOMER)),
                ORDERS_PER_CUSTOMER)),
        probe("A page of ids", 1, _ -> orders.ids(null, PAGE)),
        probe("The command `status`", 1, _ -> nodes.command("status")),
        probe("The command `children`", 1, _ -> nodes.command("children")),
        probe("The command `entities`", 1, _ -> nodes.command("entities", "order")),
        new Probe("A backup, for each entity", 1, _ -> {
          nodes.command("backup", backup, "--overwrite");
          return to;
        }),
        probe("The life of an entity", _ -> {
          UUID id = UUID.randomUUID();
          orders.get(id).place(-ORDERS_PER_CUSTOMER, 3);
          require(orders.delete(id), "a deletion");
        }));
  }

  private static void page(EntityQuery query, int rows) {
    require(query.page(Row.class, null, PAGE).rows().size() == rows, rows + " rows");
  }

  private static List<Probe> states(Nodes nodes, int from, int to) throws Exception {
    Entities<Order> orders = nodes.entities(Order.class);
    forEach(0, 64, number -> orders.get(number).place(number, to));
    return List.of(
        probe("A call that reads", _ -> orders.get(below(64)).paid()),
        probe("A call that writes", _ -> orders.get(below(64)).pay(1)));
  }

  private static List<Probe> members(Nodes nodes, int from, int to) throws Exception {
    Entities<Member> members = nodes.entities(Member.class);
    forEach(from, to, number -> members.get(number).register("member-" + number));
    return List.of(probe(
        "A change of a unique value",
        _ -> members.get(below(CALLED)).register(UUID.randomUUID().toString())));
  }
}
