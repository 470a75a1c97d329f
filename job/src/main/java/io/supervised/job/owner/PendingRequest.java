package io.supervised.job.owner;

import io.supervised.job.core.Answer;
import io.supervised.job.core.Request;
import java.util.concurrent.CompletableFuture;

/** A request on its way to a queue. Its {@link QueueLink} guards the fields. */
final class PendingRequest {

  final Request request;

  /** A request whose answer is done is not sent again. */
  final CompletableFuture<Answer> answer = new CompletableFuture<>();

  /** Whether it outlasts any outage. */
  final boolean patient;

  boolean inFlight;

  /** Whether an exchange that has failed may have carried it out. A read is never in doubt. */
  boolean inDoubt;

  PendingRequest(Request request) {
    this.request = request;
    this.patient = request instanceof Request.Look look && look.watch();
  }
}
