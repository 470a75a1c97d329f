package io.supervised.job;

import static io.supervised.job.owner.OwnerMessages.line;

import io.supervised.SerializationException;
import io.supervised.spi.Failures;
import java.lang.System.Logger.Level;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The exceptions and log messages of attempts, and of the values that they read and write. */
final class AttemptMessages {

  private static final System.Logger LOG = System.getLogger("io.supervised.job");
  private static final int MAX_FAILURE_LENGTH = 1_000;
  private static final String CAUSED_BY = "; caused by ";

  private AttemptMessages() {}

  static SerializationException tooLarge(String what, Class<?> type) {
    return new SerializationException(
        "SUPV08906: The " + what + " of a job, a " + type.getTypeName()
            + ", takes more than half of supervised.state.max-size. Store the data elsewhere and pass a reference to it, or raise that limit",
        type.getName(),
        what);
  }

  static SerializationException unwritable(String what, Class<?> type, Throwable cause) {
    return new SerializationException(
        "SUPV08939: The " + what + " of a job, a " + type.getTypeName()
            + ", cannot be written. Pass a value that nothing changes meanwhile, and see the cause",
        type.getName(),
        what,
        cause);
  }

  static SerializationException otherType(String what, Class<?> found, Type declared) {
    return new SerializationException(
        "SUPV08940: The stored " + what + " of the job has a " + found.getTypeName()
            + ", but the handler of this release declares " + declared.getTypeName()
            + ". Keep the type while such jobs exist, or give the new type a queue of its own",
        found.getName(),
        what);
  }

  static IllegalArgumentException invalidProgress(int percent) {
    return new IllegalArgumentException(
        "SUPV08914: The progress of a job cannot be " + percent + ". Pass 0 to 100");
  }

  static String shorten(String failure) {
    return failure.substring(0, Math.min(failure.length(), MAX_FAILURE_LENGTH));
  }

  /** One line of a limited length. */
  private static String brief(String text) {
    return line(shorten(text));
  }

  /** If the text of all causes is too long, the outermost and the innermost share the room. */
  static String describe(Throwable printable) {
    List<String> chain = Failures.withCauses(printable)
        .map(cause -> shorten(
            String.valueOf(cause instanceof JobFailure ? cause.getMessage() : cause.toString())))
        .toList();
    String whole = String.join(CAUSED_BY, chain);
    if (whole.length() <= MAX_FAILURE_LENGTH || chain.size() == 1) {
      return whole;
    }
    String outermost = chain.get(0);
    return outermost.substring(0, Math.min(outermost.length(), MAX_FAILURE_LENGTH / 2))
        + CAUSED_BY
        + chain.get(chain.size() - 1);
  }

  static String holdPermits(String queue, int attempts, String job) {
    return "SUPV08938: On this node, " + attempts + " permits of the queue '" + queue
        + "' are held by handlers that ignore their interrupt, such as that of the job '"
        + line(job)
        + "'. The log has their stacks. Give their sockets and queries a timeout, and restart the node if they never end";
  }

  static String timedOut(Duration limit) {
    return "SUPV08920: The attempt has exceeded its time limit of " + limit.toMillis()
        + " ms. Shorten the work, or raise the timeout of the queue";
  }

  static String unreadableInput(SerializationException cause) {
    return "SUPV08922: This release cannot read the input, so the job waits for another. Deploy a release that can on all nodes, or cancel the job. "
        + cause.getMessage();
  }

  static String postponesJobs(String queue) {
    return "SUPV08924: This node postpones jobs of the queue '" + queue
        + "', because it cannot read their inputs. Deploy a release that can on all nodes, or cancel the scheduled jobs that have this failure";
  }

  static void logFailed(String job, String reason, @Nullable Throwable cause) {
    LOG.log(
        Level.WARNING,
        "SUPV08930: The job '" + line(job)
            + "' has failed for good. Remove the cause, and retry it: " + brief(reason),
        cause);
  }

  static void logAttemptFailed(
      String job, int attempt, int attempts, String reason, Throwable cause) {
    LOG.log(
        Level.WARNING,
        "SUPV08936: Attempt " + attempt + " of " + attempts + " of the job '" + line(job)
            + "' has failed, and another follows. Remove the cause if this recurs: "
            + brief(reason),
        cause);
  }

  static void logObserverFailed(String job, String reason, Throwable cause) {
    LOG.log(
        Level.WARNING,
        "SUPV08944: The method onFailure has failed for the job '" + line(job)
            + "'. Unless it has thrown a JobFailure, it is called again. Remove the cause, or cancel the job: "
            + brief(reason),
        cause);
  }

  static void logInterruptIgnored(String job, Duration time, Throwable stack) {
    LOG.log(
        Level.WARNING,
        "SUPV08937: The handler of the job '" + line(job) + "' still runs " + time.toSeconds()
            + " s after its interrupt, and keeps its permit until it ends. Give its sockets and queries a timeout, or let it check isActive()",
        stack);
  }

  static void logPostponed(String job, String reason) {
    LOG.log(Level.WARNING, brief(reason) + " (job '" + line(job) + "')");
  }

  static String inputLost() {
    return "SUPV08941: The page with the input of the job is lost. Restore a backup, or submit the job with another id";
  }

  static void logValueUnreachable(String job, boolean unexpected, Throwable cause) {
    LOG.log(
        unexpected ? Level.WARNING : Level.DEBUG,
        "SUPV08931: The worker cannot read the input or store the result of the job '" + line(job)
            + "', so its queue offers it again. Check the problem list if this recurs: " + cause);
  }
}
