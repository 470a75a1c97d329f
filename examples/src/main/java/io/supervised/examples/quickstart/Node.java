package io.supervised.examples.quickstart;

import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * A node process: a CDI container whose extension joins the cluster and runs a share of the
 * children.
 *
 * <p>Each line on standard input requests a status. The node shuts down at end of input, which
 * includes the death of the launcher.
 */
final class Node {

  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private Node() {}

  public static void main(String[] arguments) throws InterruptedException {
    System.setOut(System.err); // the standard output belongs to the Reporter
    BlockingQueue<Boolean> questions = new LinkedBlockingQueue<>();
    Thread input = new Thread(() -> read(questions), "input");
    input.setDaemon(true);
    input.start();
    try (SeContainer container = SeContainerInitializer.newInstance().initialize()) {
      Reporter reporter = container.select(Reporter.class).get();
      while (questions.take()) {
        reporter.status();
      }
    }
  }

  /** Adds true for each line and false at the end. Then halts a node that is stuck in its start or shutdown. */
  private static void read(BlockingQueue<Boolean> questions) {
    new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
        .lines()
        .forEach(line -> questions.add(true));
    questions.add(false);
    try {
      Thread.sleep(PATIENCE.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    Runtime.getRuntime().halt(1);
  }
}
