package io.supervised.benchmarks;

import io.supervised.Child;
import io.supervised.Supervisor;
import io.supervised.benchmarks.ContainerCallMeasurement.Counter;
import io.supervised.cdi.SupervisedExtension;
import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;

/**
 * Measures the time from the start of a process to the first reply of a child, alternately without and with the CDS archive of an earlier
 * process. Prints medians.
 */
public final class ColdStartMeasurement {

  private static final int TURNS = 5;

  private ColdStartMeasurement() {}

  /** Runs the measurement; with an argument, one of its processes. */
  public static void main(String[] args) throws Exception {
    if (args.length > 0) {
      System.out.println(millisToFirstAnswer());
      return;
    }
    Path archive = Files.createTempDirectory("classes").resolve("classes.jsa");
    run("-XX:ArchiveClassesAtExit=" + archive);
    List<Integer> usual = new ArrayList<>();
    List<Integer> archived = new ArrayList<>();
    for (int turn = 0; turn < TURNS; turn++) {
      usual.add(run("-Xshare:auto"));
      archived.add(run("-XX:SharedArchiveFile=" + archive));
    }
    System.out.printf(
        "first answer after %d ms; with a CDS archive after %d ms%n",
        median(usual), median(archived));
  }

  private static long millisToFirstAnswer() {
    System.setProperty(
        "supervised.cluster.name", "cold-" + ProcessHandle.current().pid());
    System.setProperty("supervised.transport.port", "19300");
    System.setProperty("supervised.store.type", "memory");
    System.setProperty("supervised.defaults.durability", "handoff");
    try (SeContainer container = SeContainerInitializer.newInstance()
        .disableDiscovery()
        .addExtensions(new SupervisedExtension())
        .addBeanClasses(Counter.class)
        .initialize()) {
      Child<Counter> child =
          container.select(Supervisor.class).get().child(Counter.class, "counter");
      var _ = child.call(counter -> counter.add(1));
      return System.currentTimeMillis() - ManagementFactory.getRuntimeMXBean().getStartTime();
    }
  }

  private static int run(String option) throws IOException {
    LaunchedProcess process = Launcher.jvm(ColdStartMeasurement.class, "process")
        .options("-Xmx512m", "-Xlog:disable", option)
        .classPath(jars())
        .answering()
        .start();
    int millis = Integer.parseInt(process.answer());
    process.awaitExit();
    return millis;
  }

  /** The class path of this process; an archive takes no classes that are not in jars. */
  private static String jars() throws IOException {
    StringJoiner jars = new StringJoiner(File.pathSeparator);
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      Path path = Path.of(entry);
      jars.add(Files.isDirectory(path) ? jarBeside(path).toString() : entry);
    }
    return jars.toString();
  }

  private static Path jarBeside(Path classes) throws IOException {
    try (DirectoryStream<Path> jars =
        Files.newDirectoryStream(classes.resolveSibling(""), "supervised-*SNAPSHOT.jar")) {
      return jars.iterator().next();
    }
  }

  private static int median(List<Integer> values) {
    Collections.sort(values);
    return values.get(values.size() / 2);
  }
}
