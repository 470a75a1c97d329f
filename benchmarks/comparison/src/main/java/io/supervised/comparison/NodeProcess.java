package io.supervised.comparison;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;

/** A node in a process of its own, seen from here. */
final class NodeProcess {

  private final Process process;
  private final PrintWriter orders;
  private final BufferedReader answers;

  /** Starts it, and does not wait. What it logs is in a file beside the results. */
  NodeProcess(Product product, int number, int size, Workload workload) throws IOException {
    List<String> command = new ArrayList<>(List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xms256m",
        "-Xmx1g",
        // as root, shortens the warm-up where busy threads would starve the JIT compilers
        "-XX:ThreadPriorityPolicy=1",
        "-XX:CompilerThreadPriority=-15",
        "-XX:+DisplayVMOutputToStderr",
        // without it, CompletableFuture begins a thread for each task on a machine with two
        // cores
        "-Djava.util.concurrent.ForkJoinPool.common.parallelism=2",
        "-Djava.net.preferIPv4Stack=true",
        // Hazelcast asks for these
        "--add-opens=java.base/java.lang=ALL-UNNAMED",
        "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
        "-cp",
        System.getProperty("java.class.path"),
        NodeMain.class.getName(),
        product.name(),
        Integer.toString(number),
        Integer.toString(size)));
    command.addAll(1, workload.options());
    process = new ProcessBuilder(command)
        .redirectError(Results.file(product.name() + "-" + number + ".log").toFile())
        .start();
    orders = new PrintWriter(process.getOutputStream(), true, StandardCharsets.UTF_8);
    answers =
        new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
  }

  /** The next line that it says. */
  String answer() throws IOException {
    String line = answers.readLine();
    if (line == null) {
      throw new IOException("the process of a node has ended");
    }
    return line;
  }

  /** Asks it, or lets it do something, and has its answer. */
  String ask(String order) throws IOException {
    orders.println(order);
    return answer();
  }

  long number(String question) throws IOException {
    return Long.parseLong(ask(question));
  }

  BitSet here() throws IOException {
    return BitSet.valueOf(Base64.getDecoder().decode(ask("here")));
  }

  /** As {@code kill -9} does. */
  void kill() {
    process.destroyForcibly();
  }
}
