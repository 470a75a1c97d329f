package io.supervised.examples.quickstart;

import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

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

  public static void main(String[] arguments) throws IOException {
    System.setOut(System.err); // the standard output belongs to the Reporter
    try (SeContainer container = SeContainerInitializer.newInstance().initialize()) {
      answer(container.select(Reporter.class).get());
      haltUnlessClosedInTime();
    }
  }

  private static void answer(Reporter reporter) throws IOException {
    var questions = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    while (questions.readLine() != null) {
      reporter.status();
    }
  }

  private static void haltUnlessClosedInTime() {
    Thread watch = new Thread(
        () -> {
          try {
            Thread.sleep(PATIENCE.toMillis());
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
          Runtime.getRuntime().halt(1);
        },
        "watch");
    watch.setDaemon(true);
    watch.start();
  }
}
