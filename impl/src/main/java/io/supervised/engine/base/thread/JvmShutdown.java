package io.supervised.engine.base.thread;

/** Detects that the JVM is exiting, as after SIGTERM. */
public final class JvmShutdown {
  private JvmShutdown() {}

  public static boolean hasBegun() {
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
