package io.supervised.engine.child;

import static io.supervised.engine.Patience.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Run;
import io.supervised.engine.bean.BeanPolicy;
import io.supervised.engine.bean.RebalanceRule;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What keeps a child from being moved for the sake of balance. */
class ChildAtWorkTest {

  private static final Duration ANY = Duration.ZERO;
  private static final Duration LONG = Duration.ofMillis(50);
  private static final Duration JUST_ASKED = Duration.ZERO;

  private ChildLab lab = ChildLab.of(Worker.class, Worker::new);

  @AfterEach
  void stop_all() {
    lab.close();
  }

  private boolean stays(Duration atWork) {
    return lab.running().stays(atWork, JUST_ASKED);
  }

  private void isAtWorkUntilReleased() {
    await().atMost(SOON).until(() -> stays(ANY));
    await().atMost(SOON).until(() -> stays(LONG));
    lab.release.countDown();
    await().atMost(SOON).until(() -> !stays(ANY));
  }

  @Test
  void a_call_does() {
    lab.start();
    lab.running();
    assertThat(stays(ANY)).isFalse();
    lab.begin("works");
    isAtWorkUntilReleased();
  }

  @Test
  void a_result_that_is_still_to_come_does() {
    lab.start();
    lab.running();
    lab.begin("promises");
    isAtWorkUntilReleased();
    lab.becomes("started", "promises: done");
  }

  @Test
  void a_task_that_was_due_does() {
    lab.start();
    lab.running().schedule(Duration.ZERO, lab::deafly);
    isAtWorkUntilReleased();
  }

  @Test
  void a_start_does() {
    lab = ChildLab.of(Worker.class, starting -> {
      starting.deafly();
      return new Worker(starting);
    });
    lab.start();
    LiveChild child = lab.present();
    await().atMost(SOON).until(() -> child.stays(LONG, JUST_ASKED));
    lab.release.countDown();
    await().atMost(SOON).until(() -> !child.stays(ANY, JUST_ASKED));
  }

  @Test
  void a_work_loop_does_not() {
    lab = ChildLab.of(Loop.class, Loop::new);
    lab.start();
    lab.becomes("started", "loops");
    assertThat(stays(ANY)).isFalse();
  }

  @Test
  void its_bean_says_for_how_long_and_whether_at_all() {
    lab = working(RebalanceRule.within(Duration.ofSeconds(5)));
    assertThat(lab.running().stays(ANY, Duration.ofSeconds(4))).isTrue();
    assertThat(lab.running().stays(ANY, Duration.ofSeconds(5))).isFalse();
    lab.close();
    lab = working(RebalanceRule.within(Duration.ZERO));
    assertThat(stays(ANY)).isFalse();
    lab.close();
    lab = working(RebalanceRule.NEVER);
    lab.release.countDown();
    lab.becomes("started", "works: done");
    assertThat(stays(LONG)).isTrue();
  }

  private static ChildLab working(RebalanceRule rule) {
    ChildLab lab = ChildLab.of(Worker.class, Worker::new, BeanPolicy.DEFAULT.moving(rule));
    lab.start();
    lab.running();
    lab.begin("works");
    return lab;
  }

  @Test
  void what_comes_while_it_is_held_waits() {
    lab.start();
    lab.running().hold();
    lab.begin("quick");
    assertThat(stays(ANY)).isFalse();
    lab.running().goOn();
    lab.becomes("started", "quick: done");
  }

  static final class Worker {

    private final ChildLab lab;

    Worker(ChildLab lab) {
      this.lab = lab;
    }

    String quick() {
      return "done";
    }

    String works() {
      lab.deafly();
      return "done";
    }

    CompletionStage<String> promises() {
      return CompletableFuture.supplyAsync(this::works, task -> new Thread(task).start());
    }
  }

  static final class Loop {

    private final ChildLab lab;

    Loop(ChildLab lab) {
      this.lab = lab;
    }

    @Run
    void loop() throws InterruptedException {
      lab.diary.add("loops");
      lab.release.await();
    }
  }
}
