package io.supervised.job;

import static io.supervised.job.owner.OwnerMessages.line;

import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.OverloadedException;
import io.supervised.StateUnavailableException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** The exceptions and log messages of job queues, apart from {@link AttemptMessages}. */
final class Messages {

  private static final System.Logger LOG = System.getLogger("io.supervised.job");

  private Messages() {}

  static String invalidMember(Class<?> handler, String member, Object value, String expected) {
    return "SUPV08900: The @JobQueue of " + handler.getName() + " has " + member + " = '" + value
        + "'. Use " + expected;
  }

  static String invalidSetting(String key, String value, String expected) {
    return "SUPV08929: The setting " + key + " is '" + value + "'. Use " + expected;
  }

  static String postponed(Duration delay) {
    return "SUPV08983: The handler has postponed its job for " + delay
        + ". Let this exception pass, because the attempt has ended";
  }

  static String notAHandler(Class<?> type) {
    return "SUPV08901: " + type.getName()
        + " has @JobQueue, but cannot run a job. Implement JobHandler";
  }

  static String sameName(String queue, Class<?> one, Class<?> other) {
    return "SUPV08902: The queue '" + queue + "' is declared by both " + one.getName() + " and "
        + other.getName() + ". Give one of them another name";
  }

  static IllegalArgumentException noHandler(Class<?> type) {
    return new IllegalArgumentException(
        "SUPV08903: This node has no queue for " + type.getName()
            + ", so nothing was submitted. Annotate that class with @JobQueue, and deploy it as a bean");
  }

  static IllegalArgumentException invalidId(@Nullable String id) {
    return new IllegalArgumentException(
        "SUPV08904: The id of a job or a batch needs 1 to " + WorkQueue.MAX_ID_LENGTH
            + " characters, but got " + (id == null ? "null" : id.codePointCount(0, id.length()))
            + ". Use a hash of a longer text");
  }

  static IllegalArgumentException startTooLate(Object start) {
    return new IllegalArgumentException(
        "SUPV08905: A job cannot start after " + start + ". Choose a time within 100 years");
  }

  static OverloadedException full(String queue, int capacity) {
    return new OverloadedException(
        "SUPV08907: The queue '" + queue + "' has no room within its capacity of " + capacity
            + " jobs, so nothing was submitted. Submit later, add workers, or raise the capacity");
  }

  static NoSuchChildException absent(Object subject) {
    return new NoSuchChildException(
        "SUPV08908: The " + subject
            + " was never submitted, has expired, or belongs to a transaction or a call of an entity that has not committed. Check its id, ask after the commit, or wait with whenEnded. Only Batch.job finds a job of a batch");
  }

  static JobNotActiveException unknown(Object subject) {
    NoSuchChildException cause = absent(subject);
    JobNotActiveException unknown = new JobNotActiveException(String.valueOf(cause.getMessage()));
    unknown.initCause(cause);
    return unknown;
  }

  static JobFailure noResult(Job<?> job, JobStatus status, @Nullable String failure) {
    return new JobFailure("SUPV08909: The " + job + " has no result, because it "
        + (status == JobStatus.FAILED ? "has failed: " + failure : "was cancelled")
        + (status != JobStatus.FAILED && failure != null ? ". Its last failure: " + failure : ""));
  }

  static IllegalStateException notDone(Job<?> job) {
    return new IllegalStateException(
        "SUPV08910: The " + job + " has not ended. Wait for its batch with whenDone or whenEnded");
  }

  static IllegalArgumentException batchTooLarge(Batch<?, ?> batch, int size) {
    return new IllegalArgumentException("SUPV08911: The " + batch + " would have " + size
        + " jobs. Divide it into batches of at most " + Batch.MAX_SIZE);
  }

  static IllegalArgumentException otherBatchSize(String batch, int known, int given) {
    return new IllegalArgumentException("SUPV08912: The " + batch + " exists with " + known
        + " jobs instead of " + given + ". Use another id for other inputs");
  }

  static OutcomeUnknownException partlySubmitted(Throwable cause) {
    OutcomeUnknownException unknown = new OutcomeUnknownException(
        "SUPV08913: Only a part of a batch may be submitted, because of " + cause
            + ". Repeat the submission, or cancel the batch");
    unknown.initCause(cause);
    return unknown;
  }

  static IllegalArgumentException unknownChoice(
      String what, String given, Collection<String> choices) {
    return new IllegalArgumentException(
        "SUPV08915: There is no " + what + " '" + given + "'. Use one of " + choices);
  }

  static IllegalStateException noQueue(String queue) {
    return new IllegalStateException(
        "SUPV08916: This node has no handler for the queue '" + queue
            + "', so it cannot reach its jobs. Deploy the handler here too, and use requiredLabels to keep its jobs off this node");
  }

  static IllegalStateException renamedQueue(String queue, String other, Class<?> handler) {
    return new IllegalStateException("SUPV08917: Nothing was submitted to the new queue '" + queue
        + "', because the queue '" + other
        + "' has unfinished jobs with such inputs, and no node runs them. If " + handler.getName()
        + " was renamed, add name = \"" + other
        + "\" to its @JobQueue. Otherwise cancel those jobs, or add @Removed(beans = \"" + other
        + "\") to it");
  }

