package io.supervised.job.core;

import static io.supervised.job.core.SimulatedQueue.DAY;
import static io.supervised.job.core.SimulatedQueue.SECOND;
import static io.supervised.job.core.SimulatedQueue.text;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.testing.SimulationSize;
import io.supervised.job.core.Exchange.Event;
import io.supervised.job.core.Reply.Grant;
import io.supervised.job.core.Request.Existing;
import io.supervised.job.rows.Rows;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs a queue on real rows with three nodes, and compares it with the {@link QueueModel}. Exchanges are lost, answered twice or
 * overtaken, replies and commits are lost, and nodes and the owner crash. Nodes report only what is new, so a missed wake-up hangs.
 */
@Tag("simulation")
@Tag("proves:job-limits")
class QueueSimulationTest {

  private static final int BATCH_SIZE = 40;

  private static final class Run {
    final Random random;
    final Limits limits;
    final Traits traits;
    final boolean keepOrder;
    final int capacity;
    final SimulatedQueue queue;
    final QueueModel model;
    final List<SimulatedNode> nodes = new ArrayList<>();
    final List<Long> starts = new ArrayList<>();

    /** The exchanges that may arrive again, after later ones. */
    final List<Exchange> echoes = new ArrayList<>();

    long alarm;
    int numbers;
    int crashes;

    Run(long seed) {
      random = new Random(seed);
      boolean metered = random.nextInt(4) == 0;
      limits = new Limits(
          anyOf(1, 2, 5, Limits.NONE),
          anyOf(1, 3, 10),
          anyOf(1, 2, Limits.NONE),
          metered ? 5 : 0,
          metered ? SECOND : 0);
      capacity = anyOf(60, Limits.NONE);
      traits = new Traits(false, random.nextBoolean(), 0);
      keepOrder = random.nextInt(3) == 0;
      queue = new SimulatedQueue(random);
      model = new QueueModel(limits, traits);
      IntStream.range(0, 3).forEach(_ -> join());
    }

    int anyOf(int... choices) {
      return choices[random.nextInt(choices.length)];
    }

    void join() {
      nodes.add(new SimulatedNode("node" + numbers++, limits));
      nodes.getLast().traits = traits;
      queue.members.add(nodes.getLast().id);
    }

    void step(boolean disturbed) {
      queue.now += random.nextInt(20_000);
      SimulatedNode node = nodes.get(random.nextInt(nodes.size()));
      int event = random.nextInt(1_000);
      if (event < 150 && disturbed) {
        request(node);
      } else if (event < 152 && disturbed && ++crashes < Dispatcher.MAX_LOSSES) {
        nodes.remove(node);
        queue.members.remove(node.id);
        join();
      } else if (event < 157 && disturbed) {
        failOver();
      } else if (event < 165) {
        queue.outboxIsFull = disturbed && random.nextBoolean();
      } else if (event < 175 && !echoes.isEmpty()) {
        Exchange late = echoes.remove(random.nextInt(echoes.size()));
        committed(late, queue.exchange(late));
      } else if (event < 500 && !node.running.isEmpty()) {
        end(node, node.running.get(random.nextInt(node.running.size())));
      } else if (event < 650) {
        var _ = queue.owner.runAny();
        alarm = Math.min(alarm, queue.rows.isBusy() ? queue.now : alarm);
      } else if (node.hasNews()) {
        exchange(node, disturbed ? random.nextInt(30) : -1);
      }
      if (alarm <= queue.now) {
        queue.machine.tick(queue);
        queue.commit();
        reportExpiries();
        afterTurn();
      }
    }

    void failOver() {
      queue.failOver();
      alarm = 0;
    }

