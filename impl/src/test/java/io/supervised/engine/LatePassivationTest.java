package io.supervised.engine;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.ChildSpec;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.Version;
import io.supervised.engine.testing.TestNodes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A holder passivates a child while it is cut off, and that decision arrives after its successor has started the child. */
@Tag("nodes")
@Tag("gate")
class LatePassivationTest {

  private static final Duration DISTANT = Duration.ofDays(1);

  static class Alarm {
    private final ChildContext self;

    @Keep
    private int rings;

    Alarm(ChildContext self) {
      this.self = self;
    }

    void set() {
      self.remind("ring", DISTANT, "ring");
    }

    @ReadOnly
    int rings() {
      return rings;
    }

    @Receive
    void ring(String message) {
      rings++;
    }
  }

  private final TestNodes nodes = new TestNodes("late-passivation-test");
  private ClusterSupervisor successor;
  private ChildRegistry registry;
  private Child<Alarm> alarm;
  private ChildEntry late;

  @BeforeEach
  void fail_over() {
    ClusterSupervisor first = start("a");
    successor = start("b");
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(first, successor)));
    String name = IntStream.iterate(0, number -> number + 1)
        .mapToObj(number -> "alarm-" + number)
        .filter(each -> first.nodeFor(each).orElseThrow().name().equals("a"))
        .findFirst()
        .orElseThrow();
    alarm = successor.startChild(ChildSpec.of(Alarm.class).named(name).build()).within(SOON);
    assertThat(alarm.call(Alarm::rings)).isZero();
    registry = new ArchiveProbe(successor).registry();
    ChildEntry running = entry();
    Version next = new Version(running.written().grant(), Long.MAX_VALUE);
    late = new ChildEntry(
        new DesiredState.Passivated(
            running.desired().startId(), running.storedSpec().orElseThrow()),
        next,
        next,
        null);
    FaultInjection.crash(first);
    await().atMost(SOON).until(() -> successor.nodes().size() == 1);
    assertThat(alarm.call(Alarm::rings)).isZero();
  }

  @AfterEach
  void stop_all() {
    nodes.close();
  }

  @Test
  void it_does_not_hide_a_reminder_that_was_set_before_it_arrived() {
    alarm.run(Alarm::set);
    long writes = registry.committer().gridWrites();

    registry.put(alarm.name(), late);

    await().atMost(SOON).until(() -> registry.committer().gridWrites() > writes);
    assertThat(nextDueAfterJoin()).isLessThan(PendingWork.NEVER);
  }

  @Test
  void it_does_not_hide_a_reminder_that_is_set_before_the_successor_knows_of_it() {
    registry.put(alarm.name(), late);
    await().atMost(SOON).until(() -> entry().isPassivated());

    alarm.run(Alarm::set);

    assertThat(nextDueAfterJoin()).isLessThan(PendingWork.NEVER);
  }

  /** A join makes the holder read its entries again. */
  private long nextDueAfterJoin() {
    ClusterSupervisor joined = start("c");
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(successor, joined)));
    return DeliveryControl.probe(joined).orElseThrow().scan().nextDue();
  }

  private ChildEntry entry() {
    return registry.read(alarm.name(), Consistency.IN_SYNC).orElseThrow();
  }

  private ClusterSupervisor start(String name) {
    return nodes.start(
        name,
        BeanBuilder.from(new SupervisedBean(
                "alarm",
                Alarm.class,
                1,
                false,
                false,
                self -> InstanceFactory.of(() -> new Alarm(self)).create(self)))
            .withState(StateRules.of(Alarm.class, Durability.EACH_CALL, SOON, 0, List.of())
                .orElseThrow())
            .withPolicy(BeanPolicy.DEFAULT.withOnDemand(new OnDemand(
                Pattern.compile("alarm-.*"),
                Optional.of(DISTANT),
                true,
                Integer.MAX_VALUE,
                Optional.empty(),
                Optional.empty())))
            .build());
  }
}
