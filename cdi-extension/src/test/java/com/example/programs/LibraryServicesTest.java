package com.example.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Entities;
import io.supervised.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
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

  private void buyWith(Shop shop, ToLongFunction<String> prices) throws Exception {
    inConflict(
        () -> shop.buy(payer, payee, prices),
        () -> assertThat(prices.applyAsLong("cake")).isEqualTo(10));

    assertMoved(10);
  }
}
