package io.supervised.engine.cluster;

/** Logs a failure to close a resource, so that the remaining resources are still closed. */
final class QuietCloser {

  private QuietCloser() {}

  static void closeQuietly(String what, Runnable close) {
    try {
      close.run();
    } catch (RuntimeException failure) {
      ClusterLog.LOG.uncleanStop(what, failure);
    }
  }
}
