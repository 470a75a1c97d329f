package io.supervised.engine.child.ledger;

import static io.supervised.engine.ledger.Requests.codec;
import static io.supervised.engine.ledger.Requests.method;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.FormerNames;
import io.supervised.Receive;
import io.supervised.engine.ledger.Requests;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Messages and results that the next release reads, or refuses. */
@Tag("proves:reliability")
@SuppressWarnings("SameNameButDifferent") // as in two releases
class PendingValuesTest {
  interface Trial {
    record Expired() {}
  }

  interface Plan {
    record Expired() {}
  }

  interface Sales {
    interface Stock {}
  }

  interface Depot {
    interface Stock {}
  }

  static class Shop implements Sales.Stock {
    record Refund(long cents) {}

    record Order(List<Refund> refunds) {}

    record Visit(String page, int seconds) {}

    record Parcel(int grams) {}

    @Receive
    public void on(Trial.Expired expired) {}

    @Receive
    public void on(Plan.Expired expired) {}

    public void send(Order order, Visit visit, Parcel parcel) {}
  }

  static class NextShop implements Depot.Stock {
    @FormerNames("Refund")
    record Credit(long amount) {}

    @FormerNames("Order")
    record Purchase(List<Credit> refunds) {}

    @FormerNames("Visit")
    record View(String page) {}

    record Parcel(int grams) {}

    @Receive
    public void on(Plan.Expired expired) {}

    @Receive
    public void on(Credit credit) {}

    @Receive
    public void on(Purchase purchase) {}

    @Receive
    public void on(View view) {}

    @Receive
    public void on(Parcel parcel) {}

    public Credit refund() {
      return new Credit(0);
    }
  }

  private final StoredValues before = new StoredValues(Shop.class, codec(Shop.class));
  private final StoredValues after = new StoredValues(NextShop.class, codec(NextShop.class));

  /** The value with a class name that does not exist, as in a release that has removed the class. */
  private byte[] writtenByRemovedClass(Object value) {
    return new String(before.write(value), ISO_8859_1)
        .replace("PendingValuesTest", "RemovedValuesTest")
        .getBytes(ISO_8859_1);
  }

  @Test
  void a_renamed_field_is_not_replaced_by_its_default() {
    byte[] refund = before.write(new Shop.Refund(4200));
    byte[] order = before.write(new Shop.Order(List.of(new Shop.Refund(4200))));
    assertThatThrownBy(() -> after.readMessage(refund))
        .hasMessageContainingAll("SUPV04400", "cents", "amount");
    assertThatThrownBy(() -> after.readMessage(order)).hasMessageContaining("SUPV04400");
    assertThatThrownBy(() -> after.readResult(method(NextShop.class, "refund"), refund))
        .hasMessageContaining("SUPV04400");
  }

  @Test
  void a_field_can_be_removed() {
    assertThat(after.readMessage(before.write(new Shop.Visit("home", 3))))
        .isEqualTo(new NextShop.View("home"));
  }

  @Test
  void a_removed_message_does_not_reach_the_handler_of_a_class_with_the_same_simple_name() {
    assertThatThrownBy(() -> after.readMessage(writtenByRemovedClass(new Trial.Expired())))
        .hasMessageContaining("SUPV04401");
    assertThat(after.readMessage(before.write(new Plan.Expired()))).isEqualTo(new Plan.Expired());
  }

  @Test
  void a_message_class_counts_as_moved_only_if_the_previous_class_no_longer_exists() {
    assertThat(after.readMessage(writtenByRemovedClass(new Shop.Parcel(5))))
        .isEqualTo(new NextShop.Parcel(5));
    assertThatThrownBy(() -> after.readMessage(before.write(new Shop.Parcel(5))))
        .hasMessageContaining("SUPV04401");
  }

  @Test
  void a_receiver_type_counts_as_moved_only_if_the_previous_type_no_longer_exists() {
    Route.ToChild route = Route.ToChild.of("stock", Sales.Stock.class, List.of("tenant", "a"));
    assertThat(route.reaches(Shop.class)).isTrue();
    assertThat(route.reaches(NextShop.class)).isFalse();
    Route.ToChild moved = new Route.ToChild(
        "stock",
        route.type(),
        route.context().stream().map(text -> text.replace("Sales", "Gone")).toList());
    assertThat(moved.reaches(NextShop.class)).isTrue();
    assertThat(moved.reaches(Requests.class)).isFalse();
  }
}
