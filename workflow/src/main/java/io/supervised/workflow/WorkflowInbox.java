package io.supervised.workflow;

import io.supervised.ChildContext;
import io.supervised.DeliveryPolicy;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.spi.OperatedUnder;
import io.supervised.spi.Relay;
import io.supervised.workflow.Protocol.RunCommand;
import io.supervised.workflow.Protocol.RunMail;
import io.supervised.workflow.Protocol.RunRecipient;
import io.supervised.workflow.Protocol.RunRequest;
import io.supervised.workflow.Protocol.SentSignal;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * <b>Internal:</b> accepts the signals and commands for one run, which may be busy with a step, and forwards them. It
 * expires once the run has them all. A test without bean discovery lists this class and {@link Workflows}.
 */
@Relay
@OperatedUnder(OperatorLimits.OfInbox.class)
@SupervisedEntity(name = "supervised-workflow-inbox", passivateAfter = "10s", expireAfter = "1m")
@DeliveryPolicy(maxAttempts = 20, maxBackoff = "5s", outboxCapacity = 2 * Steps.MAX_OPERATIONS)
public class WorkflowInbox {

  /** The kept fields, which a run reads if it cannot wait for their delivery. */
  record Contents(List<SentSignal> signals, boolean cancelled) {}

  @Inject
  ChildContext self;

  @Inject
  Supervisor supervisor;

  @Keep
  private List<SentSignal> signals = new ArrayList<>();

  @Keep
  private boolean cancelled;

  /** For the container. */
  public WorkflowInbox() {}

  void post(String child, RunRequest request) {
    if (request instanceof SentSignal signal) {
      if (signal.isAmong(signals)) {
        return;
      } else if (signals.size() >= Steps.MAX_OPERATIONS) {
        throw Messages.tooManySignals(child);
      }
      signals.add(signal);
    } else if (request == RunCommand.CANCEL && !cancelled) {
      cancelled = true;
      signals.add(SentSignal.CANCELLATION);
    }
    self.sendReliably(
        supervisor.child(RunRecipient.class, child),
        new RunMail(UUID.fromString(self.id()), request));
  }
}