  static IllegalArgumentException invalidTimeout(Duration timeout) {
    return new IllegalArgumentException(
        "SUPV08918: A wait for a job or a batch cannot have the timeout " + timeout
            + ". Pass a positive one");
  }

  static IllegalArgumentException invalidCursor(String cursor) {
    return new IllegalArgumentException("SUPV08919: '" + cursor
        + "' is no cursor of this list of jobs. Pass the value 'next' of the previous page");
  }

  static StateUnavailableException resultLost(String job) {
    return new StateUnavailableException("SUPV08926: The page with the result of the " + job
        + " is lost, or has just expired. Restore a backup, or submit the job with another id");
  }

  static IllegalStateException pauseInUnit(String queue) {
    return new IllegalStateException("SUPV08927: A unit of work cannot pause or resume the queue '"
        + queue + "', because a rollback would not undo that. Do it before or after the unit");
  }

  static NotExecutedException interrupted(String queue) {
    return new NotExecutedException(
        "SUPV08928: The caller was interrupted while it asked the queue '" + queue
            + "', which has had no effect. Repeat the request if it is still needed");
  }

  static IllegalStateException outcomeAfterCommit(String job) {
    return new IllegalStateException(
        "SUPV08984: The " + job
            + " was not submitted, because trySubmit cannot know its outcome before this transaction, unit of work or call of an entity commits. Use submit, or in a JTA transaction outsideTransaction().trySubmit");
  }

  static IllegalStateException needsUpgrade(String queue) {
    return new IllegalStateException("SUPV08985: The queue '" + queue
        + "' has refused a request, because nodes of the earlier release lack that feature. Use it once the rolling upgrade has reached format level "
        + Migration.LEVEL);
  }

  static IllegalStateException batchNotReplaced(String id) {
    return new IllegalStateException(
        "SUPV08986: The batch '" + id
            + "' cannot take the place of another. Get it from a queue without replacing() and reusingIds(), and give a further batch another id");
  }

  static IllegalArgumentException invalidLifetime(Duration wait) {
    return new IllegalArgumentException(
        "SUPV08987: A job cannot expire after " + wait + ". Choose 1 ms to 100 years");
  }

  static IllegalStateException noInput(String job) {
    return new IllegalStateException(
        "SUPV08988: The " + job
            + " has no input, because it has succeeded, or was cancelled before its submission. Read the input of a job that has failed or not ended");
  }

  static IllegalArgumentException otherQueue(Job<?> job, String queue) {
    return new IllegalArgumentException("SUPV08989: The " + job + " is not one of the queue '"
        + queue + "'. Ask the queue of its own handler");
  }

  static IllegalArgumentException invalidDemand(long count) {
    return new IllegalArgumentException("SUPV08945: The subscriber of a job has requested " + count
        + " values. Request at least 1, as rule 3.9 of Reactive Streams demands");
  }

  static IllegalArgumentException actionForOtherStatus(
      String action, String status, Collection<String> statuses) {
    return new IllegalArgumentException("SUPV08947: An operator cannot " + action + " " + status
        + " jobs, so nothing was done. Choose one of the statuses " + statuses);
  }

  static IllegalArgumentException causeOfOtherStatus(String status) {
    return new IllegalArgumentException(
        "SUPV08948: Only failed jobs have a cause, but the request is for " + status
            + " ones. Leave the cause out, or choose the status failed");
  }

  static String stalled(String queue, Instant oldest) {
    return "SUPV08923: The queue '" + queue + "' starts no job, although one has waited since "
        + oldest.truncatedTo(ChronoUnit.SECONDS)
        + ". Check that a node has its handler and labels, and that no running job hangs";
  }

  // ---- the log

  /** A failover or a stop causes a few failures in a row, which need no attention. */
  private static Level levelOf(int failures) {
    return failures == 5 ? Level.WARNING : Level.DEBUG;
  }

  static void logBatchNotOpened(IllegalArgumentException otherSize) {
    LOG.log(
        Level.WARNING,
        "SUPV08980: A transaction has committed a batch whose id was taken meanwhile. Its further jobs run, but are not counted. "
            + line(String.valueOf(otherSize.getMessage())));
  }

  static void logMigrationFailed(String queue, int failures, Throwable cause) {
    LOG.log(
        levelOf(failures),
        "SUPV08981: The queue '" + queue
            + "' cannot convert the jobs of an earlier release, and keeps trying. Check the problem list if this recurs: "
            + cause);
  }

  static void logSubscriberFailed(String job, Throwable cause) {
    LOG.log(
        Level.WARNING,
        "SUPV08946: The subscriber of the " + line(job)
            + " has thrown an exception, so its subscription is cancelled. Catch it in the subscriber",
        cause);
  }

  static void logMigrated(String queue, long jobs) {
    LOG.log(
        Level.INFO,
        "SUPV08982: The queue '" + queue + "' has converted " + jobs
            + " jobs of an earlier release, and has no further ones. No action is needed");
  }
}
