package io.supervised.workflow;

import io.supervised.NotExecutedException;
import io.supervised.SerializationException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** The exceptions and log messages of workflows. */
final class Messages {

  static final String SUSPENSION =
      "SUPV08700: The workflow is leaving its method, which is no failure. Do not catch this error";

  private static final Logger LOG = System.getLogger("io.supervised.workflow");

  private Messages() {}

  // ---- refusals

  static IllegalArgumentException invalidName(@Nullable String name) {
    return new IllegalArgumentException("SUPV08701: The name or key '" + name
        + "' is invalid. Use 1 to 200 characters that are not all blank");
  }

  static IllegalArgumentException invalidRetry(int attempts, Duration backoff, Duration max) {
    return new IllegalArgumentException(
        "SUPV08702: A Retry has " + attempts + " attempts and a backoff from " + backoff + " to "
            + max + ". Use at least one attempt, and a backoff from zero up to its maximum");
  }

  static IllegalArgumentException invalidSignal(Signal<?> signal) {
    return new IllegalArgumentException("SUPV08703: The value of the signal '" + signal.name()
        + "' is null or of another type. Send a " + signal.type().getName());
  }

  static IllegalArgumentException keptField(Field field) {
    return new IllegalArgumentException("SUPV08704: The field " + nameOf(field)
        + " of a workflow has @Keep. Use a local variable, or keep the value in another entity");
  }

  static IllegalArgumentException ownAttempts(Class<?> workflow) {
    return new IllegalArgumentException(
        "SUPV08705: The @DeliveryPolicy of the workflow " + workflow.getName()
            + " would repeat failed units. Set maxAttempts = 1, and give the steps a Retry");
  }

  static RunNotActiveException unknownRun(String run) {
    return new RunNotActiveException(
        "SUPV08706: The run '" + run + "' does not exist. Start it first");
  }

  static IllegalStateException workflowNotDeployed(String type) {
    return new IllegalStateException("SUPV08751: This node lacks the workflow '" + type
        + "', for which a transaction has committed a request. Deploy it on all nodes");
  }

  static RunNotActiveException endedRun(String run, WorkflowStatus status) {
    return new RunNotActiveException("SUPV08707: The run '" + run + "' has ended as " + status
        + ". Start a run with another id");
  }

  static IllegalStateException cancelledBeforeCommit(String run) {
    return new IllegalStateException(
        "SUPV08727: The run '" + run
            + "' cannot be cancelled in the transaction that starts it, because its steps could run first."
            + " Start it only once it is wanted, roll the transaction back, or cancel it after the commit");
  }

  static IllegalStateException tooManySignals(String run) {
    return new IllegalStateException("SUPV08708: The run '" + run
        + "' has received 1,000 signals. Send a stream of messages to an entity instead");
  }

  static IllegalStateException noRoomForSignal(String run, String signal) {
    return new IllegalStateException("SUPV08740: The run '" + run + "' has no room for the signal '"
        + signal + "' within supervised.state.max-size. Send an id instead of a document");
  }

  static CancellationException cancelled() {
    return new CancellationException("SUPV08709: The run was cancelled");
  }

  static SerializationException unstableOrder(Class<?> table, Class<?> key) {
    return new SerializationException(
        "SUPV08723: A " + table.getName() + " has keys of " + key.getName()
            + ", which lacks hashCode, so each replay would see them in another order. Use a list or a linked set or map",
        key.getName(),
        "value");
  }

  // ---- why a run is stuck

  static StuckException mismatch(String reached, Operation recorded) {
    return new StuckException(
        "SUPV08710: The code reaches " + reached + ", but the run has recorded " + recorded + " ("
            + recorded.state
            + "). Guard a new step with changed(), replace a deleted one with removed(),"
            + " and read clocks and random numbers in steps. The run continues when the code fits",
        true,
        null);
  }

  static StuckException cleanedUp(String reached, Operation cleanUp) {
    return new StuckException(
        "SUPV08741: The code reaches " + reached
            + ", but an exception has already run the later clean-up " + cleanUp
            + ". Cancel the run. To continue it nevertheless, call removed() for that clean-up before this point",
        true,
        null);
  }

