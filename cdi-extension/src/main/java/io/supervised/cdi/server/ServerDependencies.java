package io.supervised.cdi.server;

import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;

/**
 * Makes the server's resources outlive the node. WildFly stops its services in parallel, and closes a resource before an application that
 * declares no reference to it. The other servers stop their applications first. Thread-safe.
 */
public final class ServerDependencies {

  /** The application already depends on the names of its own namespaces. */
  private static final Pattern OF_APPLICATION = Pattern.compile("java:(comp|module|app)/.*");

  private final Queue<AutoCloseable> declared = new ConcurrentLinkedQueue<>();

  /**
   * Makes the server call {@code stop}, and wait for it, before it closes one of these resources.
   *
   * @param names JNDI names; others are ignored
   * @throws io.supervised.StartupException if the server needs a descriptor for that
   */
  public void declare(ClassLoader application, Collection<String> names, Runnable stop) {
    if (!WildFlyServices.isServerOf(application)) {
      return;
    }
    for (String name : names) {
      if (!OF_APPLICATION.matcher(name).matches()) {
        declare(application, name, stop);
      }
    }
  }

  private void declare(ClassLoader application, String name, Runnable stop) {
    String absolute = name.startsWith("java:") ? name : "java:/" + name.replaceFirst("^/", "");
    try {
      new WildFlyServices(application)
          .dependOn(absolute, () -> {
            ServerLog.LOG.closing(name);
            stop.run();
          })
          .ifPresent(declared::add);
    } catch (ReflectiveOperationException | RuntimeException | LinkageError otherRelease) {
      release();
      String reference = "supervised/" + absolute.replaceFirst("^java:/?", "");
      throw ServerLog.LOG.mayCloseEarly(name, reference, absolute, otherRelease);
    }
  }

  /** Called once the node has stopped, or has failed to start. */
  public void release() {
    for (AutoCloseable next = declared.poll(); next != null; next = declared.poll()) {
      try {
        next.close();
      } catch (Exception failed) {
        ServerLog.LOG.notReleased(failed);
      }
    }
  }
}
