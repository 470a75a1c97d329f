package io.supervised.engine.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Deadline;
import io.supervised.Every;
import io.supervised.IdempotencyKey;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Run;
import io.supervised.Undeliverable;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.bean.TimedMethod;
import io.supervised.engine.child.commit.CallMode;
import io.supervised.engine.child.ledger.Receivers;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Annotations on generic interfaces and superclasses apply to the implementing method, and to no overload. */
public class InheritedAnnotationsTest {

  interface Means {}

  record Card() implements Means {}

  record Voucher() implements Means {}

  interface Payable<K, M> {
    @Deadline("7s")
    void pay(@IdempotencyKey K id, M means);

    @ReadOnly
    void quote(M[] means);
  }

  interface Shop<M extends Means> extends Payable<String, M> {}

  static class Till {
    public void pay(String id, Card card) {}
  }

  static class Order extends Till implements Shop<Card> {
    public void pay(String id, Voucher voucher) {}

    @Override
    public void quote(Card[] cards) {}

    public void quote(Voucher[] vouchers) {}
  }

  abstract static class AnyMeans<M extends Means> implements Shop<M> {
    @Override
    public void pay(String id, Means means) {}

    @Override
    public void quote(M[] means) {}
  }

  static class ByErasure extends AnyMeans<Card> {}

  private static CallPlan plan(Class<?> bean, Class<?> id, Class<?> means) throws Exception {
    return CallPlan.of(bean, bean, bean.getMethod("pay", id, means));
  }

  @Test
  void a_generic_declaration_applies_to_its_implementation_and_its_bridge() throws Exception {
    for (CallPlan plan : List.of(
        plan(Order.class, String.class, Card.class),
        plan(Order.class, Object.class, Object.class),
        plan(ByErasure.class, String.class, Means.class))) {
      assertThat(plan.keyParameter()).isZero();
      assertThat(plan.deadline()).isEqualTo(Duration.ofSeconds(7));
    }
    assertThat(CallMode.of(Order.class, Order.class.getMethod("quote", Card[].class))
            .readOnly())
        .isTrue();
    assertThat(CallRules.definitionErrors(Order.class)).isEmpty();
  }

  @Test
  void a_generic_declaration_does_not_apply_to_an_overload() throws Exception {
    assertThat(plan(Order.class, String.class, Voucher.class).keyParameter())
        .isEqualTo(KeyParameters.NONE);
    assertThat(CallMode.of(Order.class, Order.class.getMethod("quote", Voucher[].class))
            .readOnly())
        .isFalse();
  }

  interface Wallet<M> {
    void charge(String account, M means);
  }

  static class Keyed implements Wallet<Card> {
    @Override
    public void charge(@IdempotencyKey String account, Card card) {}

    public void charge(String account, Voucher voucher) {}
  }

  @Test
  void the_annotation_of_a_class_applies_to_a_call_through_its_generic_interface()
      throws Exception {
    assertThat(CallPlan.of(
                Wallet.class,
                Keyed.class,
                Wallet.class.getMethod("charge", String.class, Object.class))
            .keyParameter())
        .isZero();
  }

  interface Handling<C> {
    @Receive
    void handle(C command);
  }

  static class Overloaded implements Handling<Card> {
    @Override
    public void handle(Card card) {}

    public void handle(Voucher voucher) {}
  }

  abstract static class Base<C> {
    @Receive
    public void on(C command) {}

    @Undeliverable
    public void returned(C command, Throwable cause) {}
  }

  static class Derived extends Base<Card> {}

  /** Inherits its handlers through bridges, because its superclass is not public. */
  public static class Visible extends Base<Card> {}

  @Test
  void a_generic_handler_accepts_only_its_type_argument() {
    for (Receivers receivers : List.of(
        Receivers.of(Overloaded.class),
        Receivers.of(Derived.class),
        Receivers.of(Visible.class),
        Receivers.ofUndeliverable(Derived.class))) {
      assertThat(receivers.find(new Card()).getParameterTypes()[0]).isAssignableFrom(Card.class);
      assertThatThrownBy(() -> receivers.find(new Voucher())).hasMessageContaining("SUPV00193");
    }
  }

  static class Special extends Base<Card> {
    @Receive
    void card(Card card) {}
  }

  @Test
  void a_handler_that_names_a_class_precedes_a_generic_one() {
    assertThat(Receivers.of(Special.class).find(new Card()).getName()).isEqualTo("card");
    assertThat(CallRules.definitionErrors(Special.class)).isEmpty();
  }

  static class TwoHandlers extends Overloaded {
    @Receive
    void card(Card card) {}
  }

  interface First {
    void move(@IdempotencyKey String from, String to);
  }

  interface Second {
    void move(String from, @IdempotencyKey String to);
  }

  static class TwoKeys implements First, Second {
    @Override
    public void move(String from, String to) {}
  }

  static class Decided implements First, Second {
    @Override
    public void move(@IdempotencyKey String from, String to) {}
  }

  abstract static class UnusableKey implements Payable<Card, Card> {}

  @Test
  void what_stays_ambiguous_is_a_definition_error() {
    assertThat(CallRules.definitionErrors(TwoHandlers.class))
        .singleElement()
        .asString()
        .contains("@Receive", "Card");
    for (Class<?> bean : List.of(TwoKeys.class, UnusableKey.class)) {
      assertThat(CallRules.definitionErrors(bean))
          .singleElement()
          .asString()
          .contains("@IdempotencyKey");
    }
    assertThat(CallRules.definitionErrors(Decided.class)).isEmpty();
  }

  interface Job {
    @Run
    void work();

    @Every("1s")
    default void poll() {}

    @Every("2s")
    void refresh();
  }

  abstract static class Worker {
    @Every("3s")
    abstract void sweep();

    @Every("4s")
    public void inherited() {}

    @Every("5s")
    void replaced() {}
  }

  /** Inherits a timer through a bridge. */
  public static class Importer extends Worker implements Job {
    @Override
    public void work() {}

    @Every("6s")
    @Override
    public void refresh() {}

    @Override
    void sweep() {}

    @Override
    void replaced() {}
  }

  @Test
  void timers_and_loops_are_found_on_interfaces_and_abstract_methods() {
    SupervisedBean bean =
        SupervisedBean.of("importer", Importer.class, InstanceFactory.of(Importer::new));

    assertThat(bean.timers())
        .map(TimedMethod::period)
        .map(Duration::toSeconds)
        .containsExactlyInAnyOrder(1L, 3L, 4L, 6L);
    assertThat(bean.workLoop().orElseThrow().getName()).isEqualTo("work");
  }
}
