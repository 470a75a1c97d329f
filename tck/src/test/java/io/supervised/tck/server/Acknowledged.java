package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.tck.server.ShopClient.Reply;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.sql.DataSource;

/** The changes that the application has acknowledged to the {@link ShopLoad}. Thread-safe. */
final class Acknowledged {

  private final Set<String> orders = ConcurrentHashMap.newKeySet();
  private final Map<String, String> receipts = new ConcurrentHashMap<>();
  private final Map<String, Integer> lastBookings = new ConcurrentHashMap<>();
  private final AtomicInteger bookings = new AtomicInteger();

  void placed(String order) {
    orders.add(order);
  }

  void paid(String order, String receipt) {
    receipts.put(order, receipt);
  }

  /** One client books on each ledger, so a number that does not rise shows a lost booking. */
  void booked(String ledger, int number) {
    assertThat(number)
        .as("booking of %s", ledger)
        .isGreaterThan(lastBookings.getOrDefault(ledger, 0));
    lastBookings.put(ledger, number);
    bookings.incrementAndGet();
  }

  Set<String> paidOrders() {
    return Set.copyOf(receipts.keySet());
  }

  int payments() {
    return receipts.size();
  }

  int bookings() {
    return bookings.get();
  }

  int changes() {
    return orders.size() + payments() + bookings();
  }

  /** Each order exists, each payment has its receipt, and each ledger has one row for each booking in its state. */
  void assertKept(ShopClient client, DataSource database) throws SQLException {
    orders.parallelStream().forEach(order -> {
      Reply summary = client.as(ShopLoad.CUSTOMER).get("orders/" + order);
      assertThat(summary.member("sku")).as(order).isEqualTo(ShopLoad.SKU);
      if (receipts.containsKey(order)) {
        assertThat(summary.member("status")).as(order).isEqualTo("PAID");
        assertThat(summary.member("receipt")).as(order).isEqualTo(receipts.get(order));
      }
    });
    try (Connection connection = database.getConnection()) {
      for (Map.Entry<String, Integer> last : lastBookings.entrySet()) {
        String ledger = last.getKey();
        int state =
            Integer.parseInt(client.get("probe/ledger/" + ledger + "/count").ok());
        assertThat(state).as(ledger).isGreaterThanOrEqualTo(last.getValue());
        assertThat(rows(connection, ledger))
            .as(ledger)
            .isEqualTo(IntStream.rangeClosed(1, state).boxed().toList());
      }
    }
  }

  private static List<Integer> rows(Connection database, String ledger) throws SQLException {
    try (PreparedStatement select =
        database.prepareStatement("SELECT serial FROM booking WHERE ledger = ? ORDER BY serial")) {
      select.setString(1, ledger);
      List<Integer> numbers = new ArrayList<>();
      try (ResultSet rows = select.executeQuery()) {
        while (rows.next()) {
          numbers.add(rows.getInt(1));
        }
      }
      return numbers;
    }
  }
}
