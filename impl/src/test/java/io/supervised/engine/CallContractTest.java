package io.supervised.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.ByReference;
import io.supervised.Child;
import io.supervised.Receive;
import io.supervised.SerializationException;
import io.supervised.Supervisor;
import io.supervised.engine.TwoNodes.Way;
import io.supervised.engine.bean.InstanceFactory;
import io.supervised.engine.call.CallOptions;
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

/** What is passed in calls and messages, by which method, on the child's node and on another one. */
@TestInstance(Lifecycle.PER_CLASS)
class CallContractTest {

  private final TwoNodes nodes = new TwoNodes(
      "contract-test",
      new CallOptions(Patience.SOON, 5, 20_000, List.of()),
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
    for (Way way : nodes.ways()) {
      assertThatThrownBy(
              () -> way.ask(Desk.class, "desk", child -> child.received() == null ? null : "some"))
          .hasMessageStartingWith("SUPV00136");
    }
    assertThat(desk.call(Desk::received)).containsExactly("int 1");
  }

  @Test
  void a_lambda_that_ignores_the_result_has_its_own_value_once_the_call_has_run() {
    for (Way way : nodes.ways()) {
      assertThat(way.ask(Desk.class, "desk", child -> {
            child.number(2);
            return "done";
          }))
          .isEqualTo("done");
      assertThat(way.ask(Desk.class, "desk", Desk::received)).isEqualTo(List.of("int 2"));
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
    boolean isSame(Object[] other) {
      return other == Desk.THING;
    }
  }

  @Test
  void what_is_passed_by_reference_is_shared_within_the_node_and_needs_not_be_serializable() {
    for (Way way : nodes.ways()) {
      for (Child.Call<Way, @Nullable Object, RuntimeException> call : sharing()) {
        if (way.node() == nodes.host()) {
          assertThat(call.on(way)).as(way.name()).isEqualTo(true);
        } else {
          assertThatThrownBy(() -> call.on(way))
              .isInstanceOf(SerializationException.class)
              .hasMessageContaining("java.lang.Object");
        }
      }
      assertThatThrownBy(() -> way.ask(Desk.class, "desk", Desk::last))
          .as(way.name())
          .isInstanceOf(SerializationException.class);
    }
  }

  private static List<Child.Call<Way, @Nullable Object, RuntimeException>> sharing() {
    return List.of(
        way -> way.ask(Desk.class, "desk", desk -> desk.isSame(Desk.THING)),
        way -> way.ask(Sharing.class, "desk", desk -> desk.isSame(Desk.THING)),
        way -> way.ask(Desk.class, "desk", Desk::lastByReference) == Desk.THING,
        way -> way.ask(Shared.class, "shared", shared -> shared.isSame(Desk.THING)));
  }

  @Test
  void a_result_that_is_too_large_is_told_by_another_node() {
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

  @SuppressWarnings({"NullAway", "TypeParameterUnusedInFormals"}) // that is the case
  private static <T> T none() {
    return null;
  }

  @Test
  void a_lambda_makes_exactly_one_call() {
    for (Way way : nodes.ways()) {
      assertThatThrownBy(() -> way.ask(Desk.class, "desk", desk -> "none"))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("SUPV00134");
      assertThatThrownBy(
              () -> way.ask(Clerk.class, "clerk", clerk -> clerk.count() + clerk.count()))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("SUPV00135");
    }
    assertThat(Clerk.CALLS).hasValue(0);
  }

  @Test
  @SuppressWarnings({"unchecked", "rawtypes"}) // by the bridge that stands for the method
  void a_bridge_leads_to_the_method_that_it_stands_for() {
    for (Way way : nodes.ways()) {
      assertThat(way.ask(Comparator.class, "desk", desk -> desk.compare("b", "a")))
          .isEqualTo(1);
      assertThat(way.ask(Desk.class, "desk", desk -> ((Comparator) desk).compare("a", "b")))
          .isEqualTo(-1);
    }
  }

  @Test
  void stubs_of_a_named_supervisor_travel() {
    for (Way way : nodes.ways()) {
      Child<Desk> desk = way.node().named("orders").child(Desk.class, "desk");
      Sharing byInterface =
          way.node().named("orders").child(Sharing.class, "desk").proxy();
      assertThat(way.ask(Clerk.class, "clerk", clerk -> clerk.isStub(byInterface, desk.proxy())))
          .as(way.name())
          .isEqualTo(true);
      assertThat(way.ask(Clerk.class, "clerk", Clerk::deskOfOrders))
          .hasToString("stub of orders:desk");
    }
  }
}
