package io.supervised.engine.cluster;

import io.supervised.engine.log.ClusterLog;

/** Logs a failure to close a resource, so that the remaining resources are still closed. */
final class Closing {

  private Closing() {}

  static void quietly(String what, Runnable close) {
    try {
      close.run();
    } catch (RuntimeException untidy) {
      ClusterLog.LOG.untidyStop(what, untidy);
    }
  }
}
