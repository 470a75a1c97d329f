package io.supervised.engine.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.ByReference;
import io.supervised.Child;
import io.supervised.Receive;
import io.supervised.SerializationException;
import io.supervised.Supervisor;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.testing.TestTimeouts;
import io.supervised.engine.testing.TwoNodes;
import io.supervised.engine.testing.TwoNodes.CallRoute;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/** Value passing and method selection for calls and messages, local and remote. */
@TestInstance(Lifecycle.PER_CLASS)
class CallContractTest {

  private final TwoNodes nodes = new TwoNodes(
      "contract-test",
      new CallOptions(TestTimeouts.SOON, 5, 20_000, List.of()),
      node -> List.of(
          TwoNodes.template(Desk.class, InstanceFactory.of(Desk::new)),
          TwoNodes.template(Shared.class, InstanceFactory.of(Shared::new)),
          TwoNodes.template(Clerk.class, InstanceFactory.of(() -> new Clerk(node.get())))));

  @BeforeAll
  void start_children() {
    nodes.startChild(Desk.class, "desk");
    nodes.startChild(Shared.class, "shared");
    nodes.startChild(Clerk.class, "clerk");
  }

  @AfterAll
  void stop_all() {
    nodes.close();
  }

  // ---- the value of a lambda

  @Test
  void a_lambda_that_processes_the_result_is_refused_before_its_call_is_sent() {
    Child<Desk> desk = nodes.other().child(Desk.class, "desk");
    desk.run(child -> child.number(1));
    for (CallRoute route : nodes.routes()) {
      assertThatThrownBy(() ->
              route.ask(Desk.class, "desk", child -> child.received() == null ? null : "some"))
          .hasMessageStartingWith("SUPV00136");
    }
    assertThat(desk.call(Desk::received)).containsExactly("int 1");
  }

  @Test
  void a_lambda_that_ignores_the_result_has_its_own_value_once_the_call_has_run() {
    for (CallRoute route : nodes.routes()) {
      assertThat(route.ask(Desk.class, "desk", child -> {
            child.number(2);
            return "done";
          }))
          .isEqualTo("done");
      assertThat(route.ask(Desk.class, "desk", Desk::received)).isEqualTo(List.of("int 2"));
    }
  }

  // ---- by reference

  interface Sharing {

    @ByReference
    boolean isSame(Object[] other);

    Object[] last();
  }

  /** Annotated on one method by its interface. */
  static class Desk implements Sharing, Comparator<String> {

    private static final Object[] THING = {new Object()};
    private final List<String> received = new ArrayList<>();

    @Override
    @SuppressWarnings("ReferenceEquality")
    public boolean isSame(Object[] other) {
      return other == THING;
    }

    @Override
    public Object[] last() {
      return THING;
    }

    @ByReference
    Object[] lastByReference() {
      return THING;
    }

    String large() {
      return "x".repeat(30_000);
    }

    @Override
    public int compare(String one, String other) {
      return one.compareTo(other) > 0 ? 1 : -1;
    }

    @Receive
    void number(int number) {
      received.add("int " + number);
    }

    @Receive
    void text(CharSequence text) {
      received.add("text " + text);
    }

    List<String> received() {
      List<String> all = List.copyOf(received);
      received.clear();
      return all;
    }
  }

  /** Annotated as a whole. */
  @ByReference
  static class Shared {
    @SuppressWarnings("ReferenceEquality")
    boolean isSame(Object[] other) {
      return other == Desk.THING;
    }
  }

