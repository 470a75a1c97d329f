package io.supervised.workflow;

import io.supervised.workflow.Program.Shape;
import java.util.List;

/** Executes a {@link Program} with Java's own statements, either as a workflow or as plain code. */
abstract class Interpreter {

  private interface Resource extends AutoCloseable {
    @Override
    void close();
  }

  /** Returns whether the operation has taken a signal. */
  abstract boolean perform(Shape shape, String name, boolean cleanUp);

  abstract void onFailure(Runnable compensation);

  abstract void onEnd(Runnable cleanUp);

  /** Precedes each statement, and throws if that has a bug. */
  abstract void pass(String name, boolean cleanUp);

  final void execute(List<Program> block, String round, boolean cleanUp) {
    block.forEach(statement -> execute(statement, round, cleanUp));
  }

  @SuppressWarnings("try") // the resource is only closed
  private void execute(Program code, String round, boolean cleanUp) {
    String name = code.name() + round;
    Runnable body = () -> execute(code.body(), round, cleanUp);
    pass(name, cleanUp);
    switch (code.shape()) {
      case CALL, UNIT, SLEEP, AWAIT -> {
        if (perform(code.shape(), name, cleanUp) && !cleanUp) {
          onFailure(() -> perform(Shape.CALL, "refund " + name, true));
        }
      }
      case FAIL -> throw new WorkflowFailure("declined");
      case LOOP -> List.of("x", "y").forEach(item -> execute(code.body(), round + item, cleanUp));
      case FORWARD_CLOSE -> {
        Resource helper = body::run;
        helper.close();
      }
      case ON_FAILURE -> onFailure(() -> execute(code.body(), round, true));
      case ON_END -> onEnd(() -> execute(code.body(), round, true));
      case RESOURCE -> {
        try (Resource _ = () -> {}) {
          body.run();
        }
      }
      case CATCH_FAILURE -> {
        try {
          body.run();
        } catch (WorkflowFailure handled) {
          execute(code.handler(), round, cleanUp);
        }
      }
      case CATCH_EXCEPTION -> {
        try {
          body.run();
        } catch (Exception handled) {
          execute(code.handler(), round, cleanUp);
        }
      }
      case CATCH_THROWABLE -> {
        try {
          body.run();
        } catch (Throwable handled) {
          execute(code.handler(), round, cleanUp);
        }
      }
    }
  }
}
