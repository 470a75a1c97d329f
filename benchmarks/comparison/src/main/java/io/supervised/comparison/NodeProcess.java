package io.supervised.comparison;

import io.supervised.comparison.row.QueuedJobs;
import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import java.io.IOException;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;

/** A node in a process of its own, seen from here. */
public final class NodeProcess {

  private static final List<String> PEER_OPTIONS = List.of(
      // On two cores, CompletableFuture would otherwise start a thread for each task.
      "-Djava.util.concurrent.ForkJoinPool.common.parallelism=2",
      // Hazelcast asks for these.
      "--add-opens=java.base/java.lang=ALL-UNNAMED",
      "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED");

  private final LaunchedProcess process;

  /** Starts it, and does not wait. What it logs is in a file beside the results. */
  NodeProcess(Product product, int number, int size, Workload workload) {
    Launcher launcher = Launcher.jvm(NodeMain.class, product.name(), number, size);
    if (product == Product.PREVIOUS) {
      launcher.classPath(PreviousRelease.classPath());
    }
    process = launcher
        .options(
            workload.options(),
            product.isSupervised() ? List.of() : PEER_OPTIONS,
            "-Dsubmitters=" + QueuedJobs.submitters(workload.work()),
            "-Dnode=" + number,
            "-Xms256m",
            workload.work().hasSmallHeap() ? "-Xmx256m" : "-Xmx1g",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:+DisplayVMOutputToStderr",
            "-Djava.net.preferIPv4Stack=true")
        .answering()
        .log(Results.file(product.name() + "-" + number + ".log"))
        .start();
  }

  /** The next line that it says. */
  String answer() throws IOException {
    return process.readLine().orElseThrow(() -> new IOException("the process of a node has ended"));
  }

  /** Asks it, or lets it do something, and has its answer. */
  public String ask(String order) throws IOException {
    process.send(order);
    return answer();
  }

  public long number(String question) throws IOException {
    return Long.parseLong(ask(question));
  }

  public BitSet here() throws IOException {
    return BitSet.valueOf(Base64.getDecoder().decode(ask("here")));
  }

  /** As {@code kill -9} does. */
  void kill() {
    process.beginKill();
  }
}
