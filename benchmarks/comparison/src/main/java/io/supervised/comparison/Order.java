package io.supervised.comparison;

import java.io.Serializable;
import java.util.List;
import java.util.stream.IntStream;

/** A state of nested records that takes about 1 kB when serialized. */
record Order(String id, Customer customer, List<Line> lines, long paid) implements Serializable {
  private static final int LINES = 10;

  record Customer(String name, String street, String city) implements Serializable {}

  record Line(String article, String description, int quantity, long cents)
      implements Serializable {}

  static Order sample() {
    return new Order(
        "order-2041",
        new Customer("Example Ltd", "1 Main Street", "Springfield"),
        IntStream.range(0, LINES)
            .mapToObj(line -> new Line("sku-" + line, "Green tea, blend " + line, 2, 499))
            .toList(),
        0);
  }

  Order pay(int cents) {
    return new Order(id, customer, lines, paid + cents);
  }
}
