package io.supervised.junit;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.DeliveryPolicy;
import io.supervised.Entities;
import io.supervised.IdempotencyConflictException;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.testing.ReleasedBackup;
import io.supervised.event.Durable;
import io.supervised.event.EntityEnded;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The stored data of the releases that needs a container: the keys and events of an ordinary bean's units, and the last
 * states of entities. The names and fields of the nested classes are part of the data, and must not change.
 */
@Tag("nodes")
@Tag("gate")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {ReleasedShopTest.Basket.class, ReleasedShopTest.Shop.class},
    settings = {"supervised.admin.port=17770", ReleasedBackup.TOKEN_SETTING, "supervised.segments=4"
    })
class ReleasedShopTest {
  record Content(List<String> items) {}

  record Sold(String item) {}

  @SupervisedEntity(name = "basket")
  @DeliveryPolicy(backoff = "1h", maxBackoff = "1h")
  static class Basket {
    @Keep
    private List<String> items = new ArrayList<>();

    Content add(String item) {
      items.add(item);
      return new Content(items);
    }

    void addOnce(@IdempotencyKey String key, String item) {
      items.add(item);
    }
  }

  @ApplicationScoped
  static class Shop {
    private final List<Object> observed = new CopyOnWriteArrayList<>();

    @Inject
    Entities<Basket> baskets;

    @Inject
    @Durable
    Event<Sold> sales;

    @UnitOfWork
    public Content sell(@IdempotencyKey String key, String item) {
      Content content = baskets.get("open").add(item);
      sales.fire(new Sold(item));
      return content;
    }

    @UnitOfWork
    public void giveSamples(String campaign, List<String> ids) {
      ids.forEach(id -> baskets.get(id).addOnce(campaign, "sample"));
    }

    void onSale(@Observes @Durable Sold sold) {
      observe(sold);
    }

    void onEnd(@Observes @Durable EntityEnded ended) {
      baskets.lastState(ended, Content.class).ifPresent(this::observe);
    }

    private void observe(Object value) {
      if (ReleasedBackup.isWriting()) {
        throw new IllegalStateException("refused");
      }
      observed.add(value);
    }

    List<Object> observed() {
      return observed;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"0b7fe460", "b355b744", "adb286b6"})
  void a_stored_key_is_replayed_and_stored_events_arrive(String release, TestCluster cluster) {
    ReleasedBackup backup =
        new ReleasedBackup(cluster.node(0).get(ClusterSupervisor.class), release, "shop");
    Shop shop = cluster.node(0).get(Shop.class);
    Entities<Basket> baskets = cluster.node(0).supervisor().entities(Basket.class);
    if (ReleasedBackup.isWriting()) {
      shop.sell("key", "tea");
      baskets.get("deleted").add("milk");
      baskets.delete("deleted");
      baskets.get("replaced").add("rice");
      baskets.delete("replaced");
      baskets.get("replaced").add("salt");
      cluster.awaitDeliveries();
      backup.write();
      return;
    }

    backup.restore();

    assertThat(shop.sell("key", "tea")).isEqualTo(content("tea"));
    assertThatThrownBy(() -> shop.sell("key", "coffee"))
        .isInstanceOf(IdempotencyConflictException.class);
    backup.setAge(Duration.ofHours(2));
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(shop.observed())
            .containsExactlyInAnyOrder(new Sold("tea"), content("milk"), content("rice")));
    assertThat(baskets.read("open", Content.class)).contains(content("tea"));
    assertThat(baskets.read("replaced", Content.class)).contains(content("salt"));
    assertThat(baskets.ifExists("deleted")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"b355b744", "adb286b6"})
  void the_stored_checksum_of_a_passed_key_admits_only_the_whole_unit(
      String release, TestCluster cluster) {
    ReleasedBackup backup =
        new ReleasedBackup(cluster.node(0).get(ClusterSupervisor.class), release, "passed-keys");
    Shop shop = cluster.node(0).get(Shop.class);
    Entities<Basket> baskets = cluster.node(0).supervisor().entities(Basket.class);
    if (ReleasedBackup.isWriting()) {
      shop.giveSamples("spring", List.of("first", "second"));
      backup.write();
      return;
    }

    backup.restore();

    assertThatThrownBy(() -> shop.giveSamples("spring", List.of("first", "third")))
        .hasMessageStartingWith("SUPV08252");
    List<String> all = List.of("first", "second", "third");
    shop.giveSamples("spring", all);
    assertThat(all)
        .allSatisfy(id -> assertThat(baskets.read(id, Content.class)).contains(content("sample")));
  }

  private static Content content(String item) {
    return new Content(List.of(item));
  }
}
