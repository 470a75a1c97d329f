package io.supervised.engine.segment.passivation;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.OutcomeUnknownException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.ForwardingInstance;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.testing.TestNodes;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node crashes while its child is being passivated or reactivated. Each call has replicated the state. */
@Tag("nodes")
class PassivationCrashTest {

  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(2);

  private final TestNodes nodes = new TestNodes("crash-asleep-test");
  private final CountDownLatch reached = new CountDownLatch(1);
  private final AtomicReference<String> atStart = new AtomicReference<>("");
  private final AtomicReference<String> atEnd = new AtomicReference<>("");
  private ClusterSupervisor staying;
  private ClusterSupervisor dying;
  private String diary;

  static class Diary {
    @Keep
    private int pages;

    int write() {
      pages++;
      return pages;
    }
  }

  @BeforeEach
  void write_a_page_on_the_node_that_is_to_die() {
    staying = nodes.start("staying", bean(InstanceFactory.of(Diary::new)));
    dying = nodes.start("dying", bean(this::diary));
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(staying, dying)));
    diary = IntStream.range(0, 100)
        .mapToObj(number -> "diary-" + number)
        .filter(name -> staying.responsibleFor(name).orElseThrow().node().name().equals("dying"))
        .findFirst()
        .orElseThrow();
    assertThat(write()).isEqualTo(1);
  }

  private static SupervisedBean bean(InstanceFactory factory) {
    return BeanBuilder.from(new SupervisedBean("diary", Diary.class, 1, false, false, factory))
        .withPolicy(BeanPolicy.DEFAULT.withOnDemand(new OnDemand(
            Pattern.compile("diary-\\d+"),
            Optional.of(IDLE_TIMEOUT),
            true,
            Integer.MAX_VALUE,
            Optional.empty(),
            Optional.empty())))
        .withState(StateRules.of(Diary.class, Durability.EACH_CALL, IDLE_TIMEOUT, 0, List.of())
            .orElseThrow())
        .build();
  }

  private InstanceFactory.Instance diary(ChildContext self) throws Exception {
    blockAt(atStart, self.name());
    InstanceFactory.Instance made = InstanceFactory.of(Diary::new).create(self);
    return new ForwardingInstance() {
      @Override
      public InstanceFactory.Instance instance() {
        return made;
      }

      @Override
      public @Nullable Object invoke(Method method, @Nullable Object[] arguments)
          throws IllegalAccessException, InvocationTargetException {
        return made.invoke(method, arguments);
      }

      @Override
      public void destroy() {
        blockAt(atEnd, self.name());
      }
    };
  }

  /** Blocks until the crash of the node interrupts it. */
  private void blockAt(AtomicReference<String> moment, String child) {
    if (moment.get().equals(child)) {
      reached.countDown();
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException dead) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  private int write() {
    return staying.child(Diary.class, diary).call(Diary::write);
  }

  @Test
  void the_state_survives_a_crash_during_passivation() throws Exception {
    atEnd.set(diary);
    reached.await();
    FaultInjection.crash(dying);
    assertThat(write()).isEqualTo(2);
  }

  @Test
  void the_state_survives_a_crash_during_reactivation() throws Exception {
    await().atMost(SOON).until(() -> staying.find(diary).isEmpty());
    atStart.set(diary);
    var page = staying.child(Diary.class, diary).within(SOON).callAsync(Diary::write);
    reached.await();
    FaultInjection.crash(dying);
    CompletableFuture<Boolean> written = page.handle((count, unknown) -> {
          if (unknown != null) { // the dying node had refused the call, and its answer was lost
            assertThat(unknown).isInstanceOf(OutcomeUnknownException.class);
            return false;
          }
          assertThat(count).isEqualTo(2);
          return true;
        })
        .toCompletableFuture();
    assertThat(written).succeedsWithin(SOON);
    assertThat(write()).isEqualTo(written.join() ? 3 : 2);
  }
}
