package io.supervised.engine.call;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.CallCycleException;
import io.supervised.Child;
import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.SerializationException;
import io.supervised.Supervisor;
import io.supervised.WrongTypeException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.testing.TestNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls between real nodes in one JVM, from the node of the child and from another one. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("proves:at-most-once")
class CallsTest {

  private final TestNodes nodes = new TestNodes("calls-test");
  private ClusterSupervisor host;
  private ClusterSupervisor other;

  @BeforeAll
  void start_two_nodes() {
    ClusterSupervisor a = start("a");
    ClusterSupervisor b = start("b");
    await()
        .atMost(SOON)
        .until(() -> a.whereIs("cart").isPresent() && b.whereIs("cart").isPresent());
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(a, b)));
    host = a.isMine("cart") ? a : b;
    other = a.isMine("cart") ? b : a;
    await().atMost(SOON).until(() -> host.localChildren().contains("cart"));
  }

  private ClusterSupervisor start(String name) {
    ClusterSupervisor[] itself = new ClusterSupervisor[1];
    SupervisedBean cart = BeanBuilder.from(
            SupervisedBean.of("cart", Cart.class, InstanceFactory.of(() -> new Cart(itself[0]))))
        .withPolicy(TestNodes.NEVER_CRASHES)
        .build();
    SupervisedBean peer = SupervisedBean.of(
        "peer", CallbackBean.class, InstanceFactory.of(() -> new CallbackBean(itself[0])));
    CallOptions few = new CallOptions(SOON, 5, 20_000, List.of());
    itself[0] = nodes.create(name, few, cart, peer);
    itself[0].start();
    return itself[0];
  }

  @AfterAll
  void stop_all() {
    nodes.close();
  }

  /** References to the child from its host and from the other node. */
  Stream<Child<Cart>> both() {
    return Stream.of(host, other).map(node -> node.child(Cart.class, "cart"));
  }

  @Test
  void a_result_comes_back_from_wherever_the_child_is() {
    both().forEach(cart -> {
      String joined = cart.call(c -> c.joined("a", 1, List.of(Optional.of("x"))));
      assertThat(joined).isEqualTo("a1[Optional[x]]");
      String nothing = cart.call(Cart::nothing);
      assertThat(nothing).isNull();
    });
  }

  @Test
  void nodes_call_the_same_instance() {
    both().forEach(cart -> cart.run(c -> c.add("apple")));
    both().forEach(cart -> {
      int apples = cart.call(c -> c.count("apple"));
      assertThat(apples).isEqualTo(2);
    });
  }

  @Test
  void a_cast_arrives_before_a_later_call() {
    both().forEach(cart -> {
      int before = cart.call(c -> c.count("pear"));
      cart.cast(c -> c.add("pear"));
      int after = cart.call(c -> c.count("pear"));
      assertThat(after).isEqualTo(before + 1);
    });
  }

  @Test
  void an_asynchronous_call_is_completed_later() {
    both()
        .forEach(cart -> assertThat(cart.callAsync(c -> c.count("nothing")))
            .succeedsWithin(SOON)
            .isEqualTo(0));
  }

  @Test
  void a_proxy_is_of_the_type_and_a_method_that_returns_a_stage_does_not_wait() {
    both().forEach(cart -> {
      Cart proxy = cart.proxy();
      proxy.ping();
      assertThat(proxy.later("x")).succeedsWithin(SOON).isEqualTo("x later");
      CompletionStage<String> stage = cart.call(c -> c.later("y"));
      assertThat(stage).succeedsWithin(SOON).isEqualTo("y later");
      cart.run(c -> c.later("z"));
      assertThat(proxy.toString()).isEqualTo("stub of cart");
    });
  }

  @Test
  void a_child_can_be_called_through_an_interface_of_its_bean() {
    Stream.of(host, other).forEach(node -> {
      Child<Counting> cart = node.child(Counting.class, "cart");
      int none = cart.call(c -> c.count("nothing"));
      assertThat(none).isZero();
      assertThat(cart.proxy().twice(3)).isEqualTo(6);
    });
  }

  @Test
  void an_exception_reaches_the_caller_with_its_cause_and_the_node_that_threw_it() {
    both()
        .forEach(cart -> assertThatThrownBy(() -> cart.run(Cart::fail))
            .isInstanceOf(Cart.SoldOutException.class)
            .hasMessage("no more")
            .hasRootCauseMessage("empty"));
    assertThatThrownBy(() -> other.child(Cart.class, "cart").run(Cart::fail))
        .hasStackTraceContaining("(node " + host.localNode() + ")");
  }

  @Test
  void an_undeclared_exception_of_the_application_keeps_its_type_on_every_node() {
    both()
        .forEach(cart -> assertThatThrownBy(() -> cart.run(Cart::throwUndeclared))
            .isInstanceOf(Cart.UndeclaredException.class));
  }

  @Test
  void values_are_copies_also_within_a_node() {
    both().forEach(cart -> {
      List<String> given = new ArrayList<>(List.of("a"));
      List<String> back = cart.call(c -> c.keep(given));
      given.add("b");
      back.add("c");
      assertThat(cart.call(Cart::kept)).containsExactly("a");
    });
  }

  @Test
  void an_unserializable_argument_is_reported_and_the_child_is_not_called() {
    both()
        .forEach(cart -> assertThatThrownBy(
                () -> cart.run(c -> c.take(new Object[] {new CountDownLatch(1)})))
            .isInstanceOf(SerializationException.class)
            .hasMessageContaining("java.util.concurrent.CountDownLatch"));
  }

  @Test
  void an_unserializable_result_is_reported() {
    both()
        .forEach(cart -> assertThatThrownBy(() -> cart.call(Cart::secret))
            .isInstanceOf(SerializationException.class)
            .hasMessageContaining("SUPV00186")
            .hasMessageContaining("java.lang.Thread"));
  }

  @Test
  void child_references_and_proxies_remain_usable_after_being_passed() {
    both().forEach(cart -> {
      Supervisor node = cart.equals(host.child(Cart.class, "cart")) ? host : other;
      Child<CallbackBean> child = node.child(CallbackBean.class, "peer");
      CallbackBean proxy = child.proxy();
      String names = cart.call(c -> c.names(List.of(child), proxy));
      assertThat(names).isEqualTo("child 'peer', stub of peer");
      assertThat(proxy.name()).isEqualTo("peer");
      Cart itself = cart.call(Cart::itself);
      assertThat(itself.count("nothing")).isZero();
    });
  }

  @Test
  void a_message_goes_to_the_most_specific_method() {
    both().forEach(cart -> {
      cart.send("text");
      cart.send(42);
      String received = cart.call(Cart::received);
      assertThat(received).isEqualTo("text text, number 42");
    });
  }

  @Test
  void a_message_that_no_method_takes_is_refused_at_once() {
    both()
        .forEach(cart -> assertThatThrownBy(() -> cart.send(List.of()))
            .isInstanceOf(IllegalArgumentException.class)
            .hasMessageContaining("SUPV00193")
            .hasMessageContaining("java.lang.String"));
  }

  @Test
  void a_call_to_an_unknown_name_fails() {
    Stream.of(host, other)
        .forEach(node -> assertThatThrownBy(
                () -> node.child(Cart.class, "card").call(Cart::nothing))
            .isInstanceOf(NoSuchChildException.class)
            .hasMessageContaining("'card'"));
  }

  @ParameterizedTest
  @NullAndEmptySource
  @ValueSource(strings = {"a\nb", "\u0000", "half of a smile \uD83D"})
  void an_invalid_child_name_is_refused_immediately(@Nullable String name) {
    assertThatThrownBy(() -> host.child(Cart.class, given(name)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("SUPV00028");
  }

  @SuppressWarnings("NullAway") // deliberately null
  private static String given(@Nullable String name) {
    return name;
  }

  @Test
  void a_call_through_the_wrong_type_is_refused() {
    Stream.of(host, other)
        .forEach(node -> assertThatThrownBy(
                () -> node.child(CallbackBean.class, "cart").call(p -> p.callBack("cart")))
            .isInstanceOf(WrongTypeException.class)
            .hasMessageContaining(Cart.class.getName()));
  }

  @Test
  void a_cycle_is_reported_immediately() {
    both()
        .forEach(cart -> assertThatThrownBy(() -> cart.call(c -> c.askPeer()))
            .isInstanceOf(CallCycleException.class)
            .hasMessageContaining("cart -> peer -> cart"));
  }

  @Test
  void a_call_before_the_start_did_not_run() {
    ClusterSupervisor idle = nodes.create("idle", CallOptions.defaults());
    assertThatThrownBy(() -> idle.child(Cart.class, "cart").call(Cart::nothing))
        .isInstanceOf(NotExecutedException.class)
        .hasMessageContaining("SUPV00027");
  }
}
