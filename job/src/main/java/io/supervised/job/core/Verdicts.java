package io.supervised.job.core;

/** The failures that a queue itself records with a job. */
final class Verdicts {

  private Verdicts() {}

  static String keepsLosingNodes(int losses, String node) {
    return "SUPV08921: " + losses
        + " attempts in a row have vanished with their nodes, the last on '" + node
        + "'. Check whether the job exhausts or crashes its node, and then retry it";
  }

  static String lost() {
    return "SUPV08925: The record or the input of the job was on a page whose loss an operator has accepted. Check whether it has run, and otherwise submit it again and retry it";
  }
}
