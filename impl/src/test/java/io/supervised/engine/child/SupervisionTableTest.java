package io.supervised.engine.child;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.ChildInfo;
import io.supervised.ChildSpec;
import io.supervised.ChildState;
import io.supervised.Restart;
import io.supervised.Token;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.child.SupervisionTable.Row;
import io.supervised.engine.testing.TestNodes;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Carries out each row of the table in docs/guides/supervision.md, with a child of each type on node b of two. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("proves:crashes")
@Tag("nodes")
class SupervisionTableTest {

  private final TestNodes nodes = new TestNodes("table-test");
  private final Map<Restart, Token> before = new EnumMap<>(Restart.class);
  private final ClusterSupervisor a = nodes.start("a", FailingBean.BEAN);
  private ClusterSupervisor b = nodes.start("b", FailingBean.BEAN);
  private boolean gone;
  private int round;

  static Stream<Row> rows() {
    return SupervisionTable.rows();
  }

  @BeforeEach
  void start_a_child_of_each_type_on_b() {
    round++;
    if (gone) {
      b = nodes.start("b", FailingBean.BEAN);
      gone = false;
    }
    await().atMost(SOON).until(() -> a.nodes().size() == 2);
    for (Restart type : Restart.values()) {
      a.startChild(ChildSpec.of(FailingBean.class)
          .named(name(type))
          .restart(type)
          .onNode("b")
          .build());
      await()
          .atMost(SOON)
          .until(() -> found(type).filter(child -> runsOn(child, "b")).isPresent());
      before.put(type, found(type).orElseThrow().token());
    }
  }

  @AfterAll
  void stop_all() {
    nodes.close();
  }

  @ParameterizedTest
  @MethodSource("rows")
  void each_event_has_the_documented_outcome(Row row) {
    trigger(row.event());
    row.outcomes()
        .forEach((type, outcome) -> await()
            .atMost(SOON)
            .untilAsserted(() ->
                assertThat(outcomeOf(type)).as("%s: %s", row.event(), type).isEqualTo(outcome)));
  }

  private void trigger(String event) {
    switch (event) {
      case "work loop returns" ->
        each(type -> child(type).call(child -> {
          child.endLoop(true);
          return 0;
        }));
      case "work loop throws" ->
        each(type -> child(type).call(child -> {
          child.endLoop(false);
          return 0;
        }));
      case "method crashes" -> each(this::crash);
      case "application exception" -> each(this::answer);
      case "constructor throws" -> each(this::failToStart);
      case "restart limit exceeded" -> each(this::crashTooOften);
      case "restartChild" -> each(type -> a.restartChild(name(type)));
      case "restartChild after giving up" -> each(this::giveUpAndRestart);
      case "terminateChild" -> each(type -> a.terminateChild(name(type)));
      case "node leaves" -> leave();
      case "node dies" -> die();
      case "node leaves during backoff" -> {
        each(this::crash);
        leave();
      }
      case "node dies during backoff" -> {
        each(this::crash);
        die();
      }
      case "node leaves after giving up" -> {
        each(this::crashTooOften);
        leave();
      }
      case "node dies after giving up" -> {
        each(this::crashTooOften);
        die();
      }
      default ->
        throw new AssertionError("the documentation has a row that is not tested: " + event);
    }
  }

  private void leave() {
    b.close();
    gone = true;
  }

  private void die() {
    FaultInjection.crash(b);
    gone = true;
  }

  private interface Action {
    void applyTo(Restart type);
  }

  private static void each(Action action) {
    for (Restart type : Restart.values()) {
      action.applyTo(type);
    }
  }

  private void crash(Restart type) {
    assertThatThrownBy(() -> child(type).call(child -> {
          child.crash();
          return 0;
        }))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("sick");
  }

  private void answer(Restart type) {
    assertThatThrownBy(() -> child(type).call(child -> {
          child.throwApplicationException();
          return 0;
        }))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(child(type).call(FailingBean::token))
        .isEqualTo(requireNonNull(before.get(type)).toString());
  }

  /** The next construction fails and the one after it succeeds; the outcome of the second exit is what counts. */
  private void failToStart(Restart type) {
    FailingBean.failNextStart(name(type));
    a.restartChild(name(type));
  }

  private void crashTooOften(Restart type) {
    crash(type);
    for (int again = 0; again < 3 && type != Restart.TEMPORARY; again++) {
      crash(type); // waits until it runs again
    }
    String outcome = type == Restart.TEMPORARY ? "terminated" : "given up";
    await().atMost(SOON).until(() -> outcomeOf(type).equals(outcome));
  }

  private void giveUpAndRestart(Restart type) {
    crashTooOften(type);
    if (type != Restart.TEMPORARY) {
      a.restartChild(name(type));
    }
  }

  private String outcomeOf(Restart type) {
    Optional<ChildInfo> child = found(type);
    if (child.isEmpty()) {
      return "terminated";
    } else if (child.get().state() == ChildState.GIVEN_UP) {
      return "given up";
    } else if (child.get().state() != ChildState.ACTIVE) {
      return "yet to be seen: " + child.get();
    } else if (child.get().token().equals(before.get(type))) {
      return "continues";
    }
    return runsOn(child.get(), "b") ? "restarted" : "moved";
  }

  private static boolean runsOn(ChildInfo child, String node) {
    return child.state() == ChildState.ACTIVE && child.node().name().equals(node);
  }

  private Optional<ChildInfo> found(Restart type) {
    return a.find(name(type));
  }

  private Child<FailingBean> child(Restart type) {
    return a.child(FailingBean.class, name(type));
  }

  private String name(Restart type) {
    return "patient-" + round + "-" + type;
  }
}
