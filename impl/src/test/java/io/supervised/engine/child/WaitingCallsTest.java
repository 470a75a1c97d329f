package io.supervised.engine.child;

import static io.supervised.engine.Patience.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.bean.InstanceFactory.Instance;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What becomes of calls when another one ends their child. */
@Tag("proves:crashes")
class WaitingCallsTest {

  @Test
  void calls_behind_the_one_that_ends_their_child_are_made_by_the_next_instance_in_their_order()
      throws Exception {
    try (ChildLab lab = crashed()) {
      lab.callee().take(patient(lab, "third"));
      lab.start();
      await().atMost(SOON).untilAsserted(() -> assertThat(lab.diary).hasSize(8));
      assertThat(lab.diary)
          .containsSubsequence("crashed", "started", "first: 1", "second: 2", "third: 3");
      assertThat(lab.callee()).isSameAs(lab.running());
    }
  }

  @Test
  void they_are_refused_when_the_child_does_not_start_again_here() throws Exception {
    try (ChildLab lab = crashed()) {
      lab.rests();
      assertThat(lab.diary).endsWith("first: NOT_HERE", "second: NOT_HERE");
    }
  }

  @Test
  void they_do_not_wait_for_long() throws Exception {
    try (ChildLab lab = crashed()) {
      await()
          .atMost(SOON)
          .untilAsserted(
              () -> assertThat(lab.diary).endsWith("first: NOT_HERE", "second: NOT_HERE"));
    }
  }

  /** A child that a call has ended, while two others waited. */
  private static ChildLab crashed() throws Exception {
    ChildLab lab = ChildLab.of(Parser.class, Parser::new);
    lab.start();
    lab.begin("fail");
    LiveChild child = lab.running();
    child.take(patient(lab, "first"));
    child.take(patient(lab, "second"));
    lab.release.countDown();
    lab.becomes("started", "fail: NumberFormatException", "destroyed", "crashed");
    return lab;
  }

  /** A call that another instance may answer as well. */
  private static Delivery patient(ChildLab lab, String name) throws Exception {
    Delivery call = lab.call(name, Parser.class.getDeclaredMethod("count"));
    return new Delivery() {
      @Override
      public boolean suitsNextInstance() {
        return true;
      }

      @Override
      public void perform(Instance instance) {
        call.perform(instance);
      }

      @Override
      public void refuse(Refusal reason) {
        call.refuse(reason);
      }
    };
  }

  static final class Parser {

    private final ChildLab lab;
    private int calls;

    Parser(ChildLab lab) {
      this.lab = lab;
    }

    int count() {
      return ++calls;
    }

    int fail() {
      lab.deafly();
      return Integer.parseInt("twelve");
    }
  }
}
