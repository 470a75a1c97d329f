package io.supervised.engine.segment.hosting;

/**
 * Detects whether this process is shutting down, as after SIGTERM. By then, a server may have removed resources that
 * children need.
 */
final class JvmShutdown {

  private JvmShutdown() {}

  static boolean hasBegun() {
    Thread probe = new Thread(() -> {}, "supervised-probe");
    try {
      Runtime.getRuntime().addShutdownHook(probe);
      Runtime.getRuntime().removeShutdownHook(probe);
      return false;
    } catch (IllegalStateException shuttingDown) {
      return true;
    }
  }
}
