package io.supervised.job.core;

import static io.supervised.job.core.SimulatedQueue.DAY;
import static io.supervised.job.core.SimulatedQueue.SECOND;
import static io.supervised.job.core.SimulatedQueue.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.job.core.Answer.Plain;
import io.supervised.job.core.Exchange.Event;
import io.supervised.job.core.Reply.Grant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Single decisions of a queue, which the simulation does not judge. */
@Tag("proves:jobs")
class QueueMachineTest {

  private static final Limits ONE_PER_NODE = new Limits(Limits.NONE, 1, Limits.NONE, 0, 0);

  private final SimulatedQueue queue = new SimulatedQueue(new Random(1));
  private final List<String> started = new ArrayList<>();
  private int numbers;

  private SimulatedNode join(Limits limits) {
    SimulatedNode node = new SimulatedNode("node" + numbers++, limits);
    queue.members.add(node.id);
    exchange(node);
    return node;
  }

  private void exchange(SimulatedNode node) {
    do {
      node.replied(queue.exchange(node.exchange(0)), this::start);
      queue.owner.runAll();
    } while (node.hasNews());
  }

  private void start(Grant grant) {
    started.add(grant.subject().label());
  }

  private void endFirst(SimulatedNode node, Event event) {
    node.end(node.running.getFirst(), event, SECOND / 100, this::start);
    exchange(node);
  }

  private Answer submit(String id, String key, long start, int capacity) {
    return queue.ask(new Request.Submit(
        Subject.job(id), text(id), new Request.Place(2, key, start, 0), capacity));
  }

  private void submit(String... ids) {
    Stream.of(ids).forEach(id -> submit(id, Request.Place.NO_KEY, 0, Limits.NONE));
  }

  private Answer command(String id, Request.Action action) {
    return queue.ask(new Request.Command(Subject.job(id), action, "command" + numbers++));
  }

  private Answer.JobView view(String id) {
    return (Answer.JobView) queue.ask(new Request.Look(Subject.job(id), false));
  }

  @Test
  void keys_take_turns_and_a_job_of_a_higher_priority_goes_first() {
    List.of("a1", "a2", "a3", "b1", "b2", "c1")
        .forEach(id -> submit(id, id.substring(0, 1), 0, Limits.NONE));
    SimulatedNode node = join(ONE_PER_NODE);
    queue.ask(new Request.Submit(
        Subject.job("urgent"), text(""), new Request.Place(0, "z", 0, 0), Limits.NONE));
    IntStream.range(0, 6).forEach(_ -> endFirst(node, Event.SUCCEEDED));

    assertThat(started).containsExactly("a1", "urgent", "b1", "c1", "a2", "b2", "a3");
  }

  @Test
  void start_times_that_pass_during_an_outage_keep_their_order_ahead_of_a_new_job() {
    long start = queue.now + DAY;
    List<String> due = IntStream.range(0, 300).mapToObj(at -> "job" + at).toList();
    IntStream.range(0, 300)
        .map(at -> at ^ 2)
        .forEach(at -> submit(due.get(at), "key", start + at / 2, Limits.NONE));
    queue.now += 2 * DAY;
    queue.failOver();
    submit("new", "key", 0, Limits.NONE);
    SimulatedNode node = join(new Limits(Limits.NONE, 10, 1, 0, 0));
    while (started.size() <= due.size()) {
      if (node.running.isEmpty()) {
        exchange(node);
      } else {
        endFirst(node, Event.SUCCEEDED);
      }
    }

    assertThat(started).startsWith(due.toArray(String[]::new)).endsWith("new");
  }

  @Test
  void a_retry_keeps_a_start_time_that_has_not_come() {
    submit("later", Request.Place.NO_KEY, queue.now + 30 * SECOND, Limits.NONE);
    submit("passed", Request.Place.NO_KEY, queue.now + SECOND, Limits.NONE);
    Stream.of("later", "passed").forEach(id -> command(id, Request.Action.CANCEL));
    queue.now += 10 * SECOND;
    Stream.of("later", "passed").forEach(id -> command(id, Request.Action.RETRY));

    assertThat(view("later").status()).isEqualTo(Status.SCHEDULED);
    assertThat(view("later").since()).isEqualTo(queue.now + 20 * SECOND);
    assertThat(view("passed").status()).isEqualTo(Status.WAITING);
  }

  @Test
  void the_retention_counts_from_the_end_however_often_the_id_is_submitted() {
    submit("daily");
    endFirst(join(ONE_PER_NODE), Event.SUCCEEDED);
    List<Answer> answers = new ArrayList<>();
    for (int quarter = 0; quarter < 4; quarter++) {
      queue.now += DAY / 4;
      answers.add(submit("daily", Request.Place.NO_KEY, 0, Limits.NONE));
    }

    assertThat(answers).containsExactly(Plain.EXISTS, Plain.EXISTS, Plain.EXISTS, Plain.CREATED);
  }

  @Test
  void the_capacity_counts_waiting_jobs_and_open_batches_but_no_running_job() {
    assertThat(queue.ask(new Request.Open(Subject.batch("two"), 2, 3))).isEqualTo(Plain.CREATED);
    assertThat(submit("1", Request.Place.NO_KEY, 0, 3)).isEqualTo(Plain.CREATED);
    assertThat(submit("2", Request.Place.NO_KEY, 0, 3)).isEqualTo(Plain.FULL);
    assertThat(submit("1", Request.Place.NO_KEY, 0, 3)).isEqualTo(Plain.EXISTS);
    join(ONE_PER_NODE);

    assertThat(submit("2", Request.Place.NO_KEY, 0, 3)).isEqualTo(Plain.CREATED);
  }

