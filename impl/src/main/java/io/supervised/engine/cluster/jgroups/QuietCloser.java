package io.supervised.engine.cluster.jgroups;

import io.supervised.engine.cluster.log.ClusterLog;

/** Logs a failure to close a resource, so that the remaining resources are still closed. */
public final class QuietCloser {

  private QuietCloser() {}

  public static void closeQuietly(String what, Runnable close) {
    try {
      close.run();
    } catch (RuntimeException failure) {
      ClusterLog.LOG.uncleanStop(what, failure);
    }
  }
}
