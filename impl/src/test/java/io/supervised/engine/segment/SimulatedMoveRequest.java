package io.supervised.engine.segment;

import static io.supervised.engine.segment.MoveSimulation.CHILD;
import static io.supervised.engine.segment.MoveSimulation.HOME;

import io.supervised.engine.segment.Registrar.Reply;
import java.util.UUID;

/** A user's move in a {@link MoveSimulation} that is retried until it completes. */
final class SimulatedMoveRequest {

  private final MoveSimulation simulation;
  private final UUID operation;
  private final int to;
  private boolean accepted;

  SimulatedMoveRequest(MoveSimulation simulation, UUID operation, int to) {
    this.simulation = simulation;
    this.operation = operation;
    this.to = to;
  }

  int to() {
    return to;
  }

  void begin() {
    askAt(HOME);
  }

  private void askAt(int segment) {
    var _ = simulation
        .send(
            segment,
            registrar -> accepted
                ? registrar.moved(CHILD, operation)
                : registrar.move(CHILD, operation, to, "on=" + to))
        .thenAccept(reply -> simulation.later(() -> answered(reply)));
  }

  private void answered(Reply reply) {
    switch (reply.kind()) {
      case ELSEWHERE -> askAt(reply.asHint().segment());
      case UNSETTLED -> askAt(HOME);
      case DONE -> done();
      default -> throw new AssertionError(reply + ": " + simulation.trace);
    }
  }

  private void done() {
    if (accepted) {
      simulation.arrived();
    } else {
      accepted = true;
      simulation.accepted(to);
      askAt(HOME);
    }
  }
}