  static StuckException signalDropped(String signal) {
    return mistake(
        "SUPV08742: The run has dropped a signal '" + signal
            + "', for which it had no room within supervised.state.max-size. Send a smaller one with another key and resume the run, or cancel it");
  }

  static StuckException unreadable(Object owner, RuntimeException cause) {
    return new StuckException(
        "SUPV08711: This release cannot read the recorded value of " + owner
            + ". The run continues when its class fits again: " + cause.getMessage(),
        true,
        cause);
  }

  static StuckException noResult(Operation step) {
    return new StuckException(
        "SUPV08724: The code needs the result of " + step
            + ", which the run has recorded without one. Guard the change with changed()",
        true,
        null);
  }

  static StuckException otherType(Object owner, ClassCastException cause, boolean rechecked) {
    return new StuckException(
        "SUPV08726: The code expects another type than the run has recorded for " + owner
            + ". Restore the type, or guard the change with changed(), and resume the run: "
            + cause.getMessage(),
        rechecked,
        cause);
  }

  static StuckException discardedFuture(Operation step, String call) {
    return mistake("SUPV08725: The body of " + step + " discards the future of " + call
        + ", whose failure would be lost. Wait for it, as with join(), and resume the run."
        + " If its outcome does not matter, put @AcceptUnsafe(\"SUPV08725\") on that method");
  }

  static StuckException unreadableClass(String type) {
    return mistake("SUPV08736: Cannot read " + type
        + ", so the futures and result types of its steps cannot be checked. Make its class file available as a resource,"
        + " or put @AcceptUnsafe(\"SUPV08736\") on the workflow's method run, and resume the run");
  }

  static StuckException skippedUndo(String place) {
    return mistake(
        "SUPV08746: The run has finished steps and no compensation, and its cancellation would skip the steps"
            + " in the handler of WorkflowFailure around " + place
            + ". If they undo earlier steps, register them with steps.onFailure(...) instead, and keep their names."
            + " Otherwise put @AcceptUnsafe(\"SUPV08746\") on that method. Then resume the run");
  }

  /** It is a mismatch if earlier code has passed that point. */
  static StuckException unexpected(Throwable thrown, boolean mismatch) {
    return new StuckException(
        "SUPV08712: The workflow has thrown " + thrown
            + ". Correct it and resume the run, or cancel the run. Throw WorkflowFailure to compensate",
        mismatch,
        thrown);
  }

  static StuckException cleanUpFailed(Throwable thrown) {
    return new StuckException(
        "SUPV08713: A compensation or clean-up has failed with " + thrown
            + ". Remove the cause, and resume the run",
        false,
        thrown);
  }

  static StuckException unstorable(Object owner, SerializationException cause) {
    return new StuckException(
        "SUPV08714: The result of " + owner
            + " cannot be stored. Correct it and resume the run, which computes it again: "
            + cause.getMessage(),
        false,
        cause);
  }

  static StuckException notCommitted(Object owner, Throwable cause) {
    return new StuckException(
        "SUPV08715: The node could not commit " + owner + ". Remove the cause, and resume the run: "
            + cause,
        false,
        cause);
  }

  static StuckException repeatedName(String name) {
    return mistake("SUPV08716: The run uses the name '" + name
        + "' twice. Give a clean-up its own name, and in a loop append the id of the item");
  }

  static StuckException tooManyOperations(String name) {
    return mistake(
        "SUPV08717: The operation '" + name
            + "' exceeds the limit of 1,000. Do more in each step, or divide the work among several runs");
  }

  static StuckException outsideStep(String description) {
    return mistake("SUPV08718: The workflow attempts " + description
        + " outside a step, which each replay would repeat. Move it into a step");
  }

  static StuckException misplaced(String operation, String place) {
    return mistake("SUPV08719: The workflow uses '" + operation + "' " + place
        + ", where that is not possible. Move it");
  }

