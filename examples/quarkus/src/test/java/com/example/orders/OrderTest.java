package com.example.orders;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.example.orders.Order.Status;
import io.quarkus.test.junit.QuarkusTest;
import io.supervised.Entities;
import io.supervised.junit.TestControl;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
class OrderTest {

  @Inject
  TestControl control;

  @Inject
  Entities<Order> orders;

  @Inject
  Entities<Stock> stocks;

  @BeforeEach
  void reset() {
    control.reset();
  }

  @Test
  void a_paid_order_is_shipped_once_even_if_it_is_placed_twice() {
    place(1);
    place(1);
    control.elapse(Duration.ofMinutes(1));

    assertEquals(List.of(Status.PLACED, Status.RESERVED, Status.PAID, Status.SHIPPED), steps());
    assertEquals(19, stocks.get("TEAPOT").available());
  }

  @Test
  void a_declined_payment_releases_the_stock() {
    place(2);
    control.awaitDeliveries();

    assertEquals(
        List.of(Status.PLACED, Status.RESERVED, Status.DECLINED, Status.RELEASED), steps());
    assertEquals(20, stocks.get("TEAPOT").available());
  }

  @Test
  void an_order_beyond_the_stock_ends_and_expires_after_a_day() {
    place(21);
    control.awaitDeliveries();
    assertEquals(List.of(Status.PLACED, Status.OUT_OF_STOCK), steps());

    control.elapse(Duration.ofHours(25));
    assertEquals(0, orders.count());
  }

  private void place(int teapots) {
    orders.get(1).place(new Purchase("Ada", Product.TEAPOT, teapots)).await().indefinitely();
  }

  private List<Status> steps() {
    return orders.get(1).view().steps().stream().map(Order.Step::status).toList();
  }
}
