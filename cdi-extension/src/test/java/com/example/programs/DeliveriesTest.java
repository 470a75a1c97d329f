package com.example.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.event.ClusterWide;
import io.supervised.event.Durable;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Units with reminders, messages, events and watches. */
class DeliveriesTest extends Programs {

  public record Renew(String from, String to) {}

  public record Sold(String buyer) {}

  public record Due(String from, String to) {}

  @SupervisedEntity
  public static class Subscription {
    @Inject
    Entities<Account> accounts;

    @Inject
    ChildContext self;

    @Inject
    Entities<Subscription> subscriptions;

    @Inject
    @Durable
    Event<Sold> durable;

    @Inject
    @ClusterWide
    Event<String> news;

    @Keep
    private int renewals;

    public void renewSoon(String from, String to) {
      self.remind("renewal", Duration.ofMillis(1), new Renew(from, to));
    }

    @Receive
    @UnitOfWork
    public void on(Renew renew) {
      renewals++;
      move(renew.from(), renew.to());
    }

    @UnitOfWork
    public void begin(String from, String to) {
      renewSoon(from, to);
      move(from, to);
    }

    @UnitOfWork
    public void buyWithBonus(String from, String to, String friend) {
      reward(friend, 1);
      move(from, to);
    }

    public void reward(String friend, long cents) {
      self.sendReliably(accounts.child(friend), new Account.Credit(cents));
    }

    @UnitOfWork
    public void buyAndRecord(String from, String to) {
      recordSale(from);
      move(from, to);
    }

    public void recordSale(String buyer) {
      durable.fire(new Sold(buyer));
    }

    @UnitOfWork
    public void buyAndAnnounce(String from, String to) {
      announce(from);
      move(from, to);
    }

    public void announce(String text) {
      news.fire(text);
    }

    @UnitOfWork
    public void cancel(String from, String to) {
      move(from, to);
      subscriptions.delete(self.id());
    }

    @ReadOnly
    public int renewals() {
      return renewals;
    }

    private void move(String from, String to) {
      accounts.get(from).withdraw(10);
      accounts.get(to).deposit(10);
    }
  }

  @ApplicationScoped
  public static class Dashboard {
    private final List<String> sales = new CopyOnWriteArrayList<>();
    private final List<String> news = new CopyOnWriteArrayList<>();

    void onSale(@Observes @Durable Sold sold) {
      sales.add(sold.buyer());
    }

    void onNews(@Observes @ClusterWide String text) {
      news.add(text);
    }

    public List<String> sales() {
      return sales;
    }

    public List<String> news() {
      return news;
    }
  }

  private Subscription subscription;

  @BeforeEach
  void subscribe() {
    subscription = supervisor.entities(Subscription.class).get(payer);
  }

  @Test
  void a_reminder_begins_a_unit() throws Exception {
    inConflict(() -> {
      subscription.renewSoon(payer, payee);
      until(() -> subscription.renewals() > 0);
    });
    assertThat(subscription.renewals()).isOne();
    assertMoved(10);
  }

  @Test
  void a_repeated_unit_sets_a_reminder() throws Exception {
    inConflict(() -> subscription.begin(payer, payee));
    until(() -> subscription.renewals() > 0);
    assertMoved(20);
  }

  @Test
  void a_repeated_unit_sends_one_message() throws Exception {
    inConflict(() -> subscription.buyWithBonus(payer, payee, "friend"));
    subscription.reward("friend", 1_000); // It arrives after all earlier messages.
    until(() -> balanceOf("friend") > 1_000);
    assertThat(balanceOf("friend")).isEqualTo(1_101);
  }

  @Test
  void a_repeated_unit_fires_one_durable_event(Dashboard dashboard) throws Exception {
    inConflict(() -> subscription.buyAndRecord(payer, payee));
    subscription.recordSale("last");
    until(() -> dashboard.sales().contains("last"));
    assertThat(dashboard.sales()).containsExactly(payer, "last");
  }

  @Test
  void a_repeated_unit_fires_one_cluster_wide_event(Dashboard dashboard) throws Exception {
    inConflict(() -> subscription.buyAndAnnounce(payer, payee));
    subscription.announce("last");
    until(() -> dashboard.news().contains("last"));
    assertThat(dashboard.news()).containsExactly(payer, "last");
  }

  @Test
  void an_entity_deletes_itself_with_its_last_payment() throws Exception {
    inConflict(() -> subscription.cancel(payer, payee));
    assertThat(supervisor.entities(Subscription.class).ifExists(payer)).isEmpty();
    assertMoved(10);
  }

  @ApplicationScoped
  public static class Checkout {
    @Inject
    Event<Due> due;

    @UnitOfWork
    public void finish(String from, String to) {
      due.fire(new Due(from, to));
    }
  }

  @ApplicationScoped
  public static class Cashier {
    @Inject
    Entities<Account> accounts;

    void on(@Observes Due due) {
      accounts.get(due.from()).withdraw(10);
      accounts.get(due.to()).deposit(10);
    }
  }

  @Test
  void a_synchronous_observer_joins_the_unit(Checkout checkout) throws Exception {
    inConflict(() -> checkout.finish(payer, payee));
    assertMoved(10);
  }

  @Test
  void a_client_awaits_the_result_of_a_unit(Checkout checkout) throws Exception {
    CompletionStage<Long> changed = accounts
        .child(payer)
        .await(Account::balance, balance -> balance != 100, Deployment.PATIENCE);
    inConflict(() -> checkout.finish(payer, payee));
    assertThat(resultOf(changed.toCompletableFuture())).isEqualTo(90);
  }
}
