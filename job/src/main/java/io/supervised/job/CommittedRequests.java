package io.supervised.job;

import io.supervised.job.Protocol.Letter;
import io.supervised.job.core.Request;
import io.supervised.spi.OutboxReceiver;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;

/** <b>Internal:</b> carries out the requests that JTA transactions have committed. Thread-safe. */
@ApplicationScoped
public class CommittedRequests implements OutboxReceiver {

  /** The messages of this outbox are those of the {@link Protocol}. They and their subjects are a stored format. */
  static final String NAME = "supervised-job";

  @Inject
  Gateways gateways;

  /** For the container. */
  public CommittedRequests() {}

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String destinationOf(String subject) {
    return JobIds.queueIn(subject);
  }

  /**
   * The requests share an exchange with the queue, except while it has the earlier format, which takes the context from the thread.
   * The subject of a callback existed at its request, so it can only have expired since.
   */
  @Override
  public void receive(List<? extends Message> messages) {
    String queue = destinationOf(messages.getFirst().subject());
    List<Request> requests = new ArrayList<>();
    for (Message each : messages) {
      List<Letter> letter = List.of(new Letter(each.subject(), each.id(), each.content()));
      each.runInContext(() -> {
        if (requests.isEmpty() && !gateways.of(queue).isMigrated()) {
          var _ = gateways.deliver(letter);
        } else {
          requests.addAll(gateways.requestsIn(letter));
        }
      });
    }
    if (!requests.isEmpty()) {
      var _ = gateways.carryOut(queue, requests);
    }
  }
}
