package io.supervised.cdi.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.supervised.cdi.log.ExtensionLog;
import io.supervised.engine.base.thread.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Loads and verifies the classes of the data grid while the container is still busy with the beans, which is much of a node's start. It initializes
 * no class, so it has no other effect and cannot deadlock with the start. Thread-safe.
 */
public final class GridPreloader {

  private static final AtomicBoolean BEGUN = new AtomicBoolean();

  private GridPreloader() {}

  /** Returns at once. Only the first call has an effect. */
  public static void begin() {
    if (!BEGUN.getAndSet(true)) {
      DaemonThreads.create(GridPreloader::run, "supervised-preloader").start();
    }
  }

  /** Ends at the first failure, because the application may have been undeployed. The node itself reports a class that it needs. */
  private static void run() {
    try {
      load(GridPreloader.class.getClassLoader());
    } catch (IOException | ClassNotFoundException | RuntimeException | LinkageError failed) {
      ExtensionLog.LOG.debug("the remaining classes of the data grid are loaded on demand", failed);
    }
  }

  /** A line of the list has a package and the names of its classes. */
  static void load(ClassLoader loader) throws IOException, ClassNotFoundException {
    String list;
    try (InputStream file =
        requireNonNull(GridPreloader.class.getResourceAsStream("grid-classes.txt"))) {
      list = new String(file.readAllBytes(), UTF_8);
    }
    for (String line : list.lines().toList()) {
      String[] names = line.split(" ", -1);
      for (int at = 1; at < names.length; at++) {
        var _ = Class.forName(names[0] + "." + names[at], false, loader).getFields(); // links it
      }
    }
  }
}