    void request(SimulatedNode node) {
      Subject batch = Subject.batch("batch" + random.nextInt(4));
      Subject job = random.nextInt(4) == 0 && model.batches.containsKey(batch.id())
          ? new Subject(batch.id(), random.nextInt(BATCH_SIZE))
          : Subject.job("job" + random.nextInt(400));
      String id = "request" + numbers++;
      int kind = random.nextInt(130);
      if (kind < 2) {
        node.requests.add(new Request.Open(batch, BATCH_SIZE, capacity));
      } else if (kind < 5 && model.batches.containsKey(batch.id())) {
        Request.Place place = anyPlace();
        IntStream.range(0, BATCH_SIZE)
            .forEach(index -> node.requests.add(submission(new Subject(batch.id(), index), place)));
      } else if (kind < 6) {
        node.requests.add(new Request.Command(batch, Request.Action.CANCEL, id));
      } else if (kind < 9) {
        node.requests.add(new Request.Pause(kind == 6));
      } else if (kind < 30) {
        node.requests.add(
            new Request.Command(job, kind < 18 ? Request.Action.CANCEL : Request.Action.RETRY, id));
      } else if (kind < 40) {
        node.requests.add(new Request.Listen(job, id, text(id), id));
      } else if (kind < 55) {
        node.requests.add(new Request.Look(kind < 43 ? batch : job, false));
      } else if (kind < 60) {
        node.requests.add(new Request.Move(job, queue.now + anyOf(-1, 2) * SECOND, id));
      } else if (kind < 65) {
        node.requests.add(new Request.Command(job, Request.Action.DELETE, id));
      } else if (kind < 66) {
        node.requests.add(new Request.ChangeLimits(
            new Limits(anyOf(0, 1, Limits.DECLARED), anyOf(0, 1, Limits.DECLARED), 0, 0, 0), id));
      } else if (kind < 90) {
        node.requests.add(submission(
            Subject.job("job" + random.nextInt(20)),
            anyPlace(),
            List.of(Existing.values()).get(random.nextInt(3)),
            id));
      } else {
        node.requests.add(submission(job, anyPlace()));
      }
    }

    Request.Place anyPlace() {
      return new Request.Place(
          anyOf(0, 2, 2, 2),
          List.of(Request.Place.NO_KEY, "a", "b", "c").get(random.nextInt(4)),
          0,
          anyOf(0, 0, 0, 3) * SECOND);
    }

    Request submission(Subject job, Request.Place place) {
      return submission(job, place, Existing.KEEP, "");
    }

    Request submission(Subject job, Request.Place place, Existing existing, String id) {
      boolean chained = keepOrder && !place.key().equals(Request.Place.NO_KEY);
      long lifetime = job.isInBatch() ? 0 : anyOf(0, 0, 0, 2) * SECOND;
      return new Request.Submit(
          job,
          text(job.label() + id),
          place,
          capacity,
          new Request.Terms(existing, lifetime, chained, id));
    }

    void exchange(SimulatedNode node, int fault) {
      Exchange exchange = node.exchange(anyOf(0, 0, 6));
      node.due |= fault >= 0 && fault < 3;
      if (fault == 0) {
        echoes.add(exchange);
      } else if (fault == 1) {
        var _ = queue.machine.exchange(exchange, queue);
        var _ = queue.rows.commit(queue.now / 1_000);
        failOver();
      } else {
        Reply reply = queue.exchange(exchange);
        committed(exchange, reply);
        if (fault == 3) {
          echoes.add(exchange);
        }
        if (fault != 2) {
          node.replied(reply, this::started);
        }
      }
    }

    void committed(Exchange exchange, Reply reply) {
      model.committed(exchange, reply, queue.now, this::reportExpiries);
      afterTurn();
    }

    void reportExpiries() {
      model.jobs.forEach((subject, job) -> {
        if (job.terms.lifetime() > 0 && !job.status.isFinal()) {
          long number = Keys.decode(requireNonNull(queue.rows.get(Keys.ofId(subject, 0))));
          byte[] row = requireNonNull(queue.rows.get(Keys.of(Keys.JOB, number)));
          if (JobRow.decode(number, row).status == Status.CANCELLED) {
            model.expired(job, queue.now);
          }
        }
      });
    }

    void afterTurn() {
      Set<String> woken = queue.machine.nodesToWake(Set.of());
      nodes.forEach(node -> node.due |= woken.contains(node.id));
      alarm = queue.machine.nextTick();
    }

    void end(SimulatedNode node, Grant grant) {
      int outcome = random.nextInt(20);
      Event event = outcome < 14
          ? grant.failure() == null ? Event.SUCCEEDED : Event.OBSERVED
          : List.of(
                  Event.RETRIED,
                  Event.RETRIED,
                  Event.RETRIED,
                  Event.EXHAUSTED,
                  Event.REJECTED,
                  Event.STOPPED)
              .get(outcome - 14);
      node.end(grant, event, SECOND, this::started);
    }

