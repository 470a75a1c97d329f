package io.supervised.workflow;

import io.supervised.Entities;
import io.supervised.Supervisor;
import io.supervised.spi.OutboxReceiver;
import io.supervised.spi.ValueCodec;
import io.supervised.workflow.Protocol.RunRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** <b>Internal:</b> carries out the starts, signals and commands that JTA transactions have committed. Thread-safe. */
@ApplicationScoped
public class CommittedRequests implements OutboxReceiver {

  /**
   * The subjects of this outbox are those of {@link RunAccess#subject}. A message is a {@link RunRequest}, or a list whose only
   * element is the stored input of a start.
   */
  static final String NAME = "supervised-workflow";

  @Inject
  Supervisor supervisor;

  @Inject
  Entities<WorkflowInbox> inboxes;

  /** For the container. */
  public CommittedRequests() {}

  static ValueCodec codecOf(Supervisor supervisor) {
    return supervisor.codec(WorkflowInbox.class);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void receive(List<? extends Message> messages) {
    messages.forEach(each -> each.runInContext(() -> carryOut(each.subject(), each.content())));
  }

  private void carryOut(String subject, byte[] message) {
    String[] typeAndId = subject.split("/", 2);
    Class<?> type = supervisor.entityTypes().get(typeAndId[0]);
    if (type == null) {
      throw Messages.workflowNotDeployed(typeAndId[0]);
    }
    RunAccess run =
        new RunAccess(supervisor.entities(type), inboxes, typeAndId[1], supervisor.failures());
    Object request = codecOf(supervisor).decode(message);
    if (request instanceof List<?> input) {
      var _ = run.read().isEmpty() && run.start(input.get(0));
    } else {
      run.read()
          .map(RunAccess.Committed::journal)
          .filter(journal -> journal.ending == null && !journal.hasTaken((RunRequest) request))
          .ifPresent(journal -> run.post(journal, (RunRequest) request));
    }
  }
}
