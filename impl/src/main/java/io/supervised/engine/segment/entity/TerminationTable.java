package io.supervised.engine.segment.entity;

import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.segment.Activation;
import io.supervised.engine.segment.ChildController;
import io.supervised.engine.segment.SegmentChildren;
import io.supervised.engine.segment.SegmentContext;
import java.util.function.BooleanSupplier;

/**
 * Decides the next step of a {@link DeferredTermination}. The first row that applies decides, and the later rows are not evaluated.
 *
 * @param announces whether the end of the child is observed
 * @param forced whether its reliable messages may be given up
 */
record TerminationTable(SegmentContext context, String child, boolean announces, boolean forced) {

  enum Step {
    /** Write the tombstone. */
    AT_ONCE,
    /** Let the child commit its own termination. */
    COMMIT,
    /** Activate the passivated child, and decide again. */
    WAKE,
    /** Decide again after the next start of the child. */
    AWAIT_START,
    /** Decide again later. */
    WAIT,
    /** Leave the child, because it cannot deliver its outbox. */
    REFUSE
  }

  private record Row(BooleanSupplier applies, Step step) {}

  Step ofPassivated(ChildEntry entry) {
    SegmentChildren children = context.children();
    boolean inUnit = entry.work().inUnit();
    boolean hasOutbox = !forced && entry.work().messages() > 0;
    return first(
        Step.WAKE,
        new Row(() -> !inUnit && hasOutbox && children.cannotStart(child), Step.REFUSE),
        new Row(
            () ->
                !inUnit && !hasOutbox && !(mayHaveEvents(entry) && children.deliversEvents(child)),
            Step.AT_ONCE),
        new Row(() -> children.hasJustFailed(child), Step.WAIT));
  }

  /** {@code stopped} is as for {@link DeferredTermination}. */
  Step ofWanted(ChildController controller, boolean stopped) {
    SegmentChildren children = context.children();
    Activation activation = controller.activation();
    boolean inUnit = context.isEntity(controller.spec()) && activation.mayBeInUnit();
    boolean active = activation.active().isPresent();
    boolean committing = isCommitting(controller);
    boolean hasOutbox = !forced && mayHaveMessages(activation, stopped);
    return first(
        Step.WAIT,
        // A unit of work must end first, whether or not the child has events.
        new Row(() -> inUnit && (!active || committing), Step.WAIT),
        new Row(() -> inUnit, Step.COMMIT),
        // The outbox is delivered first, which takes an active child.
        new Row(() -> hasOutbox && cannotStart(controller), Step.REFUSE),
        new Row(() -> hasOutbox && !active, Step.AWAIT_START),
        new Row(() -> hasOutbox && committing, Step.WAIT),
        new Row(() -> hasOutbox, Step.COMMIT),
        // No event can be delivered.
        new Row(() -> !children.deliversEvents(child) || controller.isGivenUp(), Step.AT_ONCE),
        // The child is starting, stopping or in its backoff.
        new Row(() -> !active && mayHaveEvents(controller, stopped), Step.AWAIT_START),
        new Row(() -> !active, Step.AT_ONCE),
        // The child is active. If it can be closed, it has no events and fires no more.
        new Row(() -> committing, Step.WAIT),
        new Row(() -> announces, Step.COMMIT),
        new Row(() -> children.closeForEvents(child, activation.lastToken()), Step.AT_ONCE),
        new Row(() -> children.hasEvents(child), Step.COMMIT));
  }

  /** A start that waits for the termination cannot be awaited. */
  private boolean mayHaveMessages(Activation activation, boolean stopped) {
    return activation.hasInstance()
        ? (stopped || activation.active().isPresent())
            && context.children().mayHaveMessages(child, activation.lastToken())
        : activation.work().messages() > 0;
  }

  private boolean cannotStart(ChildController controller) {
    return !controller.activation().hasInstance()
        && (controller.isGivenUp() || context.children().cannotStart(child));
  }

  static boolean isCommitting(ChildController controller) {
    return !controller.endingBy().equals(DesiredState.NO_OPERATION);
  }

  /**
   * Only an activation can announce the end, or tell whether the messages that the entry counts are events. A start that could not read the
   * record leaves a due time, but no number of messages.
   */
  private boolean mayHaveEvents(ChildEntry passivated) {
    return announces
        || passivated.work().messages() > 0
        || (!passivated.work().isNone() && context.children().hasFailedToStart(child));
  }

  private boolean mayHaveEvents(ChildController inactive, boolean stopped) {
    Activation activation = inactive.activation();
    boolean uncounted =
        context.isEntity(inactive.spec()) && context.children().hasFailedToStart(child);
    return activation.isRunning()
        ? stopped
        : announces || uncounted || activation.work().messages() > 0;
  }

  private static Step first(Step otherwise, Row... rows) {
    for (Row row : rows) {
      if (row.applies().getAsBoolean()) {
        return row.step();
      }
    }
    return otherwise;
  }
}
