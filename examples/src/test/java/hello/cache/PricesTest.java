package hello.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.supervised.Entities;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@SupervisedCluster(
    nodes = 2,
    discovery = false,
    beans = {CachedPrice.class, Prices.class, PricesTest.CountingCatalog.class})
class PricesTest {

  private static final AtomicLong LOADS = new AtomicLong();
  private static final AtomicBoolean FAIL_NEXT = new AtomicBoolean();

  /** The price of tea is the number of times that any node has loaded it. */
  @Singleton
  static class CountingCatalog extends Catalog {
    @Override
    public Optional<Long> priceOf(String product) {
      if (FAIL_NEXT.getAndSet(false)) {
        throw new IllegalStateException("The catalog is unavailable");
      }
      return product.equals("tea") ? Optional.of(LOADS.incrementAndGet()) : Optional.empty();
    }
  }

  @BeforeEach
  void resetCatalog() {
    LOADS.set(0);
    FAIL_NEXT.set(false);
  }

  @Test
  void a_price_is_loaded_once_and_keeps_its_age_through_a_failover(TestCluster cluster) {
    IntStream.range(0, 20)
        .parallel()
        .mapToObj(reader -> cluster.node(reader % 2).get(Prices.class))
        .forEach(prices -> assertEquals(Optional.of(1L), prices.find("tea")));
    TestNode host = cluster.nodeOf("cachedPrice/tea");
    Prices prices = cluster.another(host).get(Prices.class);

    cluster.elapse(Duration.ofMinutes(5));
    host.kill();
    assertEquals(Optional.of(1L), prices.find("tea"));

    cluster.elapse(
        Duration.ofMinutes(6)); // neither the read nor the failover has extended its life
    assertEquals(Optional.of(2L), prices.find("tea"));
  }

  @Test
  void an_invalidated_price_is_loaded_again_and_a_failure_is_not_cached(TestCluster cluster) {
    Prices prices = cluster.node(0).get(Prices.class);
    assertEquals(Optional.of(1L), prices.find("tea"));
    cluster.node(1).get(Prices.class).invalidate("tea");
    assertEquals(Optional.of(2L), prices.find("tea"));

    cluster.elapse(Duration.ofMinutes(11));
    FAIL_NEXT.set(true);
    assertThrows(IllegalStateException.class, () -> prices.find("tea"));
    assertEquals(Optional.of(3L), prices.find("tea"));
  }

  @Test
  void unknown_and_unused_products_have_no_entry(TestCluster cluster) {
    Prices prices = cluster.node(0).get(Prices.class);
    Entities<CachedPrice> entries = cluster.node(0).supervisor().entities(CachedPrice.class);
    for (String unknown : new String[] {"mistyped", "", "x".repeat(500), null}) {
      assertEquals(Optional.empty(), prices.find(unknown));
    }
    assertEquals(Optional.of(1L), prices.find("tea"));
    assertEquals(1, entries.count());

    cluster.elapse(Duration.ofMinutes(31));
    assertEquals(0, entries.count());
  }
}
