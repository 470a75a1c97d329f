package io.supervised.tck.quarkus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quarkus.runtime.StartupEvent;
import io.quarkus.test.Mock;
import io.quarkus.test.junit.QuarkusMock;
import io.quarkus.test.junit.QuarkusTest;
import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.ChildName;
import io.supervised.ChildSpec;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.SupervisorName;
import io.supervised.cdi.quarkus.ScannedPoints;
import io.supervised.lock.FencedLocks;
import io.supervised.lock.Hold;
import jakarta.annotation.Priority;
import jakarta.decorator.Decorator;
import jakarta.decorator.Delegate;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Stereotype;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

@QuarkusTest
class InjectionTest {

  public interface Source<T> {
    T name();
  }

  @Supervised
  public static class Shop implements Source<String> {
    private final ChildContext context;

    @Inject
    Shop self;

    @Inject
    Stock stock;

    Shop(ChildContext context, Child<Stock> unused) {
      this.context = context;
    }

    @Override
    public String name() {
      return context.name();
    }

    String nameOf(Stock other) {
      return other.name();
    }
  }

  @Decorator
  @Priority(1)
  public static class Brackets implements Source<String> {
    @Inject
    @Delegate
    Source<String> delegate;

    @Override
    public String name() {
      return "[" + delegate.name() + "]";
    }
  }

  @Named("warehouse")
  @Supervised
  public static class Stock {
    @Inject
    ChildContext context;

    @Inject
    Shop shop;

    public String name() {
      return context.name();
    }
  }

  @Supervised(onDemand = true, names = "cart-.+")
  public static class Cart {
    @Inject
    ChildContext context;

    public String name() {
      return context.name();
    }
  }

  @Stereotype
  @Supervised
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Job {}

  @Job
  public static class NeverInjected {}

  @Supervised
  public static class Replaced {}

  @Mock
  public static class Replacement extends Replaced {}

  @Singleton
  public static class Starter {
    String answer;

    void start(@Observes StartupEvent event, @ChildName("cart-0") Cart cart) {
      answer = cart.name();
    }
  }

  @Inject
  Shop shop;

  @Inject
  Source<String> source;

  @Inject
  @Any
  Instance<Shop> shops;

  @Inject
  @Named("warehouse")
  Stock stock;

  @Inject
  Child<Stock> stockReference;

  @Inject
  @ChildName("cart-1")
  Child<Cart> cartReference;

  @Inject
  @ChildName("cart-2")
  Cart cart;

  @Inject
  Supervisor supervisor;

  @Inject
  @SupervisorName("billing")
  Supervisor billing;

  @Inject
  Starter starter;

  @Inject
  FencedLocks locks;

  @Inject
  ScannedPoints validated;

  @Test
  void fields_and_parameters_are_validated_at_the_start() {
    assertThat(validated.all())
        .extracting(point -> point.getMember().getName())
        .contains("billing", "cartReference", "start", Shop.class.getName());
  }

  @Test
  void class_interface_and_lookup_reach_the_child_through_one_decorator() {
    assertThat(List.of(shop.name(), source.name(), shops.get().name())).containsOnly("[shop]");
  }

  @Test
  void references_and_proxies_are_injected() {
    assertThat(stockReference.call(Stock::name)).isEqualTo("stock");
    assertThat(cartReference.call(Cart::name)).isEqualTo("cart-1");
    assertThat(cart.name()).isEqualTo("cart-2");
  }

  @Test
  void an_injected_bean_can_be_an_argument() {
    assertThat(shop.nameOf(stock)).isEqualTo("stock");
  }

  @Test
  void a_named_supervisor_has_its_own_children() {
    billing.startChild(ChildSpec.of(Cart.class).named("cart-3").build());
    assertThat(billing.find("cart-3")).isPresent();
    assertThat(supervisor.find("cart-3")).isEmpty();
  }

  @Test
  void a_bean_runs_without_being_injected_unless_an_alternative_replaces_it() {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> supervisor.localChildren().contains("neverInjected"));
    assertThat(supervisor.find("replaced")).isEmpty();
  }

  @Test
  void a_startup_observer_can_call_a_child() {
    assertThat(starter.answer).isEqualTo("cart-0");
  }

  @Test
  void a_lock_has_one_holder() throws InterruptedException {
    try (Hold hold = locks.tryLock("import", Duration.ZERO).orElseThrow()) {
      assertThat(locks.tryLock("import", Duration.ZERO)).isEmpty();
    }
  }

  @Test
  void a_test_can_mock_a_supervised_bean() {
    QuarkusMock.installMockForInstance(
        new Stock() {
          @Override
          public String name() {
            return "mock";
          }
        },
        stock);
    assertThat(stock.name()).isEqualTo("mock");
  }
}