  static StuckException stepInCleanUp(String operation, String place) {
    return mistake("SUPV08754: The workflow reaches '" + operation
        + "' in a finally block, in the close() of a resource or in a handler of errors, at "
        + place
        + ", where a cancellation would skip it. Before the try, write steps.onEnd(() -> steps.run(...))"
        + " or steps.onFailure(...) instead, keep the step's name, and resume the run");
  }

  static StuckException otherThread() {
    return mistake(
        "SUPV08720: Steps is used on another thread, or after its invocation of run has ended."
            + " Run the steps one after another, on the thread of that method");
  }

  static StuckException changedCapture(Operation step, Class<?> type) {
    return mistake("SUPV08721: The body of " + step + " has changed a " + type.getTypeName()
        + " of the method around it, which a replay cannot restore. Return the value instead."
        + " If the run is resumed, it continues without that change");
  }

  static StuckException changedField(Field field) {
    return mistake("SUPV08722: The workflow has changed its field " + nameOf(field)
        + ", which a replay cannot restore. Use a local variable, or declare a cache transient");
  }

  private static StuckException mistake(String message) {
    return new StuckException(message, false, null);
  }

  private static String nameOf(Field field) {
    return field.getDeclaringClass().getSimpleName() + "." + field.getName();
  }

  // ---- for operators

  static final String RUN_TERMINATION =
      "SUPV04224: A workflow run that is terminated before its end runs no compensation, and its finished steps remain in effect."
          + " To undo the steps of a run, cancel it instead";

  static final String INBOX_TERMINATION =
      "SUPV04225: A terminated workflow inbox can lose the signals and commands that its run has not received."
          + " If the problem messages-dropped appears, send them again";

  static String runsStuck(int count, String run) {
    return "SUPV04220: The number of stuck workflow runs is " + count + ", including '" + run
        + "'. Its page or 'inspect' shows the cause. Correct that, then resume or cancel the run";
  }

  static String reminderOfRun(String run, String id) {
    return "SUPV04221: The workflow run '" + run + "' needs its delivery '" + id
        + "', so nothing of this child was discarded. Resume or cancel the run, on its page or with 'act'";
  }

  static String mailOfRun(String id, String inbox, String run) {
    return "SUPV04222: Delivery '" + id + "' of child '" + inbox
        + "' is an accepted signal or command for the workflow run '" + run
        + "', so nothing of this child was discarded. Correct the cause of any failure, and retry it";
  }

  static String progressOfRun(String field, String child) {
    return "SUPV04223: The field '" + field + "' of child '" + child
        + "' controls the progress of a workflow run, so the state was not replaced."
        + " Edit only the run's values, and resume or cancel it on its page or with 'act'";
  }

  // ---- the log

  static IllegalArgumentException unknownChoice(
      String what, String given, Collection<String> choices) {
    return new IllegalArgumentException(
        "SUPV08750: There is no " + what + " '" + given + "'. Use one of " + choices);
  }

  static void logStuck(String run, Throwable reason) {
    LOG.log(
        Level.WARNING, "SUPV08730: The run '" + run + "' is stuck. " + reason.getMessage(), reason);
  }

  static void logLastAttempt(String run, Operation step, Throwable failure) {
    LOG.log(
        Level.WARNING,
        "SUPV08731: The " + step + " of the run '" + run + "' has failed in the last of "
            + step.attempts + " attempts, and throws WorkflowFailure",
        failure);
  }

  static void logRefused(String run, Operation step, Throwable refusal) {
    LOG.log(
        Level.WARNING,
        "SUPV08743: The node has refused the " + step + " of the run '" + run + "' " + step.refusals
            + " times, which uses up no attempt. Remove the cause, or cancel the run",
        refusal);
  }

  static void logSignalDropped(String run, String signal) {
    LOG.log(
        Level.WARNING,
        "SUPV08745: The cancelled or ended run '" + run + "' has dropped a signal '" + signal
            + "', for which it had no room within supervised.state.max-size. Check whether that signal needs a compensation");
  }

  static NotExecutedException interrupted(Operation step) {
    return new NotExecutedException("SUPV08733: The " + step
        + " has failed while its run was stopping on this node, and is repeated");
  }
}
