package io.supervised.workflow;

import static java.util.Objects.requireNonNull;

import io.supervised.AfterRestore;
import io.supervised.BeforeLastSnapshot;
import io.supervised.ChildContext;
import io.supervised.Concurrent;
import io.supervised.Creates;
import io.supervised.DeliveryPolicy;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Supervisor;
import io.supervised.Undeliverable;
import io.supervised.UnitOfWork;
import io.supervised.spi.ConstantWhileNull;
import io.supervised.spi.DefinesRoles;
import io.supervised.spi.Operable;
import io.supervised.spi.OperatedUnder;
import io.supervised.workflow.Protocol.ContinueRun;
import io.supervised.workflow.Protocol.ContinueRunInUnit;
import io.supervised.workflow.Protocol.ReplayCheckedException;
import io.supervised.workflow.Protocol.ResumeStuckRun;
import io.supervised.workflow.Protocol.RunCommand;
import io.supervised.workflow.Protocol.RunMail;
import io.supervised.workflow.Protocol.RunOutcome;
import io.supervised.workflow.Protocol.RunRecipient;
import io.supervised.workflow.Protocol.RunReminder;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.security.PermitAll;
import jakarta.inject.Inject;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * <b>Internal:</b> the entity behind a {@link Workflow}. Applications neither call nor override its methods, whose
 * signatures are wire format.
 *
 * @param <I> the input of a run
 * @param <R> its result
 */
@DeliveryPolicy(maxAttempts = 1, maxBackoff = "30s") // the journal counts the attempts
@OperatedUnder(OperatorLimits.OfRun.class)
public abstract class WorkflowEntity<I extends @Nullable Object, R extends @Nullable Object>
    implements RunRecipient, Operable {

  @Inject
  ChildContext runContext;

  @Inject
  Supervisor runSupervisor;

  @Keep
  @Indexed
  private @Nullable WorkflowStatus status;

  @Keep
  @Indexed
  private @Nullable Instant started;

  @Keep
  private @Nullable Journal journal;

  @SuppressWarnings("NullAway.Init")
  private RunDriver driver;

  WorkflowEntity() {}

  @DefinesRoles
  abstract R run(Steps steps, I input);

  @PostConstruct
  @SuppressWarnings({"unchecked", "NullAway"}) // the input is the one that start was given
  void connectRun() {
    driver =
        new RunDriver(this, (steps, input) -> run(steps, (I) input), runContext, runSupervisor);
  }

  @AfterRestore
  void takeRunOver() {
    if (journal != null) {
      driver.takeOver(journal);
    }
  }

  @BeforeLastSnapshot
  void handRunOff() {
    if (journal != null) {
      driver.handOff(journal);
    }
  }

  /**
   * Records the input, the call context and the first operation.
   *
   * @param storedInput in the form of the journal
   * @return false if the run exists
   */
  @Creates
  public boolean startRun(@Nullable Object storedInput) {
    if (journal != null) {
      return false;
    }
    started = runContext.now();
    journal = driver.start(storedInput);
    index();
    return true;
  }

  /**
   * Attempts the pending call, or ends the pending wait.
   *
   * @param reminder selects this method
   * @throws Exception to roll the turn back
   */
  @Receive
  public void continueRun(ContinueRun reminder) throws Exception {
    driver.advance(requireNonNull(journal), false);
    index();
  }

  /**
   * Attempts the pending unit, which commits with the journal.
   *
   * @param reminder selects this method
   * @throws Exception to roll the unit back
   */
  @Receive
  @UnitOfWork
  public void continueRunInUnit(ContinueRunInUnit reminder) throws Exception {
    driver.advance(requireNonNull(journal), true);
    index();
  }

  /**
   * Records the failure of a turn, which was rolled back with the journal.
   *
   * @param reminder of that turn
   * @param cause never an outage, after which the node repeats the turn
   */
  @Undeliverable
  public void recordRunRollback(RunReminder reminder, Throwable cause) {
    driver.rolledBack(requireNonNull(journal), reminder instanceof ContinueRunInUnit, cause);
    index();
  }

  /**
   * Resumes the run for an operator.
   *
   * @param reminder the parked one
   */
  @Receive
  public void resumeStuckRun(ResumeStuckRun reminder) {
    driver.receive(requireNonNull(journal), RunCommand.RESUME);
    index();
  }

  @Override
  @PermitAll
  public void receiveRunMail(RunMail mail) {
    if (journal != null && journal.run.equals(mail.run())) {
      driver.receive(journal, mail.request());
      index();
    }
  }

  /**
   * Accompanies each cancellation. Unless a unit is pending, it precedes every request and checks its roles again.
   *
   * @param cancellation whether the request is one
   */
  @Concurrent
  @ReadOnly
  public void announceRunRequest(boolean cancellation) {
    if (cancellation) {
      driver.expectCancellation();
    }
  }

  /** {@return the outcome; null until the run has ended} */
  @ReadOnly
  @ConstantWhileNull("journal.ending")
  public @Nullable RunOutcome runOutcome() {
    return journal == null || journal.ending == null
        ? null
        : new RunOutcome(journal.result, journal.failure);
  }

  /**
   * Lends a new instance to a replay.
   *
   * @param exported from {@link WorkflowRun#export}
   * @throws ReplayCheckedException always, so that no entity is created
   */
  @Creates
  @PermitAll
  public void checkExportedRun(byte[] exported) throws ReplayCheckedException {
    throw new ReplayCheckedException(driver.check(exported));
  }

  @Override
  @Concurrent
  @ReadOnly
  @PermitAll
  public OperatorView operatorView() {
    return driver.console().view();
  }

  @Override
  @Concurrent
  @ReadOnly
  @PermitAll
  public void performOperatorAction(String action) {
    driver.console().perform(action);
  }

  private void index() {
    status = requireNonNull(journal).status();
  }
}
