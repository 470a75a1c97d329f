package io.supervised.workflow;

/** The status of a run, which queries find in the field {@code status}. */
public enum WorkflowStatus {
  /** It runs a step, waits, compensates or cleans up. */
  RUNNING,
  /** It cannot continue without a correction. {@link History#failure()} says why. */
  STUCK,
  /** It has returned a result, and its clean-ups have finished. */
  COMPLETED,
  /** It has thrown a {@link WorkflowFailure}, and its compensations and clean-ups have finished. */
  FAILED,
  /** It was cancelled, and its compensations and clean-ups have finished. */
  CANCELLED;

  /** {@return whether the run has ended} */
  public boolean isFinal() {
    return this != RUNNING && this != STUCK;
  }
}