  @Test
  void values_passed_by_reference_are_shared_within_the_node_and_need_not_be_serializable() {
    for (CallRoute route : nodes.routes()) {
      for (Child.Call<CallRoute, @Nullable Object, RuntimeException> call : sharing()) {
        if (route.node() == nodes.host()) {
          assertThat(call.on(route)).as(route.name()).isEqualTo(true);
        } else {
          assertThatThrownBy(() -> call.on(route))
              .isInstanceOf(SerializationException.class)
              .hasMessageContaining("java.lang.Object");
        }
      }
      assertThatThrownBy(() -> route.ask(Desk.class, "desk", Desk::last))
          .as(route.name())
          .isInstanceOf(SerializationException.class);
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private static List<Child.Call<CallRoute, @Nullable Object, RuntimeException>> sharing() {
    return List.of(
        route -> route.ask(Desk.class, "desk", desk -> desk.isSame(Desk.THING)),
        route -> route.ask(Sharing.class, "desk", desk -> desk.isSame(Desk.THING)),
        route -> route.ask(Desk.class, "desk", Desk::lastByReference) == Desk.THING,
        route -> route.ask(Shared.class, "shared", shared -> shared.isSame(Desk.THING)));
  }

  @Test
  void an_oversized_result_is_reported_to_a_remote_caller() {
    assertThatThrownBy(() -> nodes.other().child(Desk.class, "desk").call(Desk::large))
        .isInstanceOf(SerializationException.class)
        .hasMessageContaining("SUPV00186")
        .hasMessageContaining("supervised.call.max-bytes");
  }

  // ---- messages and lambdas

  /** Counts its calls, and knows a desk of another supervisor. */
  static class Clerk {

    private static final AtomicInteger CALLS = new AtomicInteger();
    private final Supervisor node;

    Clerk(Supervisor node) {
      this.node = node;
    }

    int count() {
      return CALLS.incrementAndGet();
    }

    Sharing deskOfOrders() {
      return ((ClusterSupervisor) node)
          .named("orders")
          .child(Sharing.class, "desk")
          .proxy();
    }

    boolean isStub(Sharing ofInterface, Desk ofClass) {
      return ofInterface.toString().equals("stub of orders:desk")
          && ofClass.toString().equals("stub of orders:desk");
    }
  }

  @Test
  void a_message_finds_its_method_also_by_an_interface_and_for_a_primitive() {
    for (ClusterSupervisor node : nodes.both()) {
      Child<Desk> desk = node.child(Desk.class, "desk");
      desk.send(5);
      desk.send("abc");
      List<String> received = desk.call(Desk::received);
      assertThat(received).containsExactly("int 5", "text abc");
      assertThatThrownBy(() -> desk.send(none()))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("SUPV00194");
      assertThatThrownBy(() -> node.child(Sharing.class, "desk").send("abc"))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("SUPV00193");
    }
  }

  @SuppressWarnings({"NullAway", "TypeParameterUnusedInFormals"}) // deliberately null
  private static <T> T none() {
    return null;
  }

  @Test
  void a_lambda_makes_exactly_one_call() {
    for (CallRoute route : nodes.routes()) {
      assertThatThrownBy(() -> route.ask(Desk.class, "desk", desk -> "none"))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("SUPV00134");
      assertThatThrownBy(
              () -> route.ask(Clerk.class, "clerk", clerk -> clerk.count() + clerk.count()))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("SUPV00135");
    }
    assertThat(Clerk.CALLS).hasValue(0);
  }

  @Test
  @SuppressWarnings({"unchecked", "rawtypes"}) // calls the bridge method
  void a_bridge_method_resolves_to_its_target() {
    for (CallRoute route : nodes.routes()) {
      assertThat(route.ask(Comparator.class, "desk", desk -> desk.compare("b", "a")))
          .isEqualTo(1);
      assertThat(route.ask(Desk.class, "desk", desk -> ((Comparator) desk).compare("a", "b")))
          .isEqualTo(-1);
    }
  }

  @Test
  void stubs_of_a_named_supervisor_can_be_passed_in_calls() {
    for (CallRoute route : nodes.routes()) {
      Child<Desk> desk = route.node().named("orders").child(Desk.class, "desk");
      Sharing byInterface =
          route.node().named("orders").child(Sharing.class, "desk").proxy();
      assertThat(route.ask(Clerk.class, "clerk", clerk -> clerk.isStub(byInterface, desk.proxy())))
          .as(route.name())
          .isEqualTo(true);
      assertThat(route.ask(Clerk.class, "clerk", Clerk::deskOfOrders))
          .hasToString("stub of orders:desk");
    }
  }
}