  @Test
  void a_cancelled_batch_is_done_at_once_and_expires_only_after_its_sweep() {
    Subject batch = Subject.batch("large");
    Request.Place place = new Request.Place(2, Request.Place.NO_KEY, 0, 0);
    queue.ask(new Request.Open(batch, 500, Limits.NONE));
    for (int index = 0; index < 400; index++) {
      queue.ask(new Request.Submit(new Subject("large", index), text(""), place, Limits.NONE));
    }
    Request look = new Request.Look(batch, false);

    queue.ask(new Request.Command(batch, Request.Action.CANCEL, "cancel"));

    assertThat(queue.machine.condition().count(Status.WAITING)).isPositive();
    assertThat(queue.ask(look)).isEqualTo(new Answer.BatchView(500, 0, 0, 500));
    queue.ask(new Request.Command(new Subject("large", 399), Request.Action.RETRY, "retry"));
    assertThat(queue.ask(look)).isEqualTo(new Answer.BatchView(500, 0, 0, 499));
    queue.ask(new Request.Command(batch, Request.Action.CANCEL, "again"));
    queue.now += 2 * SimulatedQueue.DAY;
    queue.failOver();
    queue.catchUp();
    join(ONE_PER_NODE);

    assertThat(started).isEmpty();
    assertThat(queue.ask(look)).isEqualTo(new Answer.BatchView(500, 0, 0, 500));
  }

  @Test
  void the_stored_row_of_a_batch_opens_with_and_without_unswept_jobs() {
    HexFormat hex = HexFormat.of();

    assertThat(BatchRow.decode("earlier", hex.parseHex("4f070a090902")).view())
        .isEqualTo(new Answer.BatchView(9, 0, 0, 2));
    assertThat(BatchRow.decode("swept", hex.parseHex("cf04070a09090207")).view())
        .isEqualTo(new Answer.BatchView(9, 0, 0, 9));
  }

  @Test
  void a_permit_counts_towards_the_rate_from_its_grant_until_a_period_after_its_start() {
    SimulatedNode node = join(new Limits(Limits.NONE, 10, Limits.NONE, 2, SECOND));
    submit("cancelled", "1", "2", "3");
    command("cancelled", Request.Action.CANCEL);
    node.replied(queue.exchange(node.exchange(0)), this::start);
    queue.now += 5 * SECOND;
    exchange(node);
    assertThat(started).containsExactly("1", "2");

    queue.now += SECOND;
    exchange(node);
    assertThat(started).containsExactly("1", "2", "3");
  }

  @Test
  void a_broken_node_gets_few_jobs_and_none_of_them_twice() {
    SimulatedNode broken = join(ONE_PER_NODE);
    SimulatedNode healthy = join(ONE_PER_NODE);
    IntStream.range(0, 20).forEach(id -> submit("job" + id));
    exchange(healthy);
    for (int tenth = 0; tenth < 300; tenth++) {
      queue.now += SECOND / 10;
      exchange(broken);
      if (!broken.running.isEmpty()) {
        endFirst(broken, Event.RETRIED);
      }
    }

    assertThat(started).hasSizeBetween(4, 10).doesNotHaveDuplicates();
  }

  @Test
  void no_node_is_slowed_if_the_jobs_fail_on_all() {
    List<SimulatedNode> nodes = List.of(join(ONE_PER_NODE), join(ONE_PER_NODE));
    IntStream.range(0, 20).forEach(id -> submit("job" + id));
    for (int round = 0; round < 10; round++) {
      nodes.forEach(this::exchange);
      nodes.stream()
          .filter(node -> !node.running.isEmpty())
          .forEach(node -> endFirst(node, Event.RETRIED));
    }

    assertThat(started).hasSize(20);
  }

  @Test
  void a_job_that_kills_its_nodes_fails_alone() {
    Limits limits = new Limits(Limits.NONE, 10, Limits.NONE, 0, 0);
    submit("long1", "long2", "poison");
    for (int lives = 0; lives < 20 && view("poison").status() != Status.FAILED; lives++) {
      SimulatedNode node = join(limits);
      while (node.running.stream().noneMatch(grant -> grant.subject().id().equals("poison"))) {
        queue.now += node.running.getLast().probation();
        node.survived(node.running.getLast());
        exchange(node);
      }
      queue.now += 5 * SECOND;
      queue.members.clear();
      queue.catchUp();
    }

    assertThat(view("poison").failure()).startsWith("SUPV08921");
    assertThat(view("poison").failedAttempts()).isZero();
    assertThat(Stream.of("long1", "long2").map(id -> view(id).status()))
        .containsOnly(Status.WAITING);
  }

  @Test
  void the_page_of_a_value_is_garbage_once_nothing_can_need_it() {
    long unused = ((Answer.PageNumber) queue.ask(new Request.ReservePage())).page();
    long used = ((Answer.PageNumber) queue.ask(new Request.ReservePage())).page();
    LongFunction<Answer> submission = page -> queue.ask(new Request.Submit(
        Subject.job("on" + page),
        Value.onPage(page),
        new Request.Place(0, "key", 0, 0),
        Limits.NONE));
    assertThat(submission.apply(used)).isEqualTo(Plain.CREATED);
    queue.now += DAY;

    assertThat(submission.apply(unused)).isEqualTo(Plain.STALE_PAGE);
    assertThat(queue.machine.garbage().values()).containsExactly(unused);
    endFirst(join(ONE_PER_NODE), Event.SUCCEEDED);
    assertThat(queue.machine.garbage().values()).containsExactlyInAnyOrder(unused, used);
  }
}
