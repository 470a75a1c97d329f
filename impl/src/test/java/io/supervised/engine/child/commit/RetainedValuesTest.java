package io.supervised.engine.child.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.engine.child.activation.ChildFixture;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.Release;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A child of an older release whose state has a value that only the newer one knows. */
class RetainedValuesTest {

  private final CountDownLatch entered = new CountDownLatch(1);
  private final CountDownLatch gate = new CountDownLatch(1);
  private final ChildFixture fixture = ChildFixture.of(
      BeanBuilder.from(SupervisedBean.of("order", Older.class, InstanceFactory.of(Older::new)))
          .withState(StateRules.of(Older.class, Durability.EACH_CALL, Duration.ZERO, 0, List.of())
              .orElseThrow())
          .build(),
      Older::new);

  class Older {
    @Keep
    int count;

    public int add() {
      return ++count;
    }

    public void block() throws InterruptedException {
      entered.countDown();
      gate.await();
    }
  }

  static class Newer {
    @Keep
    int count;

    @Keep
    String note = "";
  }

  private static Snapshot stateWithNote() throws Exception {
    Newer order = new Newer();
    order.count = 1;
    order.note = "fragile";
    return Release.save(order);
  }

  @AfterEach
  void stop_all() {
    gate.countDown();
    fixture.close();
  }

  /** Otherwise a call that overlaps the move to the newer release would answer without the value. */
  @Test
  void a_call_that_overlaps_the_stop_still_learns_of_the_value() throws Exception {
    var _ = fixture.write(stateWithNote(), true);
    fixture.start();
    fixture.begin("block");
    entered.await();

    fixture.stop();

    assertThat(fixture.hasUnknownValues()).isTrue();
  }

  /** As when a unit of work commits whose intent the newer release has written. */
  @Test
  void a_value_that_reaches_a_running_instance_is_retained() throws Exception {
    fixture.start();
    fixture.running().requireKeeper().rollBack(stateWithNote());

    fixture.call("add");

    Newer saved = Release.load(fixture.open(), new Newer());
    assertThat(saved.count).isEqualTo(2);
    assertThat(saved.note).isEqualTo("fragile");
  }
}
