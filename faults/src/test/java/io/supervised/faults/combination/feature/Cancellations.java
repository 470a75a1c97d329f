package io.supervised.faults.combination.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.faults.combination.bank.Bank;
import io.supervised.faults.combination.run.Audit;
import io.supervised.faults.combination.run.Client;
import io.supervised.faults.combination.run.Feature;
import io.supervised.workflow.Steps;
import io.supervised.workflow.Workflow;
import io.supervised.workflow.WorkflowRun;
import io.supervised.workflow.WorkflowStatus;
import io.supervised.workflow.Workflows;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/** A run is cancelled at a random step. Each finished step is undone in reverse order, and its clean-up runs, each once. */
public final class Cancellations implements Feature {

  private static final int LEGS = 3;

  private final Set<String> cancelled = ConcurrentHashMap.newKeySet();

  @SupervisedEntity(passivateAfter = "1s")
  public static class Itinerary {
    @Keep
    List<String> entries = new ArrayList<>();

    /** Has no key, so that a repeated unit shows. */
    public void add(String entry) {
      entries.add(entry);
    }

    @ReadOnly
    public List<String> entries() {
      return entries;
    }
  }

  @SupervisedEntity(passivateAfter = "1s")
  public static class Journey extends Workflow<String, String> {
    @Inject
    Entities<Itinerary> itineraries;

    @Override
    protected String run(Steps steps, String id) {
      steps.onEnd(() -> record(steps, "archive"));
      for (int leg = 0; leg < LEGS; leg++) {
        String undo = "undo" + leg;
        record(steps, "book" + leg);
        steps.onFailure(() -> record(steps, undo));
        steps.run(
            "announce" + leg, key -> LockSupport.parkNanos(Duration.ofMillis(10).toNanos()));
      }
      steps.sleep("travel", Duration.ofDays(30));
      return id;
    }

    private void record(Steps steps, String entry) {
      String id = steps.id();
      steps.unit(entry, () -> itineraries.get(id).add(entry));
    }
  }

  @Override
  public List<Class<?>> beans() {
    return List.of(Journey.class, Itinerary.class, Workflows.class);
  }

  @Override
  public Map<String, String> settings() {
    return new WorkflowRuns().settings();
  }

  @Override
  public void operate(Client client) {
    String id = client.key();
    client.ask("starts journey/" + id, bank -> journey(bank, id).start(id));
    LockSupport.parkNanos(Duration.ofMillis(client.random().nextInt(150)).toNanos());
    client.ask("cancels journey/" + id, bank -> {
      journey(bank, id).cancel();
      return true;
    });
    cancelled.add(id);
  }

  private static WorkflowRun<String, String> journey(Bank bank, String id) {
    return bank.bean(Workflows.class).of(Journey.class, id);
  }

  @Override
  public void audit(Audit audit) {
    List<String> ended = audit
        .bank()
        .bean(Workflows.class)
        .query(Journey.class)
        .equalTo("status", WorkflowStatus.CANCELLED)
        .ids()
        .toList();
    if (!audit.restored()) {
      assertThat(ended).as("the cancelled runs").hasSameElementsAs(cancelled);
    }
    for (String id : ended) {
      List<String> entries = audit.bank().entities(Itinerary.class).get(id).entries();
      Deque<String> expected = new ArrayDeque<>();
      long booked = entries.stream().filter(entry -> entry.startsWith("book")).count();
      for (long leg = booked - 1; leg >= 0; leg--) {
        expected.addFirst("book" + leg);
        expected.addLast("undo" + leg);
      }
      expected.addLast("archive");
      assertThat(entries).as("the steps of journey/" + id).containsExactlyElementsOf(expected);
    }
  }
}
