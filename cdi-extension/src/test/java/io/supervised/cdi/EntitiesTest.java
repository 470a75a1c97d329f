package io.supervised.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.ChildName;
import io.supervised.ChildSpec;
import io.supervised.Entities;
import io.supervised.FormerNames;
import io.supervised.IdPage;
import io.supervised.Keep;
import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.SerializationException;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.WrongTypeException;
import io.supervised.engine.testing.TestPorts;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Stereotype;
import jakarta.enterprise.inject.spi.Unmanaged;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class EntitiesTest {

  private static Application application;
  private static Supervisor supervisor;
  private static Shop shop;

  interface Counting {
    int add();
  }

  static class Counter {
    @Inject
    ChildContext self;

    @Keep
    int count;

    public int add() {
      return ++count;
    }

    String id() {
      return self.id();
    }

    void addAndFail() {
      count++;
      throw new IllegalStateException("refused");
    }

    CompletionStage<String> failLater() {
      return CompletableFuture.failedStage(new IllegalStateException("later"));
    }

    void accept(Order other) {}
  }

  @SupervisedEntity
  static class Order extends Counter {}

  @SupervisedEntity(name = "client")
  @FormerNames("customer")
  static class Customer extends Counter implements Counting {}

  @SupervisedEntity(name = "memo")
  @Stereotype
  @Retention(RetentionPolicy.RUNTIME)
  @interface Memo {}

  @Memo
  static class Note extends Counter {}

  @Supervised(onDemand = true)
  static class Cart extends Counter {}

  @Supervised(onDemand = true)
  static class Basket extends Counter {}

  @Dependent
  static class Shop {
    @Inject
    Entities<Order> orders;

    @Inject
    Entities<Counting> customers;

    @Inject
    @ChildName("main")
    Order main;

    @Inject
    @ChildName("main")
    Child<Order> mainChild;

    @Inject
    Instance<Order> lookup;

    @Inject
    @ChildName("cart")
    Cart cart;
  }

  @BeforeAll
  static void start() {
    application = Application.start(
        TestPorts.draw(),
        Map.of(
            "supervised.supervisors",
            "eu",
            "supervised.admin.port",
            Integer.toString(TestPorts.draw())),
        Order.class,
        Customer.class,
        Note.class,
        Cart.class,
        Basket.class,
        Shop.class);

    supervisor = application.supervisor();
    shop = application.get(Shop.class);
  }

  @AfterEach
  void deleteOrders() {
    shop.orders.ids().toList().forEach(shop.orders::delete);
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  @Test
  void a_component_that_the_container_announces_late_is_injected() {
    Unannounced component = new Unmanaged<>(
            application.container().getBeanManager(), Unannounced.class)
        .newInstance()
        .produce()
        .inject()
        .get();

    assertThat(component.notes.child("late").name()).isEqualTo("memo/late");
    assertThat(component.note.name()).isEqualTo("memo/late");
  }

  @Test
  void ids_are_separate_for_each_type_and_supervisor() {
    Entities<Order> european = application.supervisor().named("eu").entities(Order.class);

    assertThat(shop.orders.get(42).add()).isEqualTo(1);
    assertThat(shop.customers.get(42).add()).isEqualTo(1);
    assertThat(european.get(42).add()).isEqualTo(1);
    assertThat(european.get(43).id()).isEqualTo("43");
    assertThat(shop.orders.ids()).containsExactly("42");
    assertThat(european.ids()).containsExactlyInAnyOrder("42", "43");
  }

  @Test
  void a_number_or_uuid_is_the_same_id_as_its_text() {
    UUID uuid = UUID.randomUUID();
    shop.orders.get(-42).add();
    shop.orders.get(uuid).add();

    assertThat(shop.orders.get("-42").add()).isEqualTo(2);
    assertThat(shop.orders.ifExists(uuid).map(Order::id)).contains(uuid.toString());
  }

  @Test
  void any_text_is_an_id_of_its_own() {
    List<String> ids = List.of(
        "a",
        "A",
        "a ",
        " ",
        "a/b",
        "order/a",
        "eu:a",
        "#?%2F",
        "a@node",
        "ü😀",
        "\n",
        "\0",
        "\u0085",
        "\ud800",
        "\udfff",
        "\udc00\ud800",
        "?",
        "␦",
        "␦&",
        "␦␊",
        "\n".repeat(200),
        "😀".repeat(200));

    for (String id : ids) {
      assertThat(shop.orders.get(id).add()).isEqualTo(1);
      assertThat(shop.orders.get(id).id()).isEqualTo(id);
    }
    assertThat(shop.orders.ids()).containsExactlyInAnyOrderElementsOf(ids);
    assertThat(shop.orders.count()).isEqualTo(ids.size());
  }

  @Test
  void child_names_are_a_stored_format() {
    assertThat(shop.orders.child("a/b c").name()).isEqualTo("order/a/b c");
    assertThat(shop.orders.child("\n␦\ud800").name()).isEqualTo("order/␦␊␦&␦\ufc00");
    assertThat(shop.customers.child(7).name()).isEqualTo("customer/7");
    assertThat(supervisor.entities(Note.class).child(7).name()).isEqualTo("memo/7");
  }

  @Test
  void no_entity_has_an_empty_or_too_long_id() {
    for (String id : List.of("", "x".repeat(201))) {
      assertThat(shop.orders.ifExists(id)).isEmpty();
      assertThat(shop.orders.delete(id)).isFalse();
    }
  }

  @Test
  void an_invalid_id_or_type_is_refused() {
    for (String id : new String[] {null, "", "x".repeat(201)}) {
      assertThatThrownBy(() -> shop.orders.get(id)).hasMessageContaining("SUPV05901");
    }
    assertThatThrownBy(() -> shop.orders.ifExists((String) null)).hasMessageContaining("SUPV05901");
    assertThatThrownBy(() -> shop.orders.delete((String) null)).hasMessageContaining("SUPV05901");
    assertThatThrownBy(() -> supervisor.entities(Cart.class)).hasMessageContaining("SUPV05900");
    assertThatThrownBy(() -> supervisor.entities(Counter.class)).hasMessageContaining("SUPV05900");
  }

  @Test
  void a_failed_call_is_rolled_back() {
    for (Counter entity :
        List.of(shop.orders.get(1), supervisor.entities(Note.class).get(1))) {
      entity.add();
      assertThatThrownBy(entity::addAndFail).isInstanceOf(IllegalStateException.class);
      assertThat(entity.add()).isEqualTo(2);
    }
  }

  @Test
  void a_lookup_or_deletion_creates_nothing() {
    assertThat(shop.orders.ifExists("unknown")).isEmpty();
    assertThat(shop.orders.delete("unknown")).isFalse();
    assertThat(shop.orders.count()).isZero();
  }

  @Test
  void the_proxy_of_an_existing_entity_does_not_recreate_it() {
    shop.orders.get(1).add();
    Order existing = shop.orders.ifExists(1).orElseThrow();
    assertThat(existing.add()).isEqualTo(2);
    assertThatThrownBy(() -> shop.orders.get(2).accept(existing))
        .isInstanceOf(SerializationException.class)
        .hasMessageContaining("SUPV05920");

    assertThat(shop.orders.delete(1)).isTrue();

    assertThatThrownBy(existing::add).isInstanceOf(NoSuchChildException.class);
    assertThat(shop.orders.ifExists(1)).isEmpty();
    assertThat(shop.orders.get(1).add()).isEqualTo(1);
  }

  @Test
  void pages_contain_each_id_once() {
    List.of("a", "b", "c", "d", "e").forEach(id -> shop.orders.get(id).add());

    List<String> listed = new ArrayList<>();
    Optional<String> from = Optional.empty();
    do {
      IdPage page = shop.orders.ids(from.orElse(null), 2);
      assertThat(page.ids()).hasSizeBetween(1, 2);
      listed.addAll(page.ids());
      from = page.next();
    } while (from.isPresent());

    assertThat(listed).containsExactlyInAnyOrder("a", "b", "c", "d", "e");
  }

  @Test
  void operators_list_entities_by_type() throws Exception {
    shop.orders.get("a/b #1").add();
    shop.orders.get("\n").add();

    assertThat(admin("/api/entities"))
        .contains("\"order\"", "\"eu:order\"", "\"customer\"")
        .doesNotContain("cart");
    assertThat(admin("/api/entities/order"))
        .contains(
            "\"count\":2", "{\"id\":\"a/b #1\",\"child\":\"order/a/b #1\",\"state\":\"ACTIVE\"}");
    assertThat(admin("/api/entities/order?limit=1")).contains("\"more\":true", "\"next\"");
    assertThat(admin("/api/entities/cart")).contains("SUPV01121");
    assertThat(admin("/api/children/order%2Fa%2Fb%20%231")).contains("\"exists\":true");
    assertThat(admin("/api/children/a%2Fb%20%231"))
        .contains("\"exists\":false", "\"didYouMean\":[\"order/a/b #1\"]");
  }

  private static String admin(String path) throws Exception {
    URI uri = URI.create(application.supervisor().adminUrl().orElseThrow()).resolve(path);
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
        .body();
  }

  @Test
  void the_child_name_qualifier_selects_an_id() {
    shop.main.add();

    assertThat(shop.mainChild).isEqualTo(shop.orders.child("main"));
    assertThat(shop.orders.get("main").add()).isEqualTo(2);
  }

  @Test
  void injected_entities_can_be_serialized_with_a_session() throws Exception {
    shop.orders.get(1).add();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(shop.orders);
    }

    Entities<?> read = (Entities<?>)
        new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();

    assertThat(read.ids()).containsExactly("1");
  }

  @Test
  void a_stub_without_an_id_refuses_calls() {
    assertThatThrownBy(() -> shop.lookup.get().add())
        .isInstanceOf(NotExecutedException.class)
        .hasMessageContaining("SUPV05931");
  }

  @Test
  void an_on_demand_bean_can_be_injected_with_its_own_name() {

    assertThat(shop.cart.id()).isEqualTo("cart");
  }

  @Test
  void the_names_of_entities_are_reserved() {
    assertThatThrownBy(() -> supervisor.child(Cart.class, "order/1").run(Cart::add))
        .isInstanceOf(NoSuchChildException.class);
    assertThatThrownBy(() ->
            supervisor.startChild(ChildSpec.of(Cart.class).named("order/1").build()))
        .hasMessageContaining("SUPV05903");
    assertThatThrownBy(
            () -> supervisor.startChild(ChildSpec.of(Order.class).named("1").build()))
        .hasMessageContaining("SUPV05903");

    assertThat(shop.orders.get(1).add()).isEqualTo(1);
  }

  /** No bean, and therefore unknown during discovery, like a servlet on GlassFish. */
  static class Unannounced {
    @Inject
    Entities<Note> notes;

    @Inject
    @ChildName("late")
    Child<Note> note;
  }

  @Dependent
  static class ByClass {
    @Inject
    Order order;

    @Inject
    Cart cart;
  }

  @Dependent
  static class ByInterface {
    @Inject
    Counting customer;
  }

  @Dependent
  static class ByReference {
    @Inject
    Child<Order> order;

    @Inject
    Child<Cart> cart;
  }

  @Dependent
  static class Misnamed {
    @Inject
    @ChildName("order/1")
    Order order;

    @Inject
    Entities<Cart> carts;
  }

  @SupervisedEntity(name = "both")
  static class SameName extends Counter {}

  @SupervisedEntity
  static class Stateless {}

  @SupervisedEntity(expireAfter = "10m")
  static class ShortLived extends Counter {}

  @Supervised
  @SupervisedEntity
  static class Both extends Counter {}

  @Test
  void wrong_definitions_are_reported_together() {
    Throwable thrown = catchThrowable(() -> Application.start(
            TestPorts.draw(),
            Map.of("supervised.bean.client.expire-after", "1m"),
            Order.class,
            Customer.class,
            Cart.class,
            ByClass.class,
            ByInterface.class,
            ByReference.class,
            Misnamed.class,
            SameName.class,
            Stateless.class,
            ShortLived.class,
            Both.class)
        .close());

    assertThat(thrown)
        .message()
        .contains("for 12 reason(s)")
        .containsPattern("SUPV05932.*ByClass.cart")
        .containsPattern("SUPV05932.*ByReference.cart")
        .containsPattern("SUPV05930.*ByClass.order")
        .containsPattern("SUPV05930.*ByInterface.customer")
        .containsPattern("SUPV05930.*ByReference.order")
        .containsPattern("SUPV00113.*Misnamed.order")
        .containsPattern("SUPV00113.*Misnamed.carts")
        .containsPattern("SUPV00102.*SameName")
        .containsPattern("SUPV00101.*Stateless")
        .containsPattern("SUPV00101.*ShortLived")
        .containsPattern("SUPV00101.*Customer")
        .containsPattern("SUPV00101.*Both");
  }

  @Test
  void on_demand_beans_share_their_names() {
    supervisor.child(Cart.class, "42").run(Cart::add);

    assertThatThrownBy(() -> supervisor.child(Basket.class, "42").run(Basket::add))
        .isInstanceOf(WrongTypeException.class)
        .hasMessageContaining("SUPV00181");
  }

  @Test
  void a_method_runs_asynchronously_without_a_result() {
    Child<Order> order = shop.orders.child(1);

    assertThat(order.runAsync(Order::add).toCompletableFuture().join()).isNull();
    assertThatThrownBy(order.runAsync(Order::addAndFail).toCompletableFuture()::join)
        .hasRootCauseMessage("refused");
    assertThatThrownBy(order.runAsync(Order::failLater).toCompletableFuture()::join)
        .hasRootCauseMessage("later");
    assertThat(order.proxy().add()).isEqualTo(2);
  }
}
