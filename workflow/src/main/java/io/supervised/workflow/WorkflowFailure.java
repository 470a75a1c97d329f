package io.supervised.workflow;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * An expected failure, such as a declined payment. In a step, it ends the retries. If it leaves {@code run}, the
 * compensations run. It is recorded as text, so that it is the same in every replay, and therefore has no cause.
 */
public final class WorkflowFailure extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** The step that has failed. */
  private final @Nullable String step;

  /** The class names of that step's exception and its superclasses. */
  private final String[] types;

  /**
   * Creates a failure.
   *
   * @param message of which 1,000 characters are recorded; operators can read it
   */
  public WorkflowFailure(String message) {
    this(new Failure(message, null, List.of()));
  }

  WorkflowFailure(Failure recorded) {
    super(recorded.message());
    this.step = recorded.step();
    this.types = recorded.types().toArray(String[]::new);
  }

  /** {@return the name of the step that has failed} It is empty if {@code run} has created this, or for a cancellation. */
  public Optional<String> step() {
    return Optional.ofNullable(step);
  }

  /**
   * Tests the exception with which the step has failed. A cancelled run has a {@link CancellationException}.
   *
   * @param type compared by name
   * @return whether the exception, or the failure of a future that it wraps, was an instance of that class
   */
  public boolean causedBy(Class<? extends Exception> type) {
    return types().contains(type.getName());
  }

  List<String> types() {
    return List.of(types);
  }
}
