package io.supervised.job.owner;

import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The exceptions and log messages of the owners of queues and of the links to them. */
public final class OwnerMessages {

  private static final System.Logger LOG = System.getLogger("io.supervised.job");

  private OwnerMessages() {}

  /** Ids and failures are the text of users, which must not begin a line of its own. */
  public static String line(String text) {
    return text.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]+", " ");
  }

  static String lostPage(String queue, String page, String content) {
    return "SUPV08990: The queue '" + queue + "' stops, because its page '" + page
        + "' is missing or damaged. The page has " + content
        + ". Restore a backup, or run 'supervised act supervised-queue/" + queue
        + " accept-loss', which fails the affected jobs";
  }

  static String pagesFail(String queue, Throwable cause) {
    return "SUPV08991: The queue '" + queue
        + "' cannot write or delete its pages, and keeps trying. Check the store and the other problems: "
        + line(String.valueOf(cause));
  }

  static String notEditable(String child) {
    return "SUPV08992: The entity '" + child
        + "' stores the jobs of a queue, and cannot be edited. Cancel or retry a job instead";
  }

  static NotExecutedException notAnswered(
      String queue, Duration deadline, @Nullable Throwable cause) {
    NotExecutedException refusal = new NotExecutedException("SUPV08993: The queue '" + queue
        + "' has not taken a request within " + deadline.toMillis()
        + " ms, so it had no effect. Repeat it, and check the problem list if this recurs");
    refusal.initCause(cause);
    return refusal;
  }

  static OutcomeUnknownException notConfirmed(String queue, @Nullable Throwable cause) {
    OutcomeUnknownException unknown = new OutcomeUnknownException(
        "SUPV08994: The queue '" + queue
            + "' has not confirmed a request, which may have had its effect. Repeat it, and check the problem list if this recurs");
    unknown.initCause(cause);
    return unknown;
  }

  static NotExecutedException stopped(String queue) {
    return new NotExecutedException("SUPV08995: This node no longer reaches the queue '" + queue
        + "', because the application stops. Ask on another node");
  }

  static void logLoss(String message) {
    LOG.log(System.Logger.Level.ERROR, message);
  }

  static void logLossAccepted(String queue, long failed) {
    LOG.log(
        System.Logger.Level.WARNING,
        "SUPV08996: The queue '" + queue + "' continues without its lost pages, and has failed "
            + failed
            + " jobs that were on them. List its failed jobs, and submit those again that have not run");
  }

  /** A failover or a stop causes a few failures in a row, which need no attention. */
  static void logUnreachable(String queue, int failures, Throwable cause) {
    LOG.log(
        failures == 20 ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG,
        "SUPV08932: This node cannot reach the queue '" + queue
            + "', and keeps trying. Check the problem list if no jobs start: " + cause);
  }

  static void logCallbackDropped(String sender, String receiver, Throwable cause) {
    LOG.log(
        System.Logger.Level.WARNING,
        "SUPV08935: The callback of '" + line(sender) + "' to '" + line(receiver)
            + "' is dropped. Give its receiver a @Receive method for the message",
        cause);
  }

  static void logCallbackLost(String sender) {
    LOG.log(
        System.Logger.Level.WARNING,
        "SUPV08997: A callback of '" + sender
            + "' is dropped, because its page is lost. Check whether a receiver still waits for a job");
  }

  static void logCallbackWaits(String sender, Throwable cause) {
    LOG.log(
        System.Logger.Level.WARNING,
        "SUPV08998: A callback of '" + sender
            + "' waits, and is tried each second. Resolve the parked messages of that child, or deploy a release that can read the callback",
        cause);
  }

  static String notTerminated(String name) {
    return "SUPV08999: '" + name
        + "' stores the jobs of a queue, so nothing was terminated. Remove jobs with 'cancel-jobs' and 'delete-jobs'";
  }
}
