package io.supervised.job.core;

import static io.supervised.job.core.SimulatedQueue.DAY;
import static io.supervised.job.core.SimulatedQueue.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.testing.SimulationSize;
import io.supervised.job.core.Exchange.Event;
import io.supervised.job.rows.LostPageException;
import io.supervised.job.rows.PagedRows;
import io.supervised.job.rows.Rows;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Loses each page of a queue in turn, while half of its jobs have run. */
@Tag("simulation")
class RepairTest {

  private static final int JOBS = 900;
  private static final int BATCH = 100;
  private static final Limits LIMITS = new Limits(Limits.NONE, 3, Limits.NONE, 0, 0);

  private static Subject job(int index) {
    return index % 9 == 0 ? new Subject("batch", index / 9) : Subject.job("job" + index);
  }

  private static final class Run {
    final SimulatedQueue queue = new SimulatedQueue(new Random(1));
    final SimulatedNode node = new SimulatedNode("node", LIMITS);
    final List<Subject> ran = new ArrayList<>();

    Run() {
      queue.members.add(node.id);
      queue.ask(new Request.Open(Subject.batch("batch"), BATCH, Limits.NONE));
      for (int index = 0; index < JOBS; index++) {
        queue.now++;
        queue.ask(new Request.Submit(
            job(index),
            text("input".repeat(9)),
            new Request.Place(0, "key" + index % 5, 0, 0),
            Limits.NONE,
            new Request.Terms(Request.Existing.KEEP, index % 2 * DAY, index % 5 < 2, "")));
      }
      work(JOBS / 2);
      IntStream.range(0, 20).forEach(_ -> queue.catchUp());
    }

    void work(int until) {
      for (int idle = 0;
          ran.size() < until && idle < 5;
          idle = node.running.isEmpty() ? idle + 1 : 0) {
        queue.now++;
        List.copyOf(node.running)
            .forEach(grant -> node.end(
                grant, grant.fence() % 7 == 0 ? Event.REJECTED : Event.SUCCEEDED, 0, _ -> {}));
        node.replied(queue.exchange(node.exchange(0)), grant -> ran.add(grant.subject()));
        queue.owner.runAll();
      }
    }

    void acceptLoss() {
      List<LostPageException> slots = new ArrayList<>();
      PagedRows rows = queue.owner.open(queue.now / 1_000, slots::add);
      rows.acceptLoss(!slots.isEmpty(), doubtful -> Repair.run(rows, doubtful, queue.now));
      queue.owner.store(rows.snapshot(), 0);
      queue.owner.makeDurable();
      queue.failOver();
    }
  }

  /** It ends permits that only a run has, so no later slot tells that they are in doubt. */
  private static String firstSlotOfLog() {
    SimulatedQueue queue = new Run().queue;
    queue.owner.pages.keySet().removeIf(page -> page.startsWith("log/"));
    List<LostPageException> slots = new ArrayList<>();
    var _ = queue.owner.open(queue.now / 1_000, slots::add);
    return slots.getFirst().page();
  }

  @Test
  void after_any_loss_the_queue_finishes_and_expires_with_right_counts() {
    List<String> pages = List.copyOf(new Run().queue.owner.pages.keySet());
    List<String> chosen = new ArrayList<>(pages);
    Collections.shuffle(chosen, new Random(1));
    chosen
        .subList(Math.min(pages.size(), SimulationSize.of(pages.size())), pages.size())
        .clear();
    chosen.add(firstSlotOfLog());
    for (String page : chosen) {
      Run run = new Run();
      run.queue.owner.pages.remove(page);
      // Their permits may be lost, so they may run again.
      run.ran.removeAll(run.node.running.stream().map(Reply.Grant::subject).toList());
      run.acceptLoss();
      run.work(Integer.MAX_VALUE);

      Answer.Condition condition = (Answer.Condition) run.queue.ask(new Request.Survey());
      Map<Status, Long> found = IntStream.range(0, JOBS)
          .mapToObj(index -> run.queue.ask(new Request.Look(job(index), false)))
          .filter(Answer.JobView.class::isInstance)
          .collect(Collectors.groupingBy(
              view -> ((Answer.JobView) view).status(), Collectors.counting()));
      assertThat(found.keySet()).as(page).isSubsetOf(Status.SUCCEEDED, Status.FAILED);
      assertThat(condition.count(Status.WAITING) + condition.count(Status.RUNNING))
          .as(page)
          .isZero();
      if (!page.startsWith("log/")) { // a slot has whole commits, as if they had never happened
        assertThat(run.ran).as(page).doesNotHaveDuplicates();
        assertThat(condition.count(Status.SUCCEEDED) + condition.count(Status.FAILED))
            .as(page)
            .isEqualTo(JOBS);
      }

      run.queue.members.clear();
      run.queue.ask(new Request.Open(Subject.batch("batch"), BATCH, Limits.NONE));
      run.queue.ask(new Request.Command(Subject.batch("batch"), Request.Action.CANCEL, "rest"));
      run.queue.catchUp();
      run.queue.now += 32 * DAY;
      run.queue.catchUp();
      assertThat(run.queue.rows.ascending("", "~", 10))
          .as(page)
          .map(Rows.Row::key)
          .containsExactly(Keys.HEADER);
    }
  }
}
