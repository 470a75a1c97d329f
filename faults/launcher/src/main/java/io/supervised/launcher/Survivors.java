package io.supervised.launcher;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The JVMs that a broken-off test or campaign would leave running, where they could join the clusters of the next one. */
final class Survivors {

  private static final Set<LaunchedProcess> JVMS = ConcurrentHashMap.newKeySet();

  static {
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> JVMS.forEach(LaunchedProcess::beginKill), "end-of-jvms"));
  }

  private Survivors() {}

  static void killAtShutdown(LaunchedProcess jvm) {
    JVMS.removeIf(earlier -> !earlier.isAlive());
    JVMS.add(jvm);
  }
}
