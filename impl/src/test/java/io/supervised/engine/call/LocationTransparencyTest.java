package io.supervised.engine.call;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.supervised.ByReference;
import io.supervised.CallCycleException;
import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.ChildFailedException;
import io.supervised.NotExecutedException;
import io.supervised.Restart;
import io.supervised.SerializationException;
import io.supervised.Supervisor;
import io.supervised.WrongTypeException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.NodeLabels;
import io.supervised.engine.child.bean.RebalanceRule;
import io.supervised.engine.testing.TwoNodes;
import io.supervised.engine.testing.TwoNodes.CallRoute;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.opentest4j.TestAbortedException;

/** A call has the same outcome on the child's node, in the caller's thread or not, and from another node. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("proves:same-call")
@Tag("nodes")
@Tag("gate")
class LocationTransparencyTest {

  private static final CallOptions SMALL =
      new CallOptions(Duration.ofSeconds(5), 100, 20_000, List.of());

  private static final BeanPolicy SURVIVES_ABORT = new BeanPolicy(
      Restart.PERMANENT,
      BeanPolicy.DEFAULT.limit(),
      Optional.empty(),
      Set.of(TestAbortedException.class),
      Optional.empty(),
      RebalanceRule.WHEN_IDLE,
      Optional.empty(),
      NodeLabels.NONE);

  private final TwoNodes nodes = new TwoNodes(
      "alike-test",
      SMALL,
      node -> List.of(
          BeanBuilder.from(
                  TwoNodes.template(Shop.class, InstanceFactory.of(() -> new Shop(node.get()))))
              .withPolicy(SURVIVES_ABORT)
              .build(),
          TwoNodes.template(SameSignature.class, InstanceFactory.of(SameSignature::new)),
          TwoNodes.template(Looping.class, self -> Looping.create(node.get(), self))));

  @BeforeAll
  void start_children() {
    nodes.startChild(Shop.class, "shop");
    nodes.startChild(SameSignature.class, "desk");
  }

  @AfterAll
  void stop_all() {
    nodes.close();
  }

  // ---- beans

  record Unnamed(String text) {}

  /** Every second construction fails, so a copy cannot be read. */
  record Once(List<String> holder) {

    private static final AtomicInteger MADE = new AtomicInteger();

    Once {
      if (MADE.incrementAndGet() % 2 == 0) {
        throw new IllegalArgumentException("made already");
      }
    }
  }

  enum Hue {
    RED
  }

  interface Naming {
    String name();
  }

  static class Shop implements Naming {

    private final Supervisor node;

    Shop(Supervisor node) {
      this.node = node;
    }

    @Override
    public String name() {
      return "shop";
    }

    String take(Object anything) {
      return "taken";
    }

    @SuppressWarnings("ReferenceEquality")
    boolean areSame(List<String> one, List<String> other) {
      one.add("x");
      return one == other && other.size() == 1;
    }

    int sizes(byte[] one, byte[] other) {
      return one.length + other.length;
    }

    Object give(String what) {
      return switch (what) {
        case "record" -> new Unnamed("x");
        case "enum" -> Hue.RED;
        default -> "x".repeat(30_000);
      };
    }

    String abort() {
      throw new TestAbortedException("not today");
    }

    Once giveOnce() {
      return new Once(new ArrayList<>());
    }

    String fail() {
      throw new HoldingException(new Object[] {this});
    }

    String blow() {
      throw new UnserializableException();
    }

    @ByReference
    String blowByReference() {
      throw new UnserializableException();
    }

    Child<Naming> same(Child<Naming> child, Naming proxy) {
      return child;
    }

    boolean hasDeadline(Child<Naming> child, Child<Naming> expected) {
      return child.equals(expected);
    }

    Child<Naming> referenceFrom(String supervisor) {
      Supervisor owner = supervisor.isEmpty() ? node : ((ClusterSupervisor) node).named(supervisor);
      return owner.child(Naming.class, "shop");
    }
  }

  /** Has a method of the same signature as another bean. */
  static class SameSignature implements Naming {

    @Override
    public String name() {
      return "desk";
    }
  }

  /** An exception that holds an object of the child. */
  static class HoldingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final transient Object @Nullable [] held;

    HoldingException(Object[] held) {
      super("holding");
      this.held = held;
    }
  }

  /** Not serializable. */
  static class UnserializableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    @SuppressWarnings("serial") // deliberately not serializable
    final Object[] content = {new Object()};
  }

  /** Calls itself while it starts. */
  static class Looping {

    static volatile String outcome = "";

    static InstanceFactory.Instance create(Supervisor node, ChildContext self) throws Exception {
      outcome = String.valueOf(
          catchThrowable(() -> node.child(Looping.class, self.name()).call(Looping::ask)));
      return InstanceFactory.of(Looping::new).create(self);
    }

    String ask() {
      return "answer";
    }
  }

  private @Nullable Throwable failure(CallRoute route, Child.Call<Shop, ?, ?> call) {
    return catchThrowable(() -> route.ask(Shop.class, "shop", call));
  }

  // ---- identical behaviour

  @Test
  void a_child_of_another_bean_is_not_called_even_if_it_has_the_same_method() {
    for (CallRoute route : nodes.routes()) {
      assertThatThrownBy(() -> route.ask(Shop.class, "desk", Shop::name))
          .as(route.name())
          .isInstanceOf(WrongTypeException.class)
          .hasMessageContaining("SUPV00181")
          .hasMessageContaining(SameSignature.class.getName());
      assertThat(route.ask(Naming.class, "desk", Naming::name)).isEqualTo("desk");
    }
  }

  @Test
  void a_record_or_constant_that_no_signature_names_is_refused() {
    for (Object unnamed : List.of(new Unnamed("x"), Hue.RED, Optional.of(Hue.RED), Hue.class)) {
      for (CallRoute route : nodes.routes()) {
        assertThat(failure(route, shop -> shop.take(unnamed)))
            .as(route.name())
            .isInstanceOf(SerializationException.class)
            .hasMessageContaining("SUPV00335");
      }
    }
    for (String what : List.of("record", "enum")) {
      for (CallRoute route : nodes.routes()) {
        assertThat(failure(route, shop -> shop.give(what)))
            .as(route.name())
            .isInstanceOf(SerializationException.class)
            .hasMessageContaining("SUPV00186");
      }
    }
  }

  @Test
  void a_thread_that_is_interrupted_already_makes_no_call() {
    for (CallRoute route : nodes.routes()) {
      Child<Shop> shop = route.node().child(Shop.class, "shop");
      Thread.currentThread().interrupt();
      Throwable thrown = catchThrowable(() -> shop.call(Shop::name));
      assertThat(Thread.interrupted()).isTrue();
      assertThat(thrown)
          .as(route.name())
          .isInstanceOf(NotExecutedException.class)
          .hasMessageContaining("SUPV00183");
    }
  }

  @Test
  void an_unreadable_result_reports_that_the_method_ran() {
    for (CallRoute route : nodes.routes()) {
      assertThat(failure(route, Shop::giveOnce))
          .as(route.name())
          .isInstanceOf(SerializationException.class)
          .hasMessageContaining("ran");
    }
  }

  @Test
  void copied_arguments_preserve_shared_references() {
    for (CallRoute route : nodes.routes()) {
      List<String> both = new ArrayList<>();
      assertThat(route.ask(Shop.class, "shop", shop -> shop.areSame(both, both)))
          .as(route.name())
          .isEqualTo(true);
      assertThat(both).isEmpty();
    }
  }

  @Test
  void the_size_limit_covers_all_arguments_and_the_error_names_the_position() {
    byte[] large = new byte[15_000];
    for (CallRoute route : nodes.routes()) {
      assertThat(route.ask(Shop.class, "shop", shop -> shop.sizes(large, new byte[1])))
          .isEqualTo(15_001);
      assertThat(failure(route, shop -> shop.sizes(large, large.clone())))
          .as(route.name())
          .isInstanceOf(SerializationException.class)
          .hasMessageContaining("SUPV00332: argument 2 ");
    }
  }

  @Test
  void an_exception_is_a_copy() {
    for (CallRoute route : nodes.routes()) {
      Throwable thrown = failure(route, Shop::fail);
      assertThat(thrown)
          .as(route.name())
          .hasMessage("holding")
          .isInstanceOfSatisfying(
              HoldingException.class, copy -> assertThat(copy.held).isNull());
    }
  }

  @Test
  void an_application_exception_from_a_library_keeps_its_type() {
    for (CallRoute route : nodes.routes()) {
      assertThat(failure(route, Shop::abort))
          .as(route.name())
          .isExactlyInstanceOf(TestAbortedException.class)
          .hasMessage("not today");
    }
  }

  @Test
  void an_unserializable_exception_is_replaced_unless_it_is_passed_by_reference() {
    for (CallRoute route : nodes.routes()) {
      assertThat(failure(route, Shop::blow))
          .as(route.name())
          .isInstanceOfSatisfying(
              ChildFailedException.class,
              failed -> assertThat(failed.exceptionType())
                  .isEqualTo(UnserializableException.class.getName()));
      assertThat(failure(route, Shop::blowByReference))
          .as(route.name())
          .isInstanceOf(
              route.node() == nodes.host()
                  ? UnserializableException.class
                  : ChildFailedException.class);
    }
  }

  @Test
  void a_passed_child_reference_keeps_its_deadline() {
    for (CallRoute route : nodes.routes()) {
      Child<Naming> usual = route.node().child(Naming.class, "shop");
      Child<Naming> withDeadline = usual.within(Duration.ofSeconds(2));
      Naming proxy = usual.proxy();
      assertThat(route.ask(Shop.class, "shop", shop -> shop.same(withDeadline, proxy)))
          .as(route.name())
          .isEqualTo(withDeadline);
      assertThat(route.ask(Shop.class, "shop", shop -> shop.same(usual, proxy))).isEqualTo(usual);
      assertThat(
              route.ask(Shop.class, "shop", shop -> shop.hasDeadline(withDeadline, withDeadline)))
          .isEqualTo(true);
      assertThat(route.ask(Shop.class, "shop", shop -> shop.hasDeadline(withDeadline, usual)))
          .isEqualTo(false);
    }
  }

  @Test
  void a_passed_child_reference_keeps_the_deadline_of_its_named_supervisor() {
    for (CallRoute route : nodes.routes()) {
      assertThat(route.ask(Shop.class, "shop", shop -> shop.referenceFrom("orders")))
          .as(route.name())
          .isEqualTo(route.node().named("orders").child(Naming.class, "shop"));
      assertThat(route.ask(Shop.class, "shop", shop -> shop.referenceFrom("")))
          .isEqualTo(route.node().child(Naming.class, "shop"));
    }
  }

  @Test
  void the_longest_duration_is_a_valid_deadline() {
    Duration longest = Duration.ofSeconds(Long.MAX_VALUE);
    for (ClusterSupervisor node : nodes.both()) {
      Child<Naming> patient = node.child(Naming.class, "shop").within(longest);
      assertThat(patient.callAsync(Naming::name)).succeedsWithin(SOON).isEqualTo("shop");
      assertThat(patient.proxy().name()).isEqualTo("shop");
    }
  }

  @Test
  void a_call_of_a_starting_child_to_itself_fails_immediately() {
    nodes.startChild(Looping.class, "loop");
    assertThat(nodes.other().child(Looping.class, "loop").callAsync(Looping::ask))
        .succeedsWithin(SOON)
        .isEqualTo("answer");
    assertThat(Looping.outcome)
        .startsWith(CallCycleException.class.getName())
        .contains("loop -> loop");
  }

  @Test
  void the_set_of_local_children_is_unmodifiable() {
    assertThatThrownBy(() -> nodes.host().localChildren().clear())
        .isInstanceOf(UnsupportedOperationException.class);
  }
}
