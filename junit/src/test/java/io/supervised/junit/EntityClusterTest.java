package io.supervised.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.ChildContext;
import io.supervised.DeliveryPolicy;
import io.supervised.Entities;
import io.supervised.IdPage;
import io.supervised.Keep;
import io.supervised.NoSuchChildException;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import jakarta.annotation.PostConstruct;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@SupervisedCluster(
    discovery = false,
    beans = EntityClusterTest.Account.class,
    settings = "supervised.segments=16")
class EntityClusterTest {
  private static final AtomicInteger ACTIVATIONS = new AtomicInteger();

  @SupervisedEntity(expireAfter = "30d")
  @DeliveryPolicy(maxAttempts = 1)
  static class Account {
    @Inject
    ChildContext self;

    @Inject
    Entities<Account> accounts;

    @Keep
    private int balance;

    @PostConstruct
    void activated() {
      ACTIVATIONS.incrementAndGet();
    }

    int add(int amount) {
      return balance += amount;
    }

    void addLater(Duration delay) {
      self.remind("later", delay, 1);
    }

    void transfer(String to, int amount) {
      self.sendReliably(accounts.child(to), amount);
    }

    @Receive
    void credit(Integer amount) {
      if (amount < 0) {
        throw new IllegalArgumentException("negative");
      }
      balance += amount;
    }
  }

  private static Entities<Account> accounts(TestNode node) {
    return node.supervisor().entities(Account.class);
  }

  @Test
  void entities_are_listed_and_expire_across_passivation_moves_and_failover(TestCluster cluster) {
    Entities<Account> accounts = accounts(cluster.node(0));
    List<String> ids = IntStream.range(0, 40).mapToObj(Integer::toString).toList();
    ids.forEach(id -> accounts.get(id).add(1));
    cluster.node(0).supervisor().move(accounts.child(1).name(), "node-1");
    cluster.node(0).supervisor().move(accounts.child(1).name(), "node-2");
    accounts.get(2).addLater(Duration.ofDays(40));
    accounts.get(3).transfer("4", -1);
    cluster.elapse(Duration.ofDays(1));
    assertThat(cluster.node(0).supervisor().countChildren()).isZero();
    accounts.get(5).add(1);
    IdPage first = accounts.ids(null, 25);

    cluster.node(2).kill();

    List<String> listed = new ArrayList<>(first.ids());
    listed.addAll(accounts(cluster.node(1)).ids(first.next().orElseThrow(), 25).ids());
    assertThat(listed).containsExactlyInAnyOrderElementsOf(ids);
    cluster.elapse(Duration.ofDays(29).minusMinutes(1));
    int activations = ACTIVATIONS.get();
    assertThat(accounts.count()).isEqualTo(40);
    assertThat(ids).allMatch(id -> accounts.ifExists(id).isPresent());

    cluster.elapse(Duration.ofMinutes(2));
    assertThat(accounts.ids())
        .as("a reminder, a parked message and a later call")
        .containsExactlyInAnyOrder("2", "3", "5");
    assertThat(ACTIVATIONS).hasValue(activations);
    assertThat(accounts.get(6).add(0)).isZero();

    cluster.elapse(Duration.ofDays(39));
    assertThat(accounts.ids()).containsExactlyInAnyOrder("2", "3");
    cluster.elapse(Duration.ofDays(2));
    assertThat(accounts.ids()).containsExactly("3");
  }

  @Test
  void a_deleted_entity_is_recreated_only_by_an_ordinary_call_or_message(TestCluster cluster) {
    Entities<Account> accounts = accounts(cluster.node(0));
    accounts.child("a").withIdempotencyKey("key").run(account -> account.add(5));
    accounts.child("a").withIdempotencyKey("key").run(account -> account.add(5));
    List<Account> proxies = cluster.nodes().stream()
        .map(node -> accounts(node).ifExists("a").orElseThrow())
        .toList();
    for (Account proxy : proxies) {
      cluster.elapse(Duration.ofHours(1));
      assertThat(proxy.add(0)).isEqualTo(5);
    }

    List<CompletableFuture<Void>> callers = proxies.stream()
        .map(proxy -> CompletableFuture.runAsync(
            () -> assertThatThrownBy(
                    () -> IntStream.range(0, 100_000).forEach(call -> proxy.add(0)))
                .isInstanceOf(NoSuchChildException.class),
            task -> new Thread(task).start()))
        .toList();
    assertThat(accounts.delete("a")).isTrue();
    callers.forEach(CompletableFuture::join);
    assertThat(accounts.count()).isZero();

    accounts.get("b").transfer("a", 2);
    cluster.awaitDeliveries();
    int balance = accounts.child("a").withIdempotencyKey("key").call(account -> account.add(5));
    assertThat(balance).isEqualTo(7);
  }
}
