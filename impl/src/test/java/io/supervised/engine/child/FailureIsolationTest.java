package io.supervised.engine.child;

import static io.supervised.engine.testing.TestTimeouts.LONG_LEASE;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.ChildInfo;
import io.supervised.ChildSpec;
import io.supervised.ChildState;
import io.supervised.GivenUpException;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.StartResult.Started;
import io.supervised.Supervised;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.executor.ThreadKind;
import io.supervised.engine.child.mailbox.StuckCallLimits;
import io.supervised.engine.node.event.SupervisorEvent;
import io.supervised.engine.node.event.SupervisorEvent.ChildCrashed;
import io.supervised.engine.node.event.SupervisorEvent.ChildGivenUp;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.options.SupervisionOptions;
import io.supervised.engine.segment.RestartBackoff;
import io.supervised.engine.testing.TestNodes;
import io.supervised.event.CrashEvent;
import io.supervised.event.GivenUpEvent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/** Children that fail in the worst ways, on one node with a healthy child that is called throughout. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("proves:crashes")
@Tag("nodes")
class FailureIsolationTest {

  private static final int MANY = 2_000;

  private final TestNodes nodes = new TestNodes("poison-test");
  private final FailureRecorder recorder = new FailureRecorder();
  private final ClusterSupervisor node = start();
  private final Child<Faulty> healthy = child("well");

  private ClusterSupervisor start() {
    SupervisedBean bean = BeanBuilder.from(new SupervisedBean(
            "sick",
            Faulty.class,
            1,
            false,
            false,
            self -> InstanceFactory.of(() -> new Faulty(self)).create(self)))
        .withPolicy(TestNodes.THREE_RESTARTS)
        .build();
    StuckCallLimits shortLimits = new StuckCallLimits(
        Optional.of(Duration.ofMillis(300)), Optional.of(Duration.ofMillis(600)));
    ClusterSupervisor made = new ClusterSupervisor(
        Configuration.defaults()
            .with(LONG_LEASE)
            .in(nodes.options())
            .with(new SupervisionOptions(
                RestartBackoff.DEFAULT,
                shortLimits,
                ThreadKind.AUTO,
                Optional.empty(),
                SupervisionOptions.DEFAULT_MAX_STATE,
                SupervisionOptions.DEFAULT_REMEMBER_ENDED,
                SupervisionOptions.DEFAULT_MEMORY_LIMIT))
            .named("a"),
        List.of(bean),
        Subscriptions.NONE,
        recorder,
        FailureIsolationTest.class.getClassLoader());
    nodes.register(made);
    made.start();
    return made;
  }

  private Child<Faulty> child(String name, Object... arguments) {
    ChildSpec.Builder<Faulty> spec = ChildSpec.of(Faulty.class).named(name);
    for (Object argument : arguments) {
      spec.argument(argument);
    }
    return node.startChild(spec.build());
  }

  @AfterEach
  void the_healthy_child_was_not_disturbed() {
    assertThat(healthy.call(Faulty::count)).isPositive();
    assertThat(node.find("well")).map(ChildInfo::restarts).contains(0L);
  }

  @AfterAll
  void stop_all() {
    nodes.close();
  }

  @Test
  void an_endless_loop_costs_its_caller_the_deadline_and_its_child_a_restart() {
    Child<Faulty> endless = child("endless");
    assertThatThrownBy(() -> endless
            .within(Duration.ofMillis(200))
            .callAsync(Faulty::spin)
            .toCompletableFuture()
            .join())
        .hasCauseInstanceOf(OutcomeUnknownException.class);
    try {
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(endless.call(Faulty::count)).isEqualTo(1));
      await() // the child answers before the grid has its report
          .atMost(SOON)
          .untilAsserted(() -> assertThat(node.find("endless"))
              .flatMap(ChildInfo::reason)
              .hasValueSatisfying(reason -> assertThat(reason).contains("stuck")));
    } finally {
      Faulty.released = true;
    }
  }

  @Test
  void a_stack_overflow_is_an_ordinary_crash() {
    Child<Faulty> deep = child("deep");
    assertThatThrownBy(() -> deep.call(Faulty::recurse)).isInstanceOf(StackOverflowError.class);
    assertThat(deep.call(Faulty::count)).isEqualTo(1);
  }

  @Test
  void an_exception_whose_getMessage_throws_is_reported_by_its_class() {
    Child<Faulty> dumb = child("dumb");
    assertThatThrownBy(() -> dumb.call(Faulty::throwBrokenMessage))
        .isInstanceOf(RuntimeException.class);
    assertThat(dumb.call(Faulty::count)).isEqualTo(1);
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(recorder.crashes)
            .filteredOn(crash -> crash.child().name().equals("dumb"))
            .singleElement()
            .satisfies(crash ->
                assertThat(crash.reason()).isEqualTo(BrokenMessageException.class.getName())));
  }

  @Test
  void a_caller_that_crashes_a_child_repeatedly_does_not_starve_other_callers() throws Exception {
    Child<Faulty> parser = node.startChild(ChildSpec.of(Faulty.class)
        .named("parser")
        .maxRestarts(Supervised.UNLIMITED, Duration.ofSeconds(5))
        .build());
    AtomicBoolean stopped = new AtomicBoolean();
    FutureTask<Void> poison = new FutureTask<>(
        () -> {
          while (!stopped.get()) {
            assertThatThrownBy(() -> parser.call(Faulty::throwBrokenMessage))
                .isInstanceOf(BrokenMessageException.class);
          }
        },
        null);
    new Thread(poison, "poison").start();
    await().atMost(SOON).pollInterval(Duration.ofMillis(1)).until(() -> {
      assertThat(parser.call(Faulty::count)).isPositive();
      return node.find("parser").filter(child -> child.restarts() > 10).isPresent();
    });
    stopped.set(true);
    poison.get();
  }

  @Test
  void calls_to_a_child_that_was_given_up_fail_at_once_also_those_that_waited() {
    Child<Faulty> hopeless = child("hopeless", "never starts");
    assertThatThrownBy(() -> hopeless.call(Faulty::count))
        .isInstanceOf(GivenUpException.class)
        .isInstanceOf(NotExecutedException.class)
        .hasMessageContaining("never starts");
    await()
        .atMost(SOON)
        .until(() ->
            recorder.givenUp.stream().anyMatch(event -> event.child().name().equals("hopeless")));
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(node.find("hopeless")).map(ChildInfo::state).contains(ChildState.GIVEN_UP));
    assertThatThrownBy(() -> hopeless.call(Faulty::count)).isInstanceOf(GivenUpException.class);
    node.terminateChild("hopeless");
  }

  @Test
  void thousands_of_children_that_crash_together_at_their_start_are_given_up_one_by_one() {
    List<ChildSpec<Faulty>> specs = IntStream.range(0, MANY)
        .mapToObj(number -> ChildSpec.of(Faulty.class)
            .named("doomed-" + number)
            .argument("never starts")
            .build())
        .toList();
    assertThat(node.startChildren(specs)).allMatch(Started.class::isInstance);
    await().atMost(SOON).untilAsserted(() -> {
      assertThat(healthy.call(Faulty::count)).isPositive();
      assertThat(node.children().stream().filter(child -> child.state() == ChildState.GIVEN_UP))
          .hasSizeGreaterThanOrEqualTo(MANY);
    });
  }

  private static final class FailureRecorder implements SupervisorListener {

    private final List<CrashEvent> crashes = new CopyOnWriteArrayList<>();
    private final List<GivenUpEvent> givenUp = new CopyOnWriteArrayList<>();

    @Override
    public void onEvent(SupervisorEvent event) {
      if (event instanceof ChildCrashed crashed) {
        crashes.add(crashed.crash());
      } else if (event instanceof ChildGivenUp ended) {
        givenUp.add(ended.givenUp());
      }
    }
  }

  static class BrokenMessageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    @Override
    public String getMessage() {
      throw new IllegalStateException("no");
    }
  }

  static class Faulty {

    static volatile boolean released;
    private int count;

    Faulty(ChildContext self) {
      if (!self.arguments().isEmpty()) {
        throw new IllegalStateException(self.arguments().get(0).toString());
      }
    }

    int count() {
      return ++count;
    }

    int spin() {
      while (!released) {
        Thread.onSpinWait();
      }
      return 0;
    }

    @SuppressWarnings("InfiniteRecursion") // deliberate
    int recurse() {
      return recurse() + 1;
    }

    int throwBrokenMessage() {
      throw new BrokenMessageException();
    }
  }
}
