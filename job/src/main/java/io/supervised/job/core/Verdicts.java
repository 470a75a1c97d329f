package io.supervised.job.core;

/** The failures that a queue itself records with a job. */
final class Verdicts {

  private Verdicts() {}

  static Failure keepsLosingNodes(int losses, String node) {
    return Failure.of("SUPV08921: " + losses
        + " attempts in a row have vanished with their nodes, the last on '" + node
        + "'. Check whether the job exhausts or crashes its node, and then retry it");
  }

  static Failure vanished(String node) {
    return Failure.of("SUPV08942: The node '" + node
        + "' has left during the attempt, which does not count. Check its log if this recurs");
  }

  static Failure late(long lifetime) {
    return Failure.of("SUPV08943: The job has expired, because it has not started within "
        + lifetime / 1_000 + " ms. Retry it if it is still needed, and add workers if this recurs");
  }

  static Failure lost() {
    return Failure.of(
        "SUPV08925: The record or the input of the job was on a page whose loss an operator has accepted. Check whether it has run, and otherwise submit it again and retry it");
  }
}
