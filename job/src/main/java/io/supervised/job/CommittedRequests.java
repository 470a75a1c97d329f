package io.supervised.job;

import io.supervised.job.Protocol.Letter;
import io.supervised.spi.OutboxReceiver;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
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

  /** The subject of a callback existed at its request, so it can only have expired since. */
  @Override
  public void receive(String subject, String id, byte[] message) {
    var _ = gateways.deliver(List.of(new Letter(subject, id, message)));
  }
}
