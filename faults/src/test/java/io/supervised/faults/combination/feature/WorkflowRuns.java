package io.supervised.faults.combination.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.DeliveryPolicy;
import io.supervised.SupervisedEntity;
import io.supervised.faults.combination.bank.Account;
import io.supervised.faults.combination.bank.Bank;
import io.supervised.faults.combination.bank.Transfer;
import io.supervised.faults.combination.run.Audit;
import io.supervised.faults.combination.run.Client;
import io.supervised.faults.combination.run.Feature;
import io.supervised.workflow.History;
import io.supervised.workflow.Signal;
import io.supervised.workflow.Steps;
import io.supervised.workflow.Workflow;
import io.supervised.workflow.WorkflowRun;
import io.supervised.workflow.WorkflowStatus;
import io.supervised.workflow.Workflows;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A workflow makes a transfer: in a step after a signal, or in its compensation after a failure or a cancellation. A clean-up follows each outcome. */
public final class WorkflowRuns implements Feature {
  private static final String CLEAN_UP = "settle";
  private static final Signal<Boolean> CLEARED = new Signal<>("cleared", Boolean.class);

  @SupervisedEntity(passivateAfter = "1s")
  @DeliveryPolicy(maxAttempts = 1, backoff = "20ms", maxBackoff = "500ms")
  public static class Remittance extends Workflow<Transfer, String> {
    @Inject
    Bank bank;

    @Override
    protected String run(Steps steps, Transfer transfer) {
      steps.onEnd(() -> steps.sleep(CLEAN_UP, Duration.ofMillis(5)));
      steps.onFailure(() -> steps.unit("compensate", () -> bank.book(transfer)));
      String reference = steps.call("announce", key -> key);
      steps.sleep("pause", Duration.ofMillis(5));
      boolean cleared = steps.await("clearing", CLEARED, Duration.ofDays(30)).orElseThrow();
      steps.unit("book", () -> {
        if (!cleared) {
          bank.account(transfer.payer()).book(transfer);
          throw new Account.DeclinedException();
        }
        bank.book(transfer);
      });
      return reference;
    }
  }

  @Override
  public List<Class<?>> beans() {
    return List.of(Remittance.class, Workflows.class);
  }

  /** An inbox must not expire while the run deletes it. */
  @Override
  public Map<String, String> settings() {
    return Map.of("supervised.bean.supervised-workflow-inbox.expire-after", "1d");
  }

  @Override
  public void operate(Client client) {
    int ending = client.random().nextInt(3);
    client.transfer(Transfer.Kind.UNIT, (bank, transfer) -> {
      WorkflowRun<Transfer, String> run =
          bank.bean(Workflows.class).of(Remittance.class, transfer.key());
      run.start(transfer);
      if (ending == 0) {
        run.cancel();
      } else {
        run.signal(CLEARED, "clearing", ending == 1);
      }
    });
  }

  @Override
  public void audit(Audit audit) {
    assertThat(audit
            .bank()
            .bean(Workflows.class)
            .query(Remittance.class)
            .equalTo("status", WorkflowStatus.STUCK)
            .ids())
        .as("stuck runs")
        .isEmpty();
    Workflows workflows = audit.bank().bean(Workflows.class);
    for (String id : workflows.query(Remittance.class).ids().toList()) {
      History history = workflows.of(Remittance.class, id).history().orElseThrow();
      if (history.status().isFinal()) {
        assertThat(history.operations())
            .as("the operations of remittance/" + id)
            .last()
            .extracting(History.Entry::name, History.Entry::state)
            .containsExactly(CLEAN_UP, History.State.DONE);
      }
    }
  }

  @Override
  public Set<String> warnings() {
    return Set.of(
        "SUPV04304", // a declined unit is recorded
        "SUPV03523"); // or repeated, if its run is stopping
  }
}
