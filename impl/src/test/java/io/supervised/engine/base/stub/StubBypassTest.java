package io.supervised.engine.base.stub;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StubBypassTest {

  @Test
  void fields_and_private_methods_that_another_class_uses_are_found() {
    assertThat(StubBypass.of(Nosy.class, Cart.class))
        .containsExactly("Cart.total", "Cart.clear", "Cart.owner");
  }

  @Test
  void routed_methods_are_not_reported() {
    assertThat(StubBypass.of(Polite.class, Cart.class)).isEmpty();
  }

  static class Owned {
    String owner = "nobody";
  }

  static class Cart extends Owned {
    static final int[] LIMITS = {3};

    private long total = 3;
    private long hidden = 2;

    private void clear() {
      total = hidden;
    }

    void add(long price) {
      total += price;
      clear();
    }
  }

  record Nosy(Cart cart) {
    String look() {
      cart.clear();
      return cart.owner + cart.total;
    }
  }

  record Polite(Cart cart) {
    static final double HALF = 0.5;

    double use() {
      cart.add(Cart.LIMITS[0]);
      return cart.hashCode() * HALF;
    }
  }
}
