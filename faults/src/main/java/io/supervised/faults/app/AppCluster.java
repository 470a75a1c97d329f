package io.supervised.faults.app;

import io.supervised.launcher.Launcher;
import io.supervised.launcher.TestStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * Starts the processes of an application, and kills the remaining ones on close. Not thread-safe.
 *
 * <p>The driver's {@code supervised.*} system properties override the settings of all nodes, and {@code app.jvm} adds JVM options.
 */
public final class AppCluster implements AutoCloseable {

  private final Path folder;
  private final int heapMegabytes;
  private final Map<String, String> settings;
  private final List<String> beans;
  private final List<AppProcess> started = new ArrayList<>();
  private boolean jvmDefaults;
  private String classPath = System.getProperty("java.class.path");

  /**
   * Starts no node yet.
   *
   * @param folder receives a log for each node name
   * @param settings system properties of all nodes
   */
  public AppCluster(
      Path folder, int heapMegabytes, Map<String, String> settings, Class<?>... beans) {
    this.folder = folder;
    this.settings = Map.copyOf(settings);
    this.beans = Stream.of(beans).map(Class::getName).toList();
    this.heapMegabytes = heapMegabytes;
  }

  /** Gives later nodes the collector and the compilers that the JVM chooses, instead of those for a quick start. */
  public void keepJvmDefaults() {
    jvmDefaults = true;
  }

  /** Gives later nodes another class path, such as that of another release. */
  public void useClassPath(String entries) {
    classPath = entries;
  }

  /** Starts a node with additional settings, and returns before it has joined. */
  public AppProcess start(String name, Map<String, String> more) throws IOException {
    return start(name, more, List.of());
  }

  /** Starts a node behind a command prefix, which can select a network namespace. */
  public AppProcess start(String name, Map<String, String> more, List<String> prefix)
      throws IOException {
    Map<String, String> properties = new TreeMap<>(settings);
    properties.putAll(more);
    System.getProperties().stringPropertyNames().stream()
        .filter(key -> key.startsWith("supervised.") && !key.startsWith("supervised.tck."))
        .forEach(key -> properties.put(key, System.getProperty(key)));
    properties.put("supervised.node.name", name);

    Path log = Files.createDirectories(folder).resolve(name + ".log");
    Launcher launcher =
        jvmDefaults ? Launcher.jvm(AppNode.class, beans) : Launcher.quickJvm(AppNode.class, beans);
    launcher
        .classPath(classPath)
        .options(
            "-Xmx" + heapMegabytes + "m",
            "-XX:+ExitOnOutOfMemoryError",
            "-Dorg.jboss.logging.provider=jdk",
            "-Djava.util.logging.manager=" + ShutdownLogManager.class.getName(),
            "-Djava.util.logging.SimpleFormatter.format=%1$tT.%1$tL %4$s %3$s %5$s%6$s%n")
        .optionsFrom("app.jvm");
    TestStores.memoryUnlessChosen(properties)
        .forEach((key, value) -> launcher.options("-D" + key + "=" + value));
    AppProcess node =
        new AppProcess(name, launcher.behind(prefix).answering().appendLog(log).start(), log);
    started.add(node);
    return node;
  }

  /** Waits until these nodes are the only members and no segment has to move. */
  public static void awaitBalanced(List<AppProcess> nodes) {
    for (AppProcess node : nodes) {
      await(
          "balanced members on " + node.name(),
          () -> Integer.parseInt(node.ask("node.balanced")) == nodes.size());
    }
  }

  /** Polls a condition on this thread for up to ten minutes. An exception ends the wait. */
  public static void await(String what, Callable<Boolean> condition) {
    Awaitility.await(what)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .dontCatchUncaughtExceptions()
        .atMost(AppProcess.TIMEOUT)
        .until(condition);
  }

  /** Shuts these nodes down gracefully and concurrently. */
  public static void stop(List<AppProcess> nodes) {
    nodes.forEach(AppProcess::terminate);
    nodes.forEach(AppProcess::awaitExit);
  }

  @Override
  public void close() {
    started.forEach(AppProcess::kill);
  }
}
