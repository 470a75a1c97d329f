package io.supervised.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Child;
import io.supervised.DeliveryPolicy;
import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A child expires on time, and never before the retention of one of its keys has ended. */
@Tag("nodes")
@Tag("proves:entities")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {
      KeysAndExpiryTest.Session.class,
      KeysAndExpiryTest.Visit.class,
      KeysAndExpiryTest.Cart.class
    },
    settings = "supervised.segments=4")
class KeysAndExpiryTest {

  abstract static class Counter {
    @Keep
    int count;

    public int add() {
      return ++count;
    }
  }

  interface Payable {
    int pay(@IdempotencyKey String key);
  }

  @SupervisedEntity(expireAfter = "30m")
  static class Session extends Counter {}

  @Supervised(onDemand = true, expireAfter = "30m")
  static class Visit extends Counter {}

  @SupervisedEntity(name = "cart", expireAfter = "30m")
  @DeliveryPolicy(keyRetention = "30m")
  static class Cart extends Counter implements Payable {
    @Override
    public int pay(String key) {
      return add();
    }
  }

  @Test
  void a_key_is_refused_without_effect_if_the_expiry_would_delete_it(TestCluster cluster) {
    for (Child<? extends Counter> child : List.of(
        cluster.node(0).supervisor().entities(Session.class).child("ada"),
        cluster.node(0).supervisor().child(Visit.class, "ada"))) {
      assertThat(child.proxy().add()).isOne();
      assertThatThrownBy(() -> child.withIdempotencyKey("first").proxy().add())
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("SUPV03524");
      assertThat(child.proxy().add()).isEqualTo(2);
    }
  }

  @Test
  void an_entity_that_outlives_its_keys_retains_them_and_expires_on_time(TestCluster cluster) {
    Entities<Cart> carts = cluster.node(0).supervisor().entities(Cart.class);
    assertThat(carts.get("ada").pay("first")).isOne();

    cluster.elapse(Duration.ofMinutes(29));
    assertThat(carts.get("ada").pay("first")).isOne();
    assertThat(carts.get("ada").add()).isEqualTo(2);
    cluster.elapse(Duration.ofMinutes(31));
    assertThat(carts.ifExists("ada")).isEmpty();
  }

  @Test
  void a_bean_with_a_keyed_method_fails_the_deployment_if_it_would_expire_first() {
    TestCluster other = new TestCluster(
        false, List.of(Cart.class), Map.of("supervised.bean.cart.expire-after", "29m"));
    try {
      assertThatThrownBy(other::start).hasStackTraceContaining("SUPV03524");
    } finally {
      other.close();
    }
  }
}
