package com.example.programs;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.supervised.Entities;
import io.supervised.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;
import org.example.rates.Services;
import org.junit.jupiter.api.Test;

/** Units that receive a thread-safe service of a library, which other threads use too. */
class LibraryServicesTest extends Programs {

  @ApplicationScoped
  public static class Shop {
    @Inject
    Entities<Account> accounts;

    @UnitOfWork
    public void buy(String payer, String payee, ToLongFunction<String> prices) {
      long cents = prices.applyAsLong("tea");
      accounts.get(payer).withdraw(cents);
      accounts.get(payee).deposit(cents);
    }

    @UnitOfWork
    public void buyAndCache(String payer, String payee, Cache<String, Long> prices) {
      prices.put("tea", 10L);
      accounts.get(payer).withdraw(10);
      accounts.get(payee).deposit(10);
    }

    @UnitOfWork
    public void pay(String payer, String payee, LongConsumer meter) {
      meter.accept(10);
      accounts.get(payer).withdraw(10);
      accounts.get(payee).deposit(10);
    }

    @UnitOfWork
    public void payUnderLock(String payer, String payee, LongConsumer meter) {
      synchronized (meter) {
        meter.accept(10);
      }
      accounts.get(payer).withdraw(10);
      accounts.get(payee).deposit(10);
    }
  }

  @Test
  void a_synchronized_service_has_a_cache_and_counts_its_calls(Shop shop) throws Exception {
    buyWith(shop, Services.load(Services.Rates.class));
  }

  @Test
  void a_client_counts_its_requests_in_an_atomic_variable(Shop shop) throws Exception {
    buyWith(shop, Services.load(Services.Client.class));
  }

  @Test
  void a_service_replaces_the_only_entry_of_its_cache(Shop shop) throws Exception {
    buyWith(shop, Services.load(Services.Quotes.class));
  }

  @Test
  void a_service_evicts_from_its_cache_and_reuses_a_buffer(Shop shop) throws Exception {
    buyWith(shop, Services.load(Services.Catalog.class));
  }

  @Test
  void a_service_draws_from_its_pool(Shop shop) throws Exception {
    buyWith(shop, Services.load(Services.Offers.class));
  }

  @Test
  void a_service_asks_its_servers_in_turn(Shop shop) throws Exception {
    buyWith(shop, Services.load(Services.Balancer.class));
  }

  @Test
  void a_shared_cache_keeps_the_entry_of_another_thread(Shop shop) throws Exception {
    Cache<String, Long> prices = CacheBuilder.newBuilder().build();

    waitingInConflict(() -> shop.buyAndCache(payer, payee, prices), () -> prices.put("cake", 30L));

    assertMoved(10);
    assertThat(prices.asMap()).containsOnlyKeys("tea", "cake");
  }

  @Test
  void a_unit_records_statistics(Shop shop) throws Exception {
    LongConsumer meter = Services.load(Services.Meter.class);

    waitingInConflict(() -> shop.pay(payer, payee, meter), () -> meter.accept(1));

    assertMoved(10);
  }

  @Test
  void a_unit_records_statistics_under_its_own_lock(Shop shop) throws Exception {
    LongConsumer meter = Services.load(Services.PlainMeter.class);

    waitingInConflict(() -> shop.payUnderLock(payer, payee, meter), () -> {
      synchronized (meter) {
        meter.accept(1);
      }
    });

    assertMoved(10);
  }

  private void buyWith(Shop shop, ToLongFunction<String> prices) throws Exception {
    waitingInConflict(
        () -> shop.buy(payer, payee, prices),
        () -> assertThat(prices.applyAsLong("cake")).isEqualTo(10));

    assertMoved(10);
  }
}