    /** Checks the limits on what really runs. */
    void started(Grant grant) {
      List<Grant> running =
          nodes.stream().flatMap(node -> node.running.stream()).toList();
      assertThat(running)
          .map(each -> model.permitted.get(each.fence()))
          .doesNotHaveDuplicates()
          .hasSizeLessThanOrEqualTo(limits.concurrency());
      assertThat(nodes).allMatch(node -> node.running.size() <= limits.perNode());
      String key = keyOf(grant);
      if (!key.equals(Request.Place.NO_KEY)) {
        assertThat(running)
            .filteredOn(each -> keyOf(each).equals(key))
            .hasSizeLessThanOrEqualTo(limits.perKey());
      }
      starts.add(queue.now);
      if (limits.starts() > 0) {
        assertThat(starts)
            .filteredOn(time -> time > queue.now - limits.period())
            .hasSizeLessThanOrEqualTo(limits.starts());
      }
    }

    String keyOf(Grant grant) {
      return requireNonNull(model.keys.get(grant.fence()));
    }

    /** Submits what is missing, and lets all jobs end. */
    void finish() {
      echoes.clear();
      while (nodes.stream().anyMatch(node -> !node.requests.isEmpty())) {
        step(false);
      }
      List<Request> last = nodes.getFirst().requests;
      last.add(new Request.Pause(false));
      model
          .batches
          .keySet()
          .forEach(batch -> IntStream.range(0, BATCH_SIZE)
              .forEach(index -> last.add(submission(new Subject(batch, index), anyPlace()))));
      for (int left = 200_000;
          !last.isEmpty() || model.count(status -> !status.isFinal()) > 0;
          left--) {
        assertThat(left).as("steps until all jobs have ended").isPositive();
        step(false);
      }
      queue.outboxIsFull = false;
      queue.now += 2 * SECOND;
      queue.catchUp();
    }

    void checkEnd() {
      Stream.concat(
              model.jobs.keySet().stream(), model.batches.keySet().stream().map(Subject::batch))
          .forEach(
              subject -> model.check(subject, queue.ask(new Request.Look(subject, false)), true));
      Answer.Condition condition = (Answer.Condition) queue.ask(new Request.Survey());
      for (Status status : Status.ALL) {
        assertThat(condition.count(status))
            .as("%s", status)
            .isEqualTo(model.count(status::equals))
            .isEqualTo(listed(status, 0));
      }
      List<Answer.Cause> causes = ((Answer.Details) queue.ask(new Request.Examine())).causes();
      causes.forEach(
          each -> assertThat(listed(Status.FAILED, each.cause())).isEqualTo(each.jobs()));
      assertThat(new Causes(queue.rows)
              .mostFrequent(10).stream().mapToLong(Causes.Count::jobs).sum())
          .isEqualTo(condition.count(Status.FAILED));
      assertThat(queue.sent).containsExactlyInAnyOrderElementsOf(model.fired);
    }

    long listed(Status status, long cause) {
      Set<Subject> all = new HashSet<>();
      String cursor = "";
      do {
        Answer.JobViews page = (Answer.JobViews) queue.ask(
            new Request.ListJobs(status, cursor, 17, cause, cause % 3 == 0 ? 0 : queue.now));
        page.jobs().forEach(job -> assertThat(all.add(job.job())).isTrue());
        cursor = page.next();
      } while (!cursor.isEmpty());
      return all.size();
    }

    void checkExpiry() {
      queue.members.clear();
      queue.now += 32 * DAY;
      queue.catchUp();
      assertThat(queue.rows.ascending("", "~", 10)).map(Rows.Row::key).containsExactly(Keys.HEADER);
      assertThat(queue.machine.nextTick()).as("an idle queue does no work").isEqualTo(Header.NEVER);
    }
  }

  @Test
  void the_queue_follows_its_model_and_keeps_its_limits() {
    for (long seed : LongStream.range(0, SimulationSize.of(500)).toArray()) {
      Run run = new Run(seed);
      try {
        IntStream.range(0, 4_000).forEach(_ -> run.step(true));
        run.finish();
        run.checkEnd();
        run.checkExpiry();
      } catch (RuntimeException | AssertionError failed) {
        throw new AssertionError("seed " + seed + " with " + run.limits, failed);
      }
    }
  }
}
