package hello.giftcard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {GiftCard.class, GiftShop.class})
class GiftShopTest {

  @Test
  void a_card_pays_once_for_each_order(TestCluster cluster) {
    GiftShop shop = cluster.node(0).get(GiftShop.class);
    shop.sell("A7", 5000);

    assertEquals(Optional.of(3000L), shop.pay("A7", "order-1", 2000));
    assertEquals(Optional.of(3000L), shop.pay("A7", "order-1", 2000)); // a retry
    assertThrows(IllegalArgumentException.class, () -> shop.pay("A7", "order-2", 4000));

    cluster.elapse(Duration.ofHours(1)); // passivates the card
    assertEquals(Optional.of(3000L), shop.balance("A7"));
    assertEquals(Optional.empty(), shop.balance("mistyped"));
  }
}
